/**
 * A producer in its own process. It enqueues the messages that the test sends.
 *
 * Usage: `producer.ts URL QUEUE CLOCK_OFF_MS`
 */
import { offMs } from './clock.ts'

// The clock comes first, because other modules may read the time while they load.

import { type Entry, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { keepSteadyTime } from '../../../support/steady-time.ts'

keepSteadyTime()

export type ProducerMessage =
  { readonly ready: true; readonly now: number; readonly offMs: number } | { readonly enqueued: number }

const [, , hosts = '', name = ''] = process.argv
const say = (message: ProducerMessage) => process.send?.(message)
const queue = new Queue<string>(name, { backend: etcdBackend({ hosts }) })
let count = 0

process.on('message', async (entries: Entry<string>[]) => {
  await queue.enqueueAll(entries)
  count += 1
  say({ enqueued: count })
})
process.once('disconnect', () => void queue.close())
await queue.size()
say({ ready: true, now: Date.now(), offMs })
