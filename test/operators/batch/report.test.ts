import { batch, type FlowReport, mergeMap, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, worker } from '../../support/pipelines.ts'

/** Fulfils with the handler's details while it works on its first batch. */
async function detailsOf(source, options) {
  const reports: FlowReport[] = []
  await run(source.pipe(batch({ size: 4, withinMs: 5, ...options }), mergeMap(worker(20), 1)), {
    signal: stopAt(10),
    onReport: (report) => reports.push(report),
  })
  return reports[0].details.at(-1)
}

describe('the report counts a batch', () => {
  it.each([
    ['of one in four as a quarter full', 1, {}, 0.25, 0],
    ['of three in four as three quarters full', 3, {}, 0.75, 0],
    ['that has its size as full', 4, {}, 1, 0],
    ['that has its bytes as full', 1, { bytes: 1 }, 1, 0],
    ['that makes room for other keys below half its size as crowded', 4, { by: ({ payload }) => payload }, 1, 1],
    ['that makes room at half its size as not crowded', 4, { by: ({ payload }) => payload % 2 }, 1, 0],
  ])('%s', (_, count, options, fill, crowded) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, count)
      expect(await detailsOf(queue.source(), options)).toMatchObject({ fill, crowded })
    }),
  )

  it('that is small because its source has ended as not crowded', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const by = () => rx.firstValueFrom(rx.timer(1))
      expect(await detailsOf(rx.of(await queue.receive()), { by })).toMatchObject({ crowded: 0 })
    }))
})
