import { expect, it } from 'vitest'
import { isGood, judge } from './judge.js'

it('adaptive is good with timeouts, in an outage, in a fleet and with bad input', async () => {
  // These seeds have small services, so they play quickly. `npm run simulate -- --adaptive --seed N` shows one of them.
  const verdicts = await judge([8, 12, 16, 1_022])
  expect(verdicts).toHaveLength(8)
  expect(verdicts.filter((each) => !isGood(each))).toEqual([])
})
