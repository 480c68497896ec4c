/** How the full keys of a step reach its sources. The conformance suite has the hints of each store. */
import { batch, broadcast, drain, type FlowReport, mapPayload, merge, mergeMap, pipe, route } from 'millrace'
import * as rx from 'rxjs'
import { aroundEach, expect, it } from 'vitest'
import { put, skipping } from '../../../conformance/consumers/full-keys.ts'
import { MAX_SKIP_KEYS } from '../../../src/contract/settings/ceilings.ts'
import { FullKeys } from '../../../src/engine/source/full-keys.ts'
import { onFakeClock, stopwatch } from '../../support/fake-clock.ts'
import { stopAt, upTo, wait } from '../../support/pipelines.ts'
import { memoryQueue, queueOn } from '../../support/queues.ts'
import { expectUnfinished } from '../../support/unfinished.ts'

aroundEach(onFakeClock)

const TURNS = { perKey: {} }
const handler = mergeMap(() => {}, 2)
const stage = mapPayload(async (payload) => payload, { concurrency: 2 })
const batches = batch({ size: 3, withinMs: 3_600_000 })

function fullOf(...keys: string[]): FullKeys {
  const full = new FullKeys()
  for (const key of keys) full.add(key)
  return full
}

it.each<[string, (source, step) => rx.Observable<unknown>]>([
  ['two stages', (source, step) => pipe(source, stage, stage, step)],
  ['a batch', (source, step) => pipe(source, batches, step)],
  ['a stage and a batch', (source, step) => pipe(source, stage, batches, step)],
  ['a stage and a merge', (source, step) => step(merge([pipe(source, stage), memoryQueue().queue.source()]))],
  ['an RxJS operator', (source, step) => pipe(source, rx.delay(1), step)],
  [
    'a route, from a branch',
    (source, step) =>
      pipe(
        source,
        stage,
        route(() => 'one', { one: step }),
      ),
  ],
  [
    'a route, from downstream',
    (source, step) =>
      pipe(
        source,
        route(() => 'one', { one: stage }),
        step,
      ),
  ],
  ['two routers', (source, step) => pipe(source, broadcast([handler, route(() => 'one', { one: step })]))],
])('a full key stays in the store until it has room, through %s', async (_, flowOf) => {
  const [{ queue }, full] = [memoryQueue(TURNS), fullOf('a')]
  await put(queue, 'a1', 'a2', 'b1', 'b2', 'b3')
  const draining = drain(flowOf(queue.source(), (flow) => pipe(flow, skipping(full), handler)))
  await wait(50)
  expect(await queue.stats()).toMatchObject({ ready: 2, claimed: 0, ackedTotal: 3 })
  const elapsed = stopwatch()
  full.delete('a')
  expect(await draining).toMatchObject({ acked: 5, released: 0 })
  expect(elapsed()).toBeLessThan(20)
})

it('a key that is full in two steps causes no claim until both have room', async () => {
  const [{ queue, backend }, first, second] = [memoryQueue(TURNS), fullOf('a'), fullOf('a')]
  await put(queue, 'a1')
  const working = pipe(queue.source(), skipping(first), stage, skipping(second), handler).subscribe()
  await wait(1)
  const calls = backend.calls.length
  first.delete('a')
  await wait(60_000)
  expect(backend.calls).toHaveLength(calls)
  second.delete('a')
  await wait(1)
  expect(await queue.stats()).toMatchObject({ ackedTotal: 1 })
  working.unsubscribe()
})

it('a batch still flushes early for a key at its concurrency, while another key is skipped', async () => {
  const { queue } = memoryQueue({ perKey: { concurrency: 1 } })
  await put(queue, 'a1', 'b1', 'b2', 'b3')
  const working = pipe(queue.source(), skipping(fullOf('a')), batches, handler).subscribe()
  await wait(1_000)
  expect(await queue.stats()).toMatchObject({ ready: 1, ackedTotal: 3 })
  working.unsubscribe()
})

it('beyond the bound, a claim skips the keys that have been full for longest', async () => {
  const [{ queue }, keys] = [memoryQueue(TURNS), upTo(MAX_SKIP_KEYS + 1).map(String)]
  await queue.enqueueAll(keys.map((key) => ({ payload: key, key })))
  const flow = pipe(
    queue.source(),
    skipping(fullOf(...keys)),
    mergeMap(({ payload }) => payload, 1),
  )
  expect(await rx.firstValueFrom(flow)).toBe(keys.at(-1))
})

it('a driver without the flag gets no list', async () => {
  const { backend } = memoryQueue()
  const queue = queueOn({ ...backend, features: { ...backend.features, skipsKeys: false } }, TURNS)
  await put(queue, 'a1')
  expect(await drain(pipe(queue.source(), skipping(fullOf('a')), handler))).toMatchObject({ acked: 1 })
})

it('a report counts a source with skipped messages as held up, and not as empty', async () => {
  const [{ queue }, reports] = [memoryQueue(TURNS), [] as FlowReport[]]
  await put(queue, 'a1')
  const flow = pipe(queue.source(), skipping(fullOf('a')), handler)
  await expectUnfinished(drain(flow, { signal: stopAt(1_000), onReport: (report) => reports.push(report) }))
  expect(reports[0].steps[0]).toMatchObject({ kind: 'source', heldUp: 1, waiting: 0 })
})
