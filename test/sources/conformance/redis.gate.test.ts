import { Redis } from 'ioredis'
import { startRedis } from '../../support/servers/redis-server.ts'
import { redisConformance } from './redis.ts'
import { THOROUGH } from './runner.ts'

const server = await startRedis()

redisConformance('redis', { target: server.url, client: new Redis(server.url), stop: () => server.stop() }, THOROUGH)
