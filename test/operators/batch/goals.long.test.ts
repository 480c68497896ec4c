import { batch, mergeMap, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import { testGoals } from './goals.ts'
import { playBadRows, refusing, SHAPES } from './plays.ts'

const WORKERS = Object.keys(SHAPES).flatMap((shape) => [1_000, 100, 10].map((size) => ({ shape, size })))

describe.each(WORKERS)('a batch of $size $shape', testGoals)

it('a worker keeps up with 30 rows a second, of which one in a hundred is bad', () =>
  marbles(
    async (helpers) => {
      const { queue, seen } = await numbers(helpers, 0)
      const insert = refusing((row) => row % 100 === 50, 200)
      const flow = queue.source().pipe(batch({ size: 1_000, withinMs: 1_000 }), mergeMap(insert, 2))
      const running = run(flow, { signal: stopAt(185_000), ...quiet })
      for (const tenth of upTo(1_800)) {
        await queue.enqueueAll(upTo(3).map((row) => ({ payload: 3 * tenth + row })))
        await wait(100)
      }
      await running
      expect(seen.acks).toHaveLength(5_346)
    },
    { maxFrames: 200_000 },
  ))

it('a good row runs six times at most, also in a batch of 5,000', async () => {
  const { mostRunsOfGoodRow } = await playBadRows({ size: 5_000 }, { rows: 5_000, share: 0.001 })
  expect(mostRunsOfGoodRow).toBeLessThanOrEqual(6)
})
