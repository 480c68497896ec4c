/** A loop and a subscriber each work on one message until the test lets them finish. Neither catches an error, and a second loop is idle. */
import { once } from 'node:events'
import { type Delivery, gracefulShutdown, mergeMap, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'

const backend = memoryBackend()
const jobs = new Queue<number>('jobs', { backend })
await jobs.enqueueAll([1, 2, 3].map((payload) => ({ payload })))
const shutdown = gracefulShutdown({ drainMs: 3_600_000 })

let working = 0
function work({ signal }: Delivery<number>): Promise<unknown> {
  if (++working === 2) process.send?.('working')
  return once(process, 'message', { signal })
}

async function loop(queue: Queue<number>): Promise<void> {
  for await (const job of queue.source(shutdown)) await work(job).then(() => job.ack(), job.fail)
}

await Promise.all([
  loop(new Queue('idle', { backend })).then(() => process.send?.('stopping')),
  loop(jobs),
  new Promise<void>((complete) => jobs.source(shutdown).pipe(mergeMap(work, 1)).subscribe({ complete })),
])
const { ackedTotal, ready, claimed } = await jobs.stats()
process.send?.(`acked ${ackedTotal}, ready ${ready}, claimed ${claimed}`)
