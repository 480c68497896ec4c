import type { Provider } from '@nestjs/common'
import { redisBackend } from 'millrace/redis'

export const BACKEND = Symbol('backend')

export const backendProvider: Provider = {
  provide: BACKEND,
  useFactory: () => redisBackend(process.env.REDIS_URL ?? 'redis://127.0.0.1:6379'),
}
