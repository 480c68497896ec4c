/** An order as a workflow: a payment, then all parcels at once, and a refund if one of them fails. */
import { memoryBackend } from 'millrace/memory'
import { Task, Workflow } from 'millrace/workflow'

interface Payment {
  readonly order: string
  readonly cents: number
}

interface Order {
  readonly cents: number
  readonly parcels: readonly string[]
}

// With SQLite or Redis, each worker below may be a process of its own, and may be killed at any instant.
const backend = memoryBackend()
const charge = new Task<Payment, void>('charge', { backend })
const ship = new Task<string, string>('ship', { backend, maxDeliveries: 2 })
const refund = new Task<Payment, void>('refund', { backend })
const orders = new Workflow<Order, string[]>('order', { backend })

const shutdown = new AbortController()
const { signal } = shutdown

/** The bank: the order of each payment, by its idempotency key. */
const paid = new Map<string, string>()

function payBack({ order, cents }: Payment): void {
  for (const [key, paidOrder] of paid) {
    if (paidOrder !== order) continue
    paid.delete(key)
    console.log(`refunded the payment of ${cents}`)
  }
}

function sendParcel(city: string): string {
  if (city === 'Atlantis') throw new Error('no such address')
  return `label for ${city}`
}

const workers = [
  // The id of a step's message is the same in each attempt, so it serves as the idempotency key.
  charge.runWorker(({ id, payload }) => void paid.set(id, payload.order), { signal }),
  ship.runWorker(({ payload }) => sendParcel(payload), {
    concurrency: 8,
    retry: { baseMs: 10 },
    onFailure() {},
    signal,
  }),
  refund.runWorker(({ payload }) => payBack(payload), { signal }),
  orders.runWorker(
    async (run, { cents, parcels }) => {
      const payment = { order: run.id, cents }
      run.undo('refund', refund, payment)
      await run.step('charge', charge, payment)
      return run.map('ship', ship, parcels)
    },
    { signal },
  ),
]

await orders.start({ cents: 4_200, parcels: ['Oslo', 'Rome'] }, { id: 'order-1' })
console.log(JSON.stringify(await orders.outcome('order-1')))

await orders.start({ cents: 990, parcels: ['Oslo', 'Atlantis'] }, { id: 'order-2' })
console.log(JSON.stringify(await orders.outcome('order-2')))

shutdown.abort()
await Promise.all(workers)
await backend.close()

// Prints:
// {"state":"done","result":["label for Oslo","label for Rome"]}
// refunded the payment of 990
// {"state":"failed","reason":"StepError: step \"ship\"[1] failed: Error: no such address"}
