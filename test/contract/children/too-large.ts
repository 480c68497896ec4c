/** Brings values past each limit, again and again, and reports the limit that has refused each. */
import { type LimitError, type PayloadError, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'

const large = (round: number) => `${round}`.padEnd(17 * 1024 * 1024, 'x')
const deep = () => Array.from({ length: 100_000 }).reduce((inner) => [inner], 0)

const warned: unknown[] = []
const onWarning = ({ message }) => warned.push(/maxProgressBytes/.exec(message)?.[0])
const queue = new Queue('q', { backend: memoryBackend(), onWarning })
await queue.enqueue('fits')
const delivery = await queue.receive()
const calls = [
  (round: number) => queue.enqueue(large(round)),
  (round: number) => queue.enqueue('x', { headers: { h: large(round) } }),
  (round: number) => queue.enqueue('x', { id: large(round) }),
  (round: number) => delivery.progress(large(round)) ?? { limit: warned[0] },
  (round: number) => delivery.ack(large(round)),
  () => queue.enqueue(deep()),
]
const refusals = new Set<string>()
for (let round = 0; round < 2; round += 1) {
  for (const call of calls) {
    const error: LimitError & PayloadError = await (async () => call(round))().catch((thrown) => thrown)
    refusals.add(error.limit ?? error.code)
  }
}
process.send?.({ refusals: [...refusals], settlement: await delivery.ack() })
await queue.close()
