/**
 * Features that are sound alone may break where they meet. So this search pairs each stored setting of a queue with
 * each trouble, under each kind of consumer. It also pairs each option of a producer with an outage of the store.
 * A seed plays all pairs, and decides only their network, their instants and the roomy limits.
 *
 *   settings.ts   one row for each setting, with its meaning. meanings.ts has the assertions of the rows
 *   consumers.ts  a loop, a subscriber and `runWorker`
 *   play.ts       plays one pair, and records the facts of facts.ts
 *   rules.ts      what each pair promises
 *   roomy.ts      a value for each limit that the load never comes near. play-roomy.ts compares the pace
 *   producers/    the options of an enqueue, a publish and a request, with their own play and rules
 */
import { TODAY } from '../../../support/releases/versions.ts'
import type { Violation } from '../../workload/checker/check.ts'
import { runOnRelease } from '../releases/on-release.ts'

export interface Order {
  readonly seeds: readonly number[]
  /** Plays only the pairs whose subject begins with one of these texts. Default: all. */
  readonly subjects?: readonly string[]
}

export interface Verdict {
  readonly seed: number
  /** Such as `'rate.perMs'`, `'roomy rate.perMs'` and `'enqueue.ttlMs'`. */
  readonly subject: string
  readonly circumstances: readonly string[]
  readonly violations: readonly Violation[]
}

/** `release` is a commit, or `TODAY` for the working tree. */
export function judgePairs(order: Order, release = TODAY): Promise<Verdict[]> {
  return runOnRelease(release, 'pairs/program.ts', order)
}

/** Returns one line for each broken rule. */
export function breachesOf(verdicts: readonly Verdict[]): string[] {
  return verdicts.flatMap(({ seed, subject, circumstances, violations }) =>
    violations.map(({ rule, detail }) => `${rule}: ${subject}, ${circumstances.join(', ')}, --seed ${seed}: ${detail}`),
  )
}

/** Prints the broken rules, and returns their number. */
export function printPairs(verdicts: readonly Verdict[]): number {
  const breaches = breachesOf(verdicts)
  console.log(`${verdicts.length} plays`)
  for (const line of breaches) console.log(`BROKEN ${line}`)
  return breaches.length
}
