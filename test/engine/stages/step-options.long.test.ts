import { mapPayload, pipe } from 'millrace'
import { cancelSweep } from 'millrace/testing'
import { it } from 'vitest'
import { worker } from '../../support/pipelines.ts'
import { STEPS } from './steps.ts'

it.each(['mapPayload', 'mapBatch', 'flatMapPayload', 'mapParts'])(
  '%s can be stopped at any instant while its lanes change',
  (name) =>
    cancelSweep({
      arrivals: '(abcd)',
      frames: 8,
      options: { onWarning() {} },
      scenario: (source, { cold }) =>
        pipe(
          source,
          mapPayload(String, {}),
          STEPS[name](worker(2), { concurrency: cold('-ab--c', { a: 2, b: 0, c: 1 }) }),
        ),
    }),
)
