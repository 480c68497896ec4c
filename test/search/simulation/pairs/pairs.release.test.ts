/** The search of pairs finds the faults that it was made for. */
import { expect, it } from 'vitest'
import { breachesOf, judgePairs } from './judge.ts'

it('in 0.11.0, an outage spends a daily rate, and makes dropOldest refuse messages', async () => {
  const breaches = breachesOf(await judgePairs({ seeds: [1], subjects: ['rate.perMs', 'limits.whenFull'] }, '9bc5c828'))
  expect(breaches).toContainEqual(expect.stringMatching(/back to normal.*rate.perMs, runWorker, 503s.*are left/))
  expect(breaches).toContainEqual(expect.stringMatching(/meaning: limits.whenFull, runWorker, 503s.*QueueFullError/))
})

it('in 0.12.0, a wait for the store stops the clock of a message, and a roomy limit stalls healthy jobs', async () => {
  const subjects = ['enqueue.ttlMs', 'publish.delayMs', 'roomy limits.whenFull']
  const breaches = breachesOf(await judgePairs({ seeds: [1], subjects }, 'a66dfeb3'))
  expect(breaches).toContainEqual(expect.stringMatching(/meaning: enqueue.ttlMs, with wait.*after their time to live/))
  expect(breaches).toContainEqual(expect.stringMatching(/meaning: publish.delayMs, with wait.*did not come after/))
  expect(breaches).toContainEqual(expect.stringMatching(/pace: roomy limits.whenFull, runWorker, a run of 503s/))
  expect(breaches).not.toContainEqual(expect.stringContaining('without waitForStoreMs'))
})
