import { expect, it } from 'vitest'
import { breachesOf, judgePairs } from './judge.js'
import { SETTINGS } from './settings.js'

it('each stored setting holds under three consumers and through five troubles', async () => {
  const verdicts = await judgePairs({ seeds: [1] })
  expect(breachesOf(verdicts)).toEqual([])
  expect(verdicts).toHaveLength(Object.keys(SETTINGS).length * 3 * 5)
})
