import { expect, it } from 'vitest'
import { quiet, stopAt, upTo } from '../../support/pipelines.ts'
import { Random } from '../../support/random.ts'
import { inHours, MINUTE, orders, restartingAfter, UNCLEAR } from '../../support/service-outages/kit.ts'

it('no message dies in 100 restarts of a service during a batch', async () => {
  const random = new Random(1)
  const losses: object[] = []
  for (const _ of upTo(100))
    await inHours(async (helpers) => {
      const [concurrency, accepted] = [8 + random.below(57), 5 + random.below(55)]
      const { queue } = await orders(helpers, 60)
      const call = restartingAfter(accepted, MINUTE, () => 50 + random.below(500))
      const options = {
        concurrency,
        signal: stopAt(3 * MINUTE),
        handleSignals: false,
        outlastOutages: UNCLEAR,
        ...quiet,
      }
      const { acked } = await queue.runWorker(call, options)
      if (acked < 60) losses.push({ concurrency, accepted, acked })
    })
  expect(losses).toEqual([])
})
