import { merge, mergeMap, pipe } from 'millrace'
import { cancelSweep } from 'millrace/testing'
import { expect, it } from 'vitest'
import { worker } from '../../support/pipelines.ts'

it('a cancel at any instant loses nothing while a source ages', async () => {
  const { runs } = await cancelSweep({
    arrivals: '(abc)',
    frames: 10,
    options: { latencies: { claim: 's-r' } },
    scenario: (source, { testQueue }) => {
      const both = merge([testQueue('(xy)|').source(), [source, { priority: 2 }]], { ageing: { stepMs: 1 } })
      return pipe(both, mergeMap(worker(2), 1))
    },
  })
  expect(runs).toBeGreaterThan(60)
})
