/**
 * Features that are sound alone may break where they meet. So this search pairs each stored setting of a queue with
 * each trouble, under each kind of consumer. A seed plays all pairs, and decides only their network and their instants.
 *
 *   settings.ts   one row for each setting, with its meaning. meanings.ts has the assertions of the rows
 *   consumers.ts  a loop, a subscriber and `runWorker`
 *   play.ts       plays one pair, and records the facts of facts.ts
 *   rules.ts      what each pair promises
 */
import { TODAY } from '../../releases/versions.js'
import type { Violation } from '../../workload/checker/check.js'
import { runOnRelease } from '../releases/compare.js'
import type { Consumer } from './consumers.js'
import type { Trouble } from './facts.js'
import type { Setting } from './settings.js'

export interface Order {
  readonly seeds: readonly number[]
  /** Default: all. */
  readonly settings?: readonly Setting[]
}

export interface Verdict {
  readonly seed: number
  readonly setting: Setting
  readonly consumer: Consumer
  readonly trouble: Trouble
  readonly violations: readonly Violation[]
}

/** `release` is a commit, or `TODAY` for the working tree. */
export function judgePairs(order: Order, release = TODAY): Promise<Verdict[]> {
  return runOnRelease(release, 'pairs/program.ts', order)
}

/** Returns one line for each broken rule. */
export function breachesOf(verdicts: readonly Verdict[]): string[] {
  return verdicts.flatMap(({ seed, setting, consumer, trouble, violations }) =>
    violations.map(({ rule, detail }) => `${rule}: ${setting}, ${consumer}, ${trouble}, --seed ${seed}: ${detail}`),
  )
}

/** Prints the broken rules, and returns their number. */
export function printPairs(verdicts: readonly Verdict[]): number {
  const breaches = breachesOf(verdicts)
  console.log(`${verdicts.length} plays`)
  for (const line of breaches) console.log(`BROKEN ${line}`)
  return breaches.length
}
