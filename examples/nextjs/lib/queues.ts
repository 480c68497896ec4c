import { Queue } from 'millrace'
import { type Dashboard, dashboard } from 'millrace/http'
import { redisBackend } from 'millrace/redis'
import { authorize } from './authorize.ts'

interface Queues {
  readonly mails: Queue<{ to: string }>
  readonly ops: Dashboard
}

// A hot reload runs this module again. A variable of the module would lose its connection each time.
const shared = globalThis as { queues?: Queues }

// A function, because `next build` imports this module where REDIS_URL may be unset.
export function queues(): Queues {
  if (!shared.queues) {
    if (!process.env.REDIS_URL) throw new Error('REDIS_URL is not set')
    const backend = redisBackend(process.env.REDIS_URL)
    const ops = dashboard({ backend, basePath: '/ops', authorize })
    shared.queues = { mails: new Queue('mails', { backend }), ops }
  }
  return shared.queues
}
