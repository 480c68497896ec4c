/** Inserts rows in batches until the queue is empty, and reports the size of each call. The row 500 kills the process. */
import { batch, type Delivery, mergeMap, pipe, Queue, runWorker } from 'millrace'
import { redisBackend } from 'millrace/redis'
import '../../../support/children/steady-timers.js'

const backend = redisBackend(process.argv[2] as string)
const rows = new Queue<number>('rows', { backend, leaseMs: 600_000 })

async function insert(members: Delivery<number>[]): Promise<void> {
  await new Promise((resolve) => process.send?.(members.length, resolve))
  if (members.some(({ payload }) => payload === 500)) process.kill(process.pid, 'SIGKILL')
}

await runWorker(pipe(rows.source({ until: 'empty' }), batch({ size: 1_000, withinMs: 60_000 }), mergeMap(insert, 1)))
await backend.close()
process.disconnect()
