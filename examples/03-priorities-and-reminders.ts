/** Orders: express ones first, a reminder later, and no reminder for an order that is paid in the meantime. */
import { mergeMap, Queue, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'

await using jobs = new Queue<string>('jobs', { backend: memoryBackend() })
await jobs.enqueueAll([
  { payload: 'pack order 1', priority: 10 },
  { payload: 'pack order 2, express', priority: 1 }, // lower numbers come first
  { payload: 'remind customer 1 of the bill', id: 'bill-1', priority: 20, delayMs: 50 },
  { payload: 'remind customer 2 of the bill', id: 'bill-2', priority: 20, delayMs: 50 },
])
console.log('customer 2 has paid:', await jobs.cancel('bill-2'))

// 'idle' waits for what is delayed, too. A real worker leaves `until` out, and runs until SIGTERM.
await runWorker(jobs.source({ until: 'idle' }).pipe(mergeMap(({ payload }) => console.log(payload), 1)))

// Prints:
// customer 2 has paid: cancelled
// pack order 2, express
// pack order 1
// remind customer 1 of the bill
