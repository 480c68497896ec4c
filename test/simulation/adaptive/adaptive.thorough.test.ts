import { expect, it } from 'vitest'
import { ADAPTIVE, isGood, judge } from './judge.js'

it('adaptive is good with timeouts, in an outage, in a fleet and under a rateLimit', async () => {
  // These seeds have small services, so they play quickly. `npm run simulate -- --adaptive --seed N` shows one of them.
  const verdicts = await judge({ seeds: [8, 12, 16, 21], entrants: ADAPTIVE })
  expect(verdicts).toHaveLength(8)
  expect(verdicts.filter((each) => !isGood(each))).toEqual([])
})
