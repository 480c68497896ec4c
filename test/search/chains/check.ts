/** Plays chains, and lists the rules that they break. */
import { describePlan, type Plan, planOfPair } from './plan.ts'
import { play } from './play.ts'
import { faultsOf } from './rules.ts'

export async function faultsIn(plans: readonly Plan[]): Promise<string[]> {
  const faults: string[] = []
  for (const plan of plans)
    for (const rule of faultsOf(plan, await play(plan))) faults.push(`BROKEN "${rule}" by ${describePlan(plan)}`)
  return faults
}

/** Each pair of a first and a second operator, of which `upstreamCount` stand upstream of the handler. */
export function pairsOf(firsts: string[], seconds: string[], upstreamCount: 0 | 1 | 2): Plan[] {
  const pairs = firsts.flatMap((first) => seconds.map((second) => [first, second] as const))
  return pairs.map((pair, index) => planOfPair(index + 1, pair, upstreamCount))
}
