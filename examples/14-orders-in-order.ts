/** A shop: the orders of each customer run one after the other, and those of different customers side by side. */
import { setTimeout as sleep } from 'node:timers/promises'
import { mergeMap, pipe, Queue, retryLater, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'

const orders = new Queue<string>('orders', { backend: memoryBackend(), perKey: { concurrency: 1 } })

const steps = ['pay', 'pack', 'ship']
await orders.enqueueAll(['anna', 'ben', 'eva'].flatMap((key) => steps.map((payload) => ({ payload, key }))))

const done: Record<string, string[]> = { anna: [], ben: [], eva: [] }
let [working, mostWorking] = [0, 0]

const flow = pipe(
  orders.source({ until: 'idle' }),
  retryLater({ baseMs: 20 }),
  mergeMap(async ({ payload, key = '', attempt }) => {
    working += 1
    mostWorking = Math.max(mostWorking, working)
    await sleep(5)
    working -= 1
    // Her next step waits until this one has succeeded. The other customers go on.
    if (key === 'eva' && payload === 'pay' && attempt === 1) throw new Error('card refused')
    done[key]?.push(payload)
  }, 8),
)
await runWorker(flow, { onFailure: ({ error }) => console.log(String(error)) })
for (const [customer, events] of Object.entries(done)) console.log(`${customer}: ${events.join(', ')}`)
console.log('at once:', mostWorking)
await orders.close()

// Prints:
// Error: card refused
// anna: pay, pack, ship
// ben: pay, pack, ship
// eva: pay, pack, ship
// at once: 3
