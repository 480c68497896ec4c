/** Sends the schedules, and works on runs that pack for ever. It says when a closure has begun. */
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { Schedules, Workflow } from 'millrace/workflow'

const url = process.argv[2] as string
const options = { backend: url.startsWith('redis:') ? redisBackend(url) : postgresBackend(url), leaseMs: 1_000 }
await Promise.all([
  new Schedules('shop', options).runWorker(),
  new Workflow('order', options).runWorker(async (run) => {
    run.undo('refund', () => {})
    await run.do('pack', () => new Promise(() => process.send?.('packing')))
  }),
])
