/**
 * Plays the same chains of RxJS operators on two releases, and sorts the differences into kinds. A difference is a break if
 * the later release breaks a rule that the earlier one keeps, or if no kind of `chain-kinds.ts` explains it.
 */
import { isDeepStrictEqual } from 'node:util'
import { describePlan, planOf } from '../../chains/plan.js'
import { kindOf } from './chain-kinds.js'
import { runOnRelease } from './compare.js'
import type { Order, Seen } from './play-chains.js'

const UNEXPLAINED = 'each difference has a known kind'

/** The seeds of each kind, and of each broken rule. */
export interface Differences {
  readonly kinds: Record<string, number[]>
  readonly broken: Record<string, number[]>
}

export async function compareChains(releases: readonly [string, string], order: Order): Promise<Differences> {
  const playOn = (release: string) => runOnRelease<Seen[]>(release, 'releases/play-chains.ts', order)
  const [earlier, later] = await Promise.all(releases.map(playOn))
  return sortDifferences(earlier, later, order.from)
}

function sortDifferences(earlier: readonly Seen[], later: readonly Seen[], from: number): Differences {
  const differences: Differences = { kinds: {}, broken: {} }
  for (const [index, before] of earlier.entries()) {
    const [seed, after] = [from + index, later[index]]
    if (isDeepStrictEqual(before, after)) continue
    const add = (list: keyof Differences, name: string): void => {
      differences[list][name] = [...(differences[list][name] ?? []), seed]
    }

    const newFaults = after.faults.filter((rule) => !before.faults.includes(rule))
    const corrected = before.faults.find((rule) => !after.faults.includes(rule))
    const kind = corrected ? `corrected: ${corrected}` : kindOf(planOf(seed), before, after)
    for (const rule of newFaults) add('broken', rule)
    if (newFaults.length === 0) add(kind ? 'kinds' : 'broken', kind ?? UNEXPLAINED)
  }
  return differences
}

/** Returns how many rules are broken. */
export function printChains({ kinds, broken }: Differences): number {
  const example = ([seed]: number[]): string => `such as chain ${seed}: ${describePlan(planOf(seed))}`
  for (const [kind, seeds] of Object.entries(kinds).sort()) console.log(`${seeds.length} chains differ by "${kind}"`)
  for (const [rule, seeds] of Object.entries(broken))
    console.log(`BROKEN ${rule}: by ${seeds.length} chains, ${example(seeds)}`)
  return Object.keys(broken).length
}
