import { expect, it } from 'vitest'
import { PLANTED_FAULTS } from './planted-faults.js'
import { replay, search } from './simulator.js'

/** A search ends at the first seed that breaks the rule. Most faults need far fewer seeds than this. */
const MAX_SEEDS = 3_000

it.each(Object.entries(PLANTED_FAULTS))('the simulator finds the planted fault %s', async (_, fault) => {
  const { broken } = await search({ from: 1, seeds: MAX_SEEDS, untilBroken: fault.rule, family: fault.family }, fault)
  expect(Object.keys(broken)).toContain(fault.rule)
})

it('shrinking leaves a shorter history that breaks the same rule', async () => {
  const fault = PLANTED_FAULTS['counted-release']
  const { broken } = await search({ from: 1, seeds: MAX_SEEDS, untilBroken: fault.rule }, fault)
  const [seed] = broken[fault.rule]
  const [whole, shrunk] = await Promise.all([false, true].map((shrinks) => replay({ seed, shrinks }, fault)))

  expect(shrunk.violations.map(({ rule }) => rule)).toContain(whole.violations[0].rule)
  expect(shrunk.lines.length).toBeLessThan(whole.lines.length)
  expect(shrunk.scenario.workers).toHaveLength(1)
})
