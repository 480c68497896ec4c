import assert from 'node:assert/strict'
import { fill, type Payload } from '../../../bench/support/messages.ts'
import type { Load } from '../../../bench/support/release/loads.ts'

const KEYS = 1_000

/**
 * The path that the README recommends. The handlers wait until all lanes are busy, and then each ends in a callback of its own, as after a
 * timer or a reply. So the counts do not depend on the speed of the store. `count` is a multiple of the lanes.
 */
export const waitingHandlers: Load = ({ millrace, backend }, concurrency, count) => {
  const queue = new millrace.Queue<Payload>('waiting', { backend, perKey: {} })
  const waiting: (() => void)[] = []
  function call(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted()
    return new Promise((resolve) => {
      if (waiting.push(resolve) === concurrency) for (const end of waiting.splice(0)) setImmediate(end)
    })
  }
  const entryOf = (payload: Payload, index: number) => ({ payload, key: `key ${index}` })
  const flow = queue
    .source({ until: 'empty' })
    .pipe(millrace.mergeMap(({ signal }) => call(signal), { concurrency, timeoutMs: 10_000 }))
  return {
    prepare: () => fill(count, (payloads) => queue.enqueueAll(payloads.map(entryOf)), KEYS),
    run: async () => assert.equal((await millrace.runWorker(flow)).acked, count),
  }
}
