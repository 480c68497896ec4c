/** The search of pairs finds the faults that it was made for. */
import { expect, it } from 'vitest'
import { breachesOf, judgePairs } from './judge.js'

it('in 0.11.0, an outage spends a daily rate, and makes dropOldest refuse messages', async () => {
  const breaches = breachesOf(await judgePairs({ seeds: [1], settings: ['rate.perMs', 'limits.whenFull'] }, '9bc5c828'))
  expect(breaches).toContainEqual(expect.stringMatching(/back to normal.*rate.perMs, runWorker, 503s.*are left/))
  expect(breaches).toContainEqual(expect.stringMatching(/meaning: limits.whenFull, runWorker, 503s.*QueueFullError/))
})
