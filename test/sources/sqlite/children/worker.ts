/** Consumes a queue in a thread or in a process, and reports the messages that it has handled. */
import { parentPort, workerData } from 'node:worker_threads'
import { Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { keepSteadyTime } from '../../../support/steady-time.ts'

keepSteadyTime()

export interface Worked {
  readonly ids: readonly string[]
}

const path: string = workerData?.path ?? process.argv[2]
const queue = new Queue<string>('shared', { backend: sqliteBackend(path, { durability: 'normal' }) })
const say = (said: Worked | 'started') => (parentPort ? parentPort.postMessage(said) : process.send?.(said))

parentPort?.once('message', () => process.exit())

await queue.stats()
say('started')
const ids: string[] = []
for await (const delivery of queue.source()) {
  if (delivery.payload === 'end') break
  ids.push(delivery.payload)
  await delivery.ack()
}
await queue.close()
say({ ids })
if (parentPort === null) process.disconnect()
