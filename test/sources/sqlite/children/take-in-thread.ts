/** Takes one message in a thread that has loaded `node:sqlite` for another purpose. */
import { parentPort, workerData } from 'node:worker_threads'
import { Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'

process.getBuiltinModule('node:sqlite')
const queue = new Queue('orders', { backend: sqliteBackend(workerData) })
const payload = await queue.take()
await queue.close()
parentPort?.postMessage(payload)
