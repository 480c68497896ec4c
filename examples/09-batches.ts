/** Inserts rows by the hundred. Each row is a message, and is settled by itself. */
import { batch, type Delivery, mergeMap, pipe, Queue, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'

await using rows = new Queue<number>('rows', { backend: memoryBackend() })
await rows.enqueueAll(Array.from({ length: 250 }, (_, index) => ({ payload: index })))

async function insertAll(deliveries: readonly Delivery<number>[]): Promise<void> {
  const bad = deliveries.filter(({ payload }) => payload % 100 === 99)
  await Promise.all(bad.map((delivery) => delivery.deadLetter('the table refuses 99')))
  // The others are acked when this function ends.
  console.log(`insert ${deliveries.length - bad.length} rows`)
}

const flow = pipe(rows.source({ until: 'empty' }), batch({ size: 100, withinMs: 20 }), mergeMap(insertAll, 1))
const { acked, deadLettered } = await runWorker(flow)
console.log({ acked, deadLettered })

// Prints:
// insert 99 rows
// insert 99 rows
// insert 50 rows
// { acked: 248, deadLettered: 2 }
