/** Waits for messages, and reports how much processor time the wait took. */
import { Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { keepSteadyTime } from '../../../support/steady-time.js'

keepSteadyTime()

export type Idle =
  | { readonly kind: 'waiting' }
  /** The share of one core that was used. */
  | { readonly kind: 'cost'; readonly cpu: number }

const [path = ''] = process.argv.slice(2)
const queue = new Queue<string>('idle', { backend: sqliteBackend(path, { durability: 'normal' }) })
const say = (said: Idle) => process.send?.(said)

/** Measures for so many milliseconds. */
process.on('message', (ms: number) => {
  const before = process.cpuUsage()
  const began = performance.now()
  setTimeout(() => {
    const { user, system } = process.cpuUsage(before)
    say({ kind: 'cost', cpu: (user + system) / 1_000 / (performance.now() - began) })
  }, ms)
})

process.on('disconnect', () => process.exit())
await queue.stats()
say({ kind: 'waiting' })
await queue.receive()
