/**
 * Shows a person that a queue fails although it keeps no dead letter, because `deadLetter({ to })` moves each away.
 *
 * The command and the dashboard diagnose all queues of a store, so they have read the holders already. `diagnose()`
 * and the metrics leave this finding out: the holder has one, and one trouble should raise one alert.
 */
import type { Finding } from '../../contract/finding.js'
import type { Details } from '../evidence.js'
import type { Failures } from '../failures.js'
import { bySeverity } from '../findings.js'
import { dyingElsewhere } from '../rules/failing.js'

/** The letters of one home in one holder. */
export interface Held {
  readonly holder: string
  readonly letters: Failures
}

interface Holder extends Pick<Details, 'lettersByHome'> {
  readonly name: string
}

export function heldByHome(queues: Iterable<Holder>): ReadonlyMap<string, readonly Held[]> {
  const homes = new Map<string, Held[]>()
  for (const { name: holder, lettersByHome = [] } of queues)
    for (const [home, letters] of lettersByHome)
      if (home !== holder) homes.set(home, [...(homes.get(home) ?? []), { holder, letters }])
  return homes
}

/** Adds a finding for each holder of the letters of `queue`. */
export function withHeld(findings: readonly Finding[], queue: string, held: readonly Held[], now: number): Finding[] {
  return [...findings, ...held.map(({ holder, letters }) => dyingElsewhere(queue, holder, letters, now))].sort(
    bySeverity,
  )
}
