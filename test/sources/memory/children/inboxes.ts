/** Makes inboxes and groups, and leaves them without `close()`. Reports when the heap is back where it was. */
import { setTimeout as sleep } from 'node:timers/promises'
import { Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'

const options = { backend: memoryBackend(), ephemeral: { idleMs: 100 } }
const topic = new Topic('news', options)

function heap(): number {
  globalThis.gc?.()
  return process.memoryUsage().heapUsed
}

const before = heap()
for (let index = 0; index < 20_000; index += 1) {
  await new Queue(`inbox ${index}`, options).enqueue('unread')
  await topic.group(`tab ${index}`)
}
// The program keeps no reference to this queue, but its consumer must go on.
const waiting = new Queue('waited', options).take()
// The last groups fit into the bound, so their time must pass even if the heap is small at once.
do await sleep(2 * options.ephemeral.idleMs)
while (heap() - before > 2_000_000)
await new Queue('waited', options).enqueue('still there')
process.send?.({ taken: await waiting, groups: await topic.groups() })
