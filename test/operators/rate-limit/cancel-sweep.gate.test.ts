import { batch, flatMapPayload, mergeMap, pipe, rateLimit, retryInPlace } from 'millrace'
import { cancelSweep } from 'millrace/testing'
import { expect, it } from 'vitest'
import { wait } from '../../support/pipelines.ts'

const limit = () => rateLimit({ limit: 1, perMs: 3 })

it.each([
  ['messages', 1, () => [limit()]],
  ['batches of parts', 2, () => [flatMapPayload((id) => [id, id]), batch({ size: 3, withinMs: 1 }), limit()]],
])('a cancel at any instant loses nothing while %s and a repeated call wait', async (_, parts, stepsOf) => {
  const { runs } = await cancelSweep({
    arrivals: '(abc)',
    frames: 10,
    options: { latencies: { claim: 'sr' } },
    scenario: (source, { doneWhen }) => {
      const saved: string[] = []
      let calls = 0
      doneWhen((id) => saved.filter((each) => each === id).length >= parts)
      const save = async (value) => {
        if (++calls === 1) throw new Error('busy')
        await wait(1)
        saved.push(...[value].flat().map(({ id }) => id))
      }
      return pipe(source.pipe(...stepsOf()), retryInPlace({ times: 1, baseMs: 0 }), mergeMap(save, 2))
    },
  })
  expect(runs).toBeGreaterThan(80)
})
