import { expect, it } from 'vitest'
import { PLANTED_FAULTS } from './planted-faults.ts'
import { replay, search } from './simulator.ts'

/** A search ends at the first seed that breaks the rule. Most faults need far fewer seeds than this. */
const MAX_SEEDS = 2_500

it.each(Object.entries(PLANTED_FAULTS))('the simulator finds the planted fault %s', async (_, fault) => {
  const { from = 1, rule, family } = fault
  const { broken } = await search({ from, seeds: MAX_SEEDS, untilBroken: rule, family }, fault)
  expect(Object.keys(broken)).toContain(rule)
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

it('a program that breaks a rule shrinks to a few steps, and prints as JavaScript', async () => {
  const fault = PLANTED_FAULTS['repeated-later-step']
  const { rule, family } = fault
  const { broken } = await search({ from: 1, seeds: MAX_SEEDS, untilBroken: rule, family }, fault)
  const { lines, violations } = await replay({ seed: broken[rule][0], shrinks: true, rule, family }, fault)

  expect(violations.map((each) => each.rule)).toContain(rule)
  expect(lines[1]).toContain('async function main(run, app) {')
  expect(lines[1].match(/run\.\w+\(/g)?.length).toBeLessThan(5)
})
