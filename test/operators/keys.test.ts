/** The option `by` of all operators. */
import { batch, bulkhead, drain, mergeMap, oneAtATime, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, wait, worker } from '../stages/kit.js'

const by = ({ payload }) => [['a', 1], ['a', '1'], ['a,1']][payload % 3]

describe('arrays with equal members are one key', () => {
  it.each([by, async (delivery) => by(delivery)])('in batch', (by) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 6)
      const batches: string[] = []
      const save = (members) => void batches.push(members.map(({ id }) => id).join())
      await drain(pipe(queue.source(), batch({ size: 9, withinMs: 9, by }), mergeMap(save, 1)))
      expect(batches).toEqual(['0,3', '1,4', '2,5'])
    }),
  )
})

describe.each([
  ['oneAtATime', oneAtATime],
  ['bulkhead', (options) => bulkhead({ concurrency: 1, ...options })],
])('%s', (_, operator) => {
  it('takes arrays with equal members for one key', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 6)
      const save = worker(10)
      await drain(pipe(queue.source(), operator({ by }), mergeMap(save, 6)))
      expect([save.done.length, save.most]).toEqual([6, 3])
    }))

  it.each([
    ['warns of a misspelt field', ({ payload }) => payload.tennant, ['MILLRACE_ERROR']],
    ['warns if the messages have no keys', undefined, ['MILLRACE_ERROR']],
    ['does not warn if some messages have a key', ({ payload }) => (payload === 9 ? 'a' : undefined), []],
    ['does not warn of null', () => null, []],
  ])('%s', (_, by, warnings) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 40)
      const save = worker(10)
      await drain(pipe(queue.source(), operator({ by }), mergeMap(save, 6)))
      expect([seen.warnings, save.most]).toEqual([warnings, 6])
    }),
  )

  it('flushes a batch whose members block their key', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 5)
      const steps = [operator({ by: () => 'a' }), batch({ size: 9, withinMs: 9_000 }), mergeMap(worker(10), 1)]
      expect(await run(queue.source().pipe(...steps), { signal: stopAt(500) })).toMatchObject({ acked: 4 })
    }))

  it('does not shrink the batches of other keys while one key hangs', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      for (let n = 3; n < 13; n += 1) void wait(50 * n).then(() => queue.enqueue(n))
      const sizes: number[] = []
      const save = (members) => wait(sizes.push(members.length) === 1 ? 2_000 : 1)
      const steps = [operator({ by: ({ payload }) => Math.max(2, payload) }), batch({ size: 5, withinMs: 500 })]
      await run(queue.source().pipe(...steps, mergeMap(save, 2)), { signal: stopAt(1_500) })
      expect(sizes).toEqual([1, 5, 5])
    }))
})
