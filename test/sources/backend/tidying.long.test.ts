/** A queue that no process uses gets no call of its own, which would delete its old outcomes. */
import { consume, Queue } from 'millrace'
import { expect, it, vi } from 'vitest'
import { enqueueMany } from '../../../conformance/steps.ts'
import { REAL_CLOCK } from '../../../src/contract/runtime/clock.ts'
import { pause } from '../../support/real-time.ts'
import { KINDS, startStores } from '../../support/releases/stores/stores.ts'

const { empty } = await startStores({ withPostgres: true })
const OUTCOMES_MS = 5_000

it.each([...KINDS, 'postgres'])('on %s, a worker deletes the old outcomes of a closed queue', async (kind) => {
  const store = empty(kind)
  const backend = store.backend()
  const closed = new Queue('closed', { backend, retention: { outcomesMs: OUTCOMES_MS } })
  await closed.enqueue('bad', { id: 'letter' })
  await (await closed.receive()).deadLetter('broken')
  // More than one call deletes.
  const entries = Array.from({ length: kind === 'postgres' ? 6_000 : 1_500 }, (_, id) => ({
    id: `finished-${id}`,
    payload: 0,
  }))
  await enqueueMany(closed, backend.features, entries)
  await consume(closed.source({ until: 'empty' }), () => {}, { concurrency: 64 })
  await closed.close()
  const young = new Queue('young', { backend })
  await young.enqueue('a', { id: 'remembered' })
  await young.take()
  await young.close()
  await pause(OUTCOMES_MS + 100)
  const countOutcomes = async () => (await store.dump()).split('finished-').length - 1
  expect(await countOutcomes()).toBeGreaterThan(0)

  const busy = new Queue('busy', { backend: store.backend() })
  const { now } = REAL_CLOCK
  vi.spyOn(REAL_CLOCK, 'now').mockImplementation(() => now() + 600_000)
  await busy.enqueue('a')
  await (await busy.receive()).ack()
  await expect.poll(countOutcomes).toBe(0)
  expect(await new Queue('closed', { backend }).get('letter')).toMatchObject({ state: 'dead' })
  expect(await new Queue('young', { backend }).outcome('remembered')).toEqual({ state: 'done' })
})
