/** The option `by` of all operators. */
import { batch, drain, mergeMap, oneAtATime, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, worker } from '../stages/kit.js'

describe('arrays with equal members are one key', () => {
  const by = ({ payload }) => [['a', 1], ['a', '1'], ['a,1']][payload % 3]

  it.each([by, async (delivery) => by(delivery)])('in batch', (by) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 6)
      const batches: string[] = []
      const save = (members) => void batches.push(members.map(({ id }) => id).join())
      await drain(pipe(queue.source(), batch({ size: 9, withinMs: 9, by }), mergeMap(save, 1)))
      expect(batches).toEqual(['0,3', '1,4', '2,5'])
    }),
  )

  it('in oneAtATime', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 6)
      const save = worker(10)
      await drain(pipe(queue.source(), oneAtATime({ by }), mergeMap(save, 6)))
      expect([save.done.length, save.most]).toEqual([6, 3])
    }))
})
