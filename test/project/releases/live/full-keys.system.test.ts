/** A worker that skips a key shares its queue with a release that knows no `skipKeys`. */
import { mergeMap, pipe } from 'millrace'
import { expect, it } from 'vitest'
import { FullKeys } from '../../../../src/engine/consumer/full-keys.js'
import { put, skipping } from '../../../../src/testing/conformance/consumers/full-keys.js'
import { queueOn } from '../../../support/queues.js'
import { startStores } from '../../../support/releases/stores/stores.js'
import { withoutPoll } from '../../../support/rig.js'
import { Process } from './process.js'

const { empty } = await startStores({ withPostgres: true })

it.each(['sqlite', 'redis', 'postgres'] as const)(
  'on %s, 0.8.0 wakes that worker, and gets the skipped messages',
  async (kind) => {
    const [store, full] = [empty(kind), new FullKeys()]
    const old = new Process('b358e522', store)
    await old.ask('call', 'q', 'configure', { perKey: {} })
    const queue = queueOn(withoutPoll(store.backend()), { leaseMs: 3_600_000 }, 'q')
    await put(queue, 'a1')
    full.add('a')
    const working = pipe(queue.source(), skipping(full), mergeMap(String, 2)).subscribe()
    for (const ackedTotal of [1, 2, 3]) {
      await old.ask('call', 'q', 'enqueue', 'b', { key: 'b' })
      await expect.poll(() => queue.stats()).toMatchObject({ ready: 1, ackedTotal })
    }
    expect(await old.ask('call', 'q', 'take')).toBe('a1')
    const taken = old.ask('call', 'q', 'take')
    await put(queue, 'a2')
    expect(await taken).toBe('a2')
    working.unsubscribe()
  },
)
