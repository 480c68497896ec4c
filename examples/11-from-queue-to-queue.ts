/** Moves messages on: the ack in one queue and the enqueue in the next are one atomic step. */
import { type Delivery, mergeMap, pipe, Queue, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'

interface Order {
  readonly sku: string
  readonly country: string
}

const backend = memoryBackend()
const orders = new Queue<Order>('orders', { backend })
const domestic = new Queue<string>('domestic', { backend })
const abroad = new Queue<string>('abroad', { backend })
await orders.enqueueAll(['CH', 'FR', 'CH'].map((country, index) => ({ payload: { sku: `A-${index}`, country } })))

async function dispatch(delivery: Delivery<Order>): Promise<void> {
  const { sku, country } = delivery.payload
  await delivery.forward(country === 'CH' ? domestic : abroad, sku)
}
await runWorker(pipe(orders.source({ until: 'empty' }), mergeMap(dispatch, 1)))
console.log('domestic', await domestic.size(), 'abroad', await abroad.size())
await backend.close()

// Prints:
// domestic 2 abroad 1
