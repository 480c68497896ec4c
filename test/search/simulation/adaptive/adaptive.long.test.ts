import { expect, it } from 'vitest'
import { isGood, judge } from './judge.ts'

it('adaptive is good with timeouts, in an outage and in a fleet', async () => {
  // These seeds have small services, so they play quickly. `npm run simulate -- --adaptive --seed N` shows one of them.
  const verdicts = await judge([8, 12, 16])
  expect(verdicts).toHaveLength(6)
  expect(verdicts.filter((each) => !isGood(each))).toEqual([])
})
