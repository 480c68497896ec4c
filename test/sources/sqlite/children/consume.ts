/** Consumes a queue with eight lanes until the test stops it, and reports the messages that it has handled. */

import { once } from 'node:events'
import { mergeMap, pipe, Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { keepSteadyTime } from '../../../support/steady-time.ts'

keepSteadyTime()

export interface Consumed {
  readonly ids: readonly string[]
  readonly holds?: true
  readonly released?: { readonly abandoned: number }
}

const [path = ''] = process.argv.slice(2)
const queue = new Queue<string>('shared', { backend: sqliteBackend(path, { durability: 'normal' }) })
const source = queue.source({ credit: 8 })
let ids: string[] = []
let mayGo = false
/** The handlers wait until each process holds a message. Otherwise a fast process could take all. */
const go = once(process, 'message')

pipe(
  source,
  mergeMap(async (delivery) => {
    if (!mayGo) tell({ holds: true })
    await go
    await new Promise((resolve) => setImmediate(resolve))
    ids.push(delivery.payload)
  }, 8),
).subscribe()

function tell(more: Partial<Consumed> = {}): void {
  process.send?.({ ids, ...more })
  ids = []
}

const telling = setInterval(() => ids.length > 0 && tell(), 20)
tell()

await go
mayGo = true
await once(process, 'message')
const released = await source.stop()
await queue.close()
clearInterval(telling)
tell({ released })
process.disconnect()
