import { expect, it } from 'vitest'
import { breachesOf, judgePairs } from './judge.js'
import { SETTINGS } from './settings.js'

// All 345 plays are one test, so a busy machine may need longer than the usual limit.
it('each stored setting holds under three consumers and through five troubles', { timeout: 600_000 }, async () => {
  const verdicts = await judgePairs({ seeds: [1] })
  expect(breachesOf(verdicts)).toEqual([])
  expect(verdicts).toHaveLength(Object.keys(SETTINGS).length * 3 * 5)
})
