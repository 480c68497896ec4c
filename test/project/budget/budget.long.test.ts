import { expect, it } from 'vitest'
import { BUDGET, CASES, measure, NODE, risesOf } from './measure.ts'

it.for(Object.entries(CASES))('%s stays within its budget', async ([name, each], { skip }) => {
  skip(NODE !== BUDGET.node, `each version of V8 has other counts, and the budget is for Node ${BUDGET.node}`)
  const cost = await measure(each)

  expect(risesOf(name, cost), 'If the rise is worth it, run: npm run budget -- "REASON"').toEqual([])
  expect(cost.calls, 'To keep this gain, run: npm run budget').toBeGreaterThan(0.95 * BUDGET.costs[name].calls)
})
