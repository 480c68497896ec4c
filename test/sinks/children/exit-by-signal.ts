/** Leaves its channel open, and exits by a signal to itself when its worker has stopped. */
import { kill, pid } from 'node:process'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'

const queue = new Queue('jobs', { backend: memoryBackend() })
await queue.enqueue(1)
process.channel?.ref()
await queue.runWorker(() => void process.send?.('working'))
kill(pid, 'SIGINT')
process.send?.('survived')
