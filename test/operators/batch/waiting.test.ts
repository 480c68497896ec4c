/** Batches that are due while all lanes are busy. */
import { batch, drain, mapPayload, mergeMap, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { failsFirst, never, recorder } from '../../stages/calls.js'
import { numbers, quiet, stopAt, wait, worker } from '../../support/pipelines.js'

it('with a prefetch, a batch that is not full starts as soon as the lane is free', () =>
  marbles(async (helpers) => {
    const save = recorder(20)
    const flow = helpers
      .testQueue('a---b---c')
      .source()
      .pipe(
        mapPayload((id) => id, { concurrency: 1 }),
        batch({ size: 9, withinMs: 1 }),
        mergeMap(save, 1, { prefetch: 1 }),
      )
    await run(flow, { signal: stopAt(99) })
    expect(save.calls).toEqual(['a@1', 'b,c@21'])
  }))

it('the wait in a look-ahead does not count towards the maxLeaseMs of the handler', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const flow = queue
      .source({ leaseMs: 1_000, maxLeaseMs: 3_000 })
      .pipe(batch({ size: 1, withinMs: 1, lookAhead: 9 }), mergeMap(worker(2_800), 1))
    expect(await drain(flow)).toMatchObject({ acked: 2, released: 0, requeued: 0 })
    expect(helpers.scheduler.now()).toBe(5_600)
  }))

it('the pause of a key takes only its members out of a waiting batch', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {} })
    await queue.enqueueAll([...'abcd'].map((key) => ({ payload: key, key })))
    const save = recorder(1_500)
    void wait(100).then(() => queue.pause({ key: 'c' }))
    await run(queue.source().pipe(batch({ size: 2, withinMs: 1, lookAhead: 9 }), mergeMap(save, 1)), {
      signal: stopAt(4_000),
    })
    expect(save.calls).toEqual(['a,b@0', 'd@1500'])
  }))

it('a delivery that has failed upstream does not wait for withinMs', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const flow = queue
      .source()
      .pipe(mapPayload(failsFirst('bad')), batch({ size: 9, withinMs: 500 }), mergeMap(never, 1))
    expect(await run(flow, { signal: stopAt(9), ...quiet })).toMatchObject({ requeued: 1 })
  }))

it('members keep the order of their claims, although an async function has swapped them', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const save = recorder()
    await run(
      queue.source().pipe(
        mapPayload((n) => wait(3 - n).then(() => n)),
        batch({ size: 3, withinMs: 50 }),
        mergeMap(save, 1),
      ),
      { signal: stopAt(9) },
    )
    expect(save.calls).toEqual(['0,1,2@3'])
  }))

it('a batch flushes as soon as it has exactly its bytes', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const save = recorder()
    await run(
      queue
        .source()
        .pipe(batch({ size: 9, withinMs: 50, bytes: 3, bytesOf: ({ payload }) => payload }), mergeMap(save, 1)),
      { signal: stopAt(9) },
    )
    expect(save.calls).toEqual(['0,1,2@0'])
  }))
