/** Enqueues, consumes and closes under the fake timers of `node:test`. Ends with code 13 if a call never ends. */
import { mock } from 'node:test'
import { consume, Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'

mock.timers.enable()
const queue = new Queue<string>('q', { backend: sqliteBackend(process.argv[2] as string) })
await queue.enqueue('a')
// Jest fakes this function too.
const nextTick = mock.method(process, 'nextTick', () => {})
await consume(queue.source({ until: 'empty' }), async () => {})
nextTick.mock.restore()
process.send?.((await queue.stats()).ackedTotal)
await queue.close()
process.disconnect()
