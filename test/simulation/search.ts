/** The program that `run.ts` bundles and starts. It needs a process of its own, because `world.ts` replaces Node's timers. */
import './world.js'
import fc from 'fast-check'
import type { Violation } from '../workload/checker/check.js'
import { lineOf } from '../workload/history.js'
import { Play } from './play.js'
import { RUN_SCENARIOS, SCENARIOS, type Scenario } from './scenario.js'
import { world } from './world.js'

/** With `runs`, a seed draws from the scenarios for workflows. */
export type Order = { readonly runs?: boolean } & (
  | { readonly task: 'search'; readonly from: number; readonly seeds: number; readonly untilBroken?: string }
  | { readonly task: 'replay'; readonly seed: number; readonly shrinks: boolean }
)

export interface Searched {
  seeds: number
  claims: number
  faults: number
  simulatedMs: number
  /** The seeds that break each rule. */
  readonly broken: Record<string, number[]>
}

export interface Replayed {
  readonly scenario: Scenario
  readonly lines: readonly string[]
  readonly violations: readonly Violation[]
}

function drawing(seed: number) {
  return { seed, numRuns: 1, unbiased: true }
}

function scenarioOf(seed: number): Scenario {
  return fc.sample(scenarios, drawing(seed))[0] as Scenario
}

async function search({ from, seeds, untilBroken }: Extract<Order, { task: 'search' }>): Promise<Searched> {
  const total: Searched = { seeds: 0, claims: 0, faults: 0, simulatedMs: 0, broken: {} }
  for (let seed = from; seed < from + seeds; seed++) {
    const { violations, ledger } = await new Play(scenarioOf(seed)).run()
    total.seeds += 1
    total.claims += ledger.claims.length
    total.faults += ledger.notes('fault').length
    total.simulatedMs += world.elapsedMs
    for (const rule of new Set(violations.map(({ rule }) => rule)))
      total.broken[rule] = [...(total.broken[rule] ?? []), seed]
    if (untilBroken && untilBroken in total.broken) break
  }
  return total
}

/** Returns the smallest scenario that fast-check finds to break the first rule that the seed breaks. */
async function shrunk(seed: number): Promise<Scenario> {
  let rule: string | undefined
  const keepsRule = async (scenario: Scenario) => {
    const { violations } = await new Play(scenario).run()
    rule ??= violations[0]?.rule
    return !violations.some((violation) => violation.rule === rule)
  }
  const { counterexample } = await fc.check(fc.asyncProperty(scenarios, keepsRule), drawing(seed))
  return counterexample?.[0] ?? scenarioOf(seed)
}

async function replay({ seed, shrinks }: Extract<Order, { task: 'replay' }>): Promise<Replayed> {
  const scenario = shrinks ? await shrunk(seed) : scenarioOf(seed)
  Error.stackTraceLimit = 12
  const play = new Play(scenario)
  const { violations } = await play.run()
  return { scenario, lines: play.history.map(lineOf), violations }
}

// Stacks would take most of the time of a search.
Error.stackTraceLimit = 0
const order: Order = JSON.parse(process.argv[2] as string)
const scenarios = order.runs ? RUN_SCENARIOS : SCENARIOS
const result = await (order.task === 'search' ? search(order) : replay(order))
process.stdout.write(JSON.stringify(result))
