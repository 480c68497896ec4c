import { bulkhead, flatMapPayload, mergeMap, oneAtATime } from 'millrace'
import { cancelSweep } from 'millrace/testing'
import { expect, it } from 'vitest'
import { wait } from '../../support/pipelines.ts'

// One waiting delivery fills the look-ahead, and pauses its split.
const tinyBulkhead = (options) => bulkhead({ ...options, concurrency: 1, lookAheadBytes: 1 })

it.each([
  ['messages in oneAtATime', oneAtATime, 1, () => []],
  ['parts in oneAtATime', oneAtATime, 2, () => [flatMapPayload((id) => [id, id])]],
  ['messages in bulkhead', tinyBulkhead, 1, () => []],
  ['parts in bulkhead', tinyBulkhead, 4, () => [flatMapPayload((id) => [id, id, id, id], { concurrency: 2 })]],
])('a cancel at any instant loses nothing while %s wait for their key', async (_, operator, parts, stepsOf) => {
  const { runs } = await cancelSweep({
    arrivals: '(abc)',
    frames: 10,
    options: { latencies: { claim: 'sr', settle: 's-r' } },
    scenario: (source, { doneWhen }) => {
      const saved: string[] = []
      doneWhen((id) => saved.filter((each) => each === id).length >= parts)
      const order = operator({ by: ({ id }) => Number(id === 'c'), lookAhead: 1 })
      return source.pipe(
        ...stepsOf(),
        order,
        mergeMap(({ id }) => wait(1).then(() => saved.push(id)), 2),
      )
    },
  })
  expect(runs).toBeGreaterThan(80)
})
