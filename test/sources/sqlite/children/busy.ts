/** Handles messages as fast as it can, and enqueues a new one for each. Reports the largest size of the log that it has seen. */
import { statSync } from 'node:fs'
import { consume, Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { keepSteadyTime } from '../../../support/steady-time.ts'

keepSteadyTime()

const LANES = 4
const PAYLOAD = 'x'.repeat(20_000)

const [path = '', count = '0'] = process.argv.slice(2)
const queue = new Queue<string>('busy', { backend: sqliteBackend(path, { durability: 'normal' }) })
await queue.enqueueAll(Array.from({ length: LANES }, () => ({ payload: PAYLOAD })))
const source = queue.source()
let left = Number(count)
let logBytes = 0

async function replace(): Promise<void> {
  await queue.enqueue(PAYLOAD)
  logBytes = Math.max(logBytes, statSync(`${path}-wal`).size)
  left -= 1
  if (left === 0) void source.stop()
}

await consume(source, replace, { concurrency: LANES })
await queue.close()
process.send?.(logBytes)
process.disconnect()
