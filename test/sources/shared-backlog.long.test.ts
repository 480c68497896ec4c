/** The test ends each call itself, so the speed of the machine changes no count. */
import { batch, bulkhead, drain, mergeMap, pipe } from 'millrace'
import { expect, it } from 'vitest'
import { upTo } from '../support/pipelines.ts'
import { queueOn } from '../support/queues.ts'
import { startStores } from '../support/releases/stores/stores.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { until } from '../support/wait.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })
const KINDS = ['sqlite', 'redis', 'postgres', 'etcd'] as const
const [BACKLOG, LANES, ROUNDS] = [90, 4, 20]

it.each(KINDS)('on %s, two late workers get their share of one key', async (kind) => {
  const [store, stop] = [empty(kind), new AbortController()]
  const open = () => queueOn<number>(store.backend(), { perKey: {} }, 'q')
  const start = () => {
    const calls: (() => void)[] = []
    const options = { concurrency: LANES, signal: stop.signal, handleSignals: false, drainMs: 0, graceMs: 0 }
    return { calls, ended: open().runWorker(() => new Promise<void>((resolve) => calls.push(resolve)), options) }
  }
  const queue = open()
  await queue.enqueueAll(upTo(BACKLOG).map((payload) => ({ payload, key: 'large' })))
  // The first worker reaches this message only after it has claimed or skipped the whole backlog.
  await queue.enqueue(BACKLOG, { key: 'last', id: 'last', priority: 9 })
  const first = start()
  await expect.poll(() => queue.explain('last')).toMatchObject({ state: 'claimed' })
  expect((await queue.stats()).claimed).toBeLessThanOrEqual(2 * LANES)

  const workers = [first, start(), start()]
  for (const _ of upTo(ROUNDS)) {
    await until('each worker has a call', () => workers.every(({ calls }) => calls.length > 0))
    for (const { calls } of workers) calls.shift()?.()
  }
  await expect.poll(() => queue.stats()).toMatchObject({ ackedTotal: 3 * ROUNDS })
  stop.abort()
  for (const { ended } of workers) expect(await ended).toMatchObject({ acked: ROUNDS })
  expect(await queue.stats()).toMatchObject({ claimed: 0 })
})

it.each(KINDS)('on %s, a batch does not wait for the skipped messages that wait for its ack', async (kind) => {
  const queue = queueOn<number>(empty(kind).backend(), { perKey: {} })
  await queue.enqueueAll(upTo(BACKLOG).map((payload) => ({ payload, key: 'large' })))
  const batches = pipe(queue.source(), bulkhead({ concurrency: 8 }), batch({ size: 10, withinMs: 3_600_000 }))
  expect(
    await drain(
      pipe(
        batches,
        mergeMap(() => {}, 1),
      ),
    ),
  ).toMatchObject({ acked: BACKLOG })
})
