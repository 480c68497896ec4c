/** Waits for a message that never comes. For each number that it gets, answers with its share of a core in so many ms. */
import { Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'

const [path = ''] = process.argv.slice(2)
const queue = new Queue<string>('idle', { backend: sqliteBackend(path, { durability: 'normal' }) })

process.on('message', (ms: number) => {
  const [before, began] = [process.cpuUsage(), performance.now()]
  setTimeout(() => {
    const { user, system } = process.cpuUsage(before)
    process.send?.((user + system) / 1_000 / (performance.now() - began))
  }, ms)
})
process.on('disconnect', () => process.exit())

await queue.stats()
process.send?.('waiting')
await queue.receive()
