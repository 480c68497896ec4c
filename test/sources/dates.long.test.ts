import { consume } from 'millrace'
import { expect, it, onTestFinished } from 'vitest'
import { STORES } from '../support/differential/stores.ts'
import { queueOn } from '../support/queues.ts'
import { scaled } from '../support/scale.ts'

/** More than fill two milliseconds on Redis. */
const COUNT = scaled(10_000)

it.each(['redis', 'postgres'])(
  'on %s, a mailing whose date comes in the middle of its enqueues runs in order on an ordered key',
  { timeout: scaled(120_000) },
  async (name) => {
    const store = await STORES[name]()
    const backend = store.client()
    onTestFinished(() => backend.close().then(store.stop))
    const options = { perKey: { concurrency: 1 }, leaseMs: 600_000 }
    const [trial, queue] = [queueOn<number>(backend, options), queueOn<number>(backend, options)]
    const startedAt = Date.now()
    for (let n = 0; n < 500; n += 1) await trial.enqueue(n, { key: 'k', runAt: startedAt + 3_600_000 })
    const runAt = Date.now() + ((Date.now() - startedAt) / 500) * COUNT * 0.3

    for (let n = 0; n < COUNT; n += 1) await queue.enqueue(n, { key: 'k', runAt })
    let [next, misplaced] = [0, 0]
    await consume(queue.source({ until: 'idle' }), ({ payload }) => (misplaced += Number(payload !== next++)), {
      concurrency: 4,
    })
    expect({ next, misplaced }).toEqual({ next: COUNT, misplaced: 0 })
  },
)
