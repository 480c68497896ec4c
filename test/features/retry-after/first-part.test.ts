/** After a `RetryAfter`, a split message that has no work to lose goes back, and leaves the lanes to others. */
import { batch, broadcast, drain, filter, flatMapPayload, mapPayload, mergeMap, pipe, RetryAfter, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { limitedApi, rows } from '../../support/stages/limited-api.ts'

describe('a limited key', () => {
  /** The key 'limited' has a file of ten rows, and three other keys have one row each. Returns the state after a second. */
  async function play(helpers, operatorsOf, options?) {
    const { queue, seen } = await numbers(helpers, 0, { perKey: {} })
    await queue.enqueueAll(['limited', 'a', 'b', 'c'].map((key, at) => ({ key, payload: at === 0 ? 10 : 1 })))
    const served: string[] = []
    const call = async ({ key }) => {
      await wait(10)
      if (key === 'limited') throw new RetryAfter(60_000, options)
      return served.push(key)
    }
    const working = run(queue.source().pipe(...operatorsOf(call)), { signal: stopAt(1_001) })
    await wait(1_000)
    const { claimed } = queue.inspect().stats
    await working
    return { served: served.toSorted().join(''), claimed, warnings: seen.warnings }
  }
  const split = () => flatMapPayload(upTo)
  const end = () => mergeMap(worker(1), 4)

  it.each([
    ['a handler', (call) => [split(), mergeMap(call, 4)]],
    ['a stage', (call) => [split(), mapPayload((_, row) => call(row), { concurrency: 4 }), end()]],
    ['a filter', (call) => [split(), filter(call, { otherwise: 'ack' }), end()]],
    ['a batch', (call) => [split(), batch({ size: 1, withinMs: 1 }), mergeMap(([row]) => call(row), 2)]],
    ['a handler behind an async split', (call) => [flatMapPayload(async (n: number) => upTo(n)), mergeMap(call, 4)]],
  ])('whose parts have done no work leaves the lanes of %s to the other keys', (_, operatorsOf) =>
    marbles(async (helpers) =>
      expect(await play(helpers, operatorsOf)).toEqual({ served: 'abc', claimed: 0, warnings: [] }),
    ),
  )

  it('does not keep the other members of a later batch waiting', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 0, { perKey: {} })
      await queue.enqueueAll([2, 1].map((payload) => ({ key: 'limited', payload })))
      const batches: string[][] = []
      const call = async (all) => {
        batches.push(all.map(({ key }) => key))
        await wait(10)
        if (all.some(({ key }) => key === 'limited')) throw new RetryAfter(60_000)
      }
      const flow = pipe(queue.source(), split(), batch({ size: 2, withinMs: 100 }), mergeMap(call, 1))
      void wait(5).then(() => queue.enqueue(1, { key: 'a' }))
      expect(await run(flow, { signal: stopAt(1_000) })).toMatchObject({ acked: 1, released: 2 })
      expect(batches).toEqual([['limited', 'limited'], ['a']])
    }))

  it('keeps its lanes with inPlace: true', () =>
    marbles(async (helpers) =>
      expect(await play(helpers, (call) => [split(), mergeMap(call, 4)], { inPlace: true })).toMatchObject({
        served: '',
        claimed: 1,
      }),
    ))

  it('gives up its finished parts with inPlace: false', () =>
    marbles(async (helpers) =>
      expect(await play(helpers, (call) => [broadcast([mergeMap(call, 1), end()])], { inPlace: false })).toEqual({
        served: 'abc',
        claimed: 0,
        warnings: ['MILLRACE_STALLED'],
      }),
    ))

  it('is reported if its async split runs again and again', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 0, { perKey: {} })
      await queue.enqueue(1, { key: 'limited' })
      const refuse = mergeMap(() => Promise.reject(new RetryAfter(50)), 1)
      await run(
        pipe(
          queue.source(),
          flatMapPayload(async (n) => [n]),
          refuse,
        ),
        { signal: stopAt(1_000) },
      )
      expect(seen.warnings).toEqual(['MILLRACE_STALLED'])
    }))
})

describe('without keys, a message whose first part meets a limit', () => {
  it('goes back, and its queue cools down', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const errors = [new RetryAfter(500), new RetryAfter(500)]
      const counts: number[] = []
      const call = ({ deliveryCount }) => counts.push(deliveryCount) > 2 || Promise.reject(errors.pop())
      const working = run(pipe(queue.source(), rows(1), mergeMap(call, 1)), { signal: stopAt(1_100) })
      await wait(499)
      expect([counts, queue.inspect().stats.claimed]).toEqual([[1], 0])
      expect([(await working).acked, counts]).toEqual([1, [1, 2, 3]])
    }))

  it.each([
    ['a stage', () => [mapPayload((n) => n, { concurrency: 1 }), rows(1)]],
    ['an async split', () => [flatMapPayload(async (n) => [n])]],
  ])('stays if it would repeat %s', (_, operatorsOf) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const errors = [new RetryAfter(500)]
      const call = mergeMap(() => errors.length === 0 || Promise.reject(errors.pop()), 1)
      expect(await drain(queue.source().pipe(...operatorsOf(), call))).toMatchObject({ acked: 1, released: 0 })
    }),
  )

  it('begins no other branch while it goes back', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      const errors = [new RetryAfter(500)]
      const check = mapPayload(async () => errors.length === 0 || Promise.reject(errors.pop()))
      const begun: string[] = []
      const branches = [(all) => pipe(all, check, mergeMap(worker(1), 2)), mergeMap(({ id }) => begun.push(id), 2)]
      void wait(100).then(() => queue.enqueue(1, { id: '1' }))
      const { acked } = await run(pipe(queue.source(), broadcast(branches)), { signal: stopAt(1_000) })
      expect([acked, begun, seen.warnings]).toEqual([2, ['0', '1'], []])
    }))

  it('stays while an async filter works on its other parts', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const api = limitedApi(2)
      const check = filter(({ payload }) => api.call(payload), { otherwise: 'ack' })
      const summary = await run(pipe(queue.source(), rows(6), check, mergeMap(worker(1), 6)), { signal: stopAt(4_000) })
      expect([summary.acked, api.paid.length]).toEqual([1, 6])
    }))
})
