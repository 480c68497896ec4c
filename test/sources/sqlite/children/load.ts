/** Handles messages of a deep queue, and reports how long the event loop was blocked. */
import { Queue, type QueueStats } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'

export interface Loaded {
  /** Milliseconds of processor time between two turns of the loop, in order. Other processes do not add to them. */
  readonly gaps: readonly number[]
  readonly stats: QueueStats
}

const [path = '', count = '0'] = process.argv.slice(2)
const queue = new Queue<string>('deep', { backend: sqliteBackend(path, { durability: 'normal' }) })
const source = queue.source({ credit: 64 })
await queue.stats()

const gaps: number[] = []
let handled = 0
let last = process.cpuUsage()

function tick(): void {
  const { user, system } = process.cpuUsage(last)
  gaps.push((user + system) / 1_000)
  last = process.cpuUsage()
  if (handled < Number(count)) setImmediate(tick)
}
setImmediate(tick)

source.subscribe((delivery) => {
  handled += 1
  void delivery.ack()
})
while (handled < Number(count)) await queue.enqueue('another')
await source.stop()
process.send?.({ gaps: gaps.sort((a, b) => a - b), stats: await queue.stats() })
await queue.close()
process.disconnect()
