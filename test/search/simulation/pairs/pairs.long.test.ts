import { expect, it } from 'vitest'
import { breachesOf, judgePairs } from './judge.ts'
import { OPTIONS } from './producers/options.ts'
import { ROOMY } from './roomy.ts'
import { SETTINGS } from './settings.ts'

const countOptions = Object.values(OPTIONS).flatMap(Object.keys).length

// Each test has hundreds of plays, so a busy machine may need longer than the usual limit.
it.each([
  [
    'each stored setting holds under three consumers and through five troubles',
    Object.keys(SETTINGS),
    Object.keys(SETTINGS).length * 3 * 5,
  ],
  [
    'no roomy limit slows a healthy message behind failing ones',
    ['roomy'],
    Object.values(ROOMY).filter(Boolean).length * 3 * 2,
  ],
  ['each option of a producer holds in an outage of the store', Object.keys(OPTIONS), countOptions * 8],
])('%s', { timeout: 600_000 }, async (_, subjects, plays) => {
  const verdicts = await judgePairs({ seeds: [1], subjects })
  expect(breachesOf(verdicts)).toEqual([])
  expect(verdicts).toHaveLength(plays)
})
