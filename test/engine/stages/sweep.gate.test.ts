import { batch, flatMapPayload, mapPayload, mergeMap, pipe, rateLimit } from 'millrace'
import { cancelSweep } from 'millrace/testing'
import { it } from 'vitest'
import { wait } from '../../support/pipelines.ts'

it("the steps of the README's pipeline leave no claim and ack no unsaved file, at any instant of a stop", () =>
  cancelSweep({
    arrivals: 'a',
    frames: 8,
    scenario: (source, { doneWhen }) => {
      const saved = new Set<string>()
      doneWhen(() => saved.has('TEA') && saved.has('RICE'))
      return pipe(
        source,
        flatMapPayload(() => ['tea', 'rice'], { resumable: true }),
        rateLimit({ limit: 1, perMs: 1 }),
        mapPayload((row) => wait(1).then(() => row.toUpperCase()), { concurrency: 2 }),
        batch({ size: 2, withinMs: 2 }),
        mergeMap(async (rows) => {
          await wait(1)
          for (const { payload } of rows) saved.add(payload)
        }, 2),
      )
    },
  }))
