import { flatMapPayload, mergeMap, oneAtATime } from 'millrace'
import { cancelSweep } from 'millrace/testing'
import { expect, it } from 'vitest'
import { wait } from '../stages/kit.js'

it.each([
  ['messages', 1, () => []],
  ['parts', 2, () => [flatMapPayload((id) => [id, id])]],
])('a cancel at any instant loses nothing while %s wait for their key', async (_, parts, stepsOf) => {
  const { runs } = await cancelSweep({
    arrivals: '(abc)',
    frames: 10,
    options: { latencies: { claim: 'sr', settle: 's-r' } },
    scenario: (source, { doneWhen }) => {
      const saved: string[] = []
      doneWhen((id) => saved.filter((each) => each === id).length >= parts)
      const order = oneAtATime({ by: ({ id }) => Number(id === 'c'), lookAhead: 1 })
      return source.pipe(
        ...stepsOf(),
        order,
        mergeMap(({ id }) => wait(1).then(() => saved.push(id)), 2),
      )
    },
  })
  expect(runs).toBeGreaterThan(80)
})
