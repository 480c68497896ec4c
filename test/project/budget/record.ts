/** `npm run budget -- "REASON"` makes today's costs the budget. Without a reason, it only lowers figures. */
import { writeFileSync } from 'node:fs'
import { BUDGET, BUDGET_FILE, type Budget, CASES, type Cost, measure, NODE, risesOf } from './measure.ts'

const reason = process.argv.slice(2).join(' ').trim()

function lowerOf(cost: Cost, budget: Cost = {}): Cost {
  const figures = Object.entries(cost) as [keyof Cost, number][]
  return Object.fromEntries(figures.map(([figure, value]) => [figure, Math.min(value, budget[figure] ?? 0)]))
}

if (NODE !== BUDGET.node)
  throw new Error(`the budget is for Node ${BUDGET.node}. Use that version, or change "node" in budget.json`)
const costs: Budget['costs'] = {}
for (const [name, each] of Object.entries(CASES)) {
  const cost = await measure(each)
  console.log(name, cost)
  costs[name] = reason ? cost : lowerOf(cost, BUDGET.costs[name])
  for (const rise of reason ? [] : risesOf(name, cost)) {
    console.error(`${rise}. To accept that, pass the reason.`)
    process.exitCode = 1
  }
}
const budget: Budget = { node: NODE, reasonOfLastRise: reason || BUDGET.reasonOfLastRise, costs }
writeFileSync(BUDGET_FILE, `${JSON.stringify(budget, undefined, 2)}\n`)
