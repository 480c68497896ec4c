import { expect, it } from 'vitest'
import { isBroken, judgeOpposites } from './judge.ts'

it('whatever waits for a bad message waits only for five attempts, or until the next slot, under each way to run a flow', async () => {
  const verdicts = await judgeOpposites()
  // `npm run simulate -- --opposites` shows all plays.
  expect(verdicts.filter(isBroken)).toEqual([])
  expect(verdicts.length).toBeGreaterThan(60)
})
