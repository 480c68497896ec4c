/** Works on one of two messages, until the test says that the handler may end. Then it stays alive, as a server would. */
import { once } from 'node:events'
import { gracefulShutdown, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'

const queue = new Queue<number>('jobs', { backend: memoryBackend() })
await queue.enqueueAll([{ payload: 1 }, { payload: 2 }])
const shutdown = gracefulShutdown({ drainMs: 3_600_000 })
shutdown.signal.addEventListener('abort', () => process.send?.('stopping'))
process.channel?.ref()

const { acked, released } = await queue.work(({ signal }) => {
  process.send?.('working')
  return once(process, 'message', { signal })
}, shutdown)
process.send?.(`acked ${acked}, released ${released}`)
