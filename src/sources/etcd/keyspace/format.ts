/**
 * Notices the format of an older release, and applies the additions to today's. `docs/formats.md` says what an addition may do.
 */
import type { Counters } from '../../lifecycle/counters.ts'
import type { Plan } from '../plan.ts'
import { isOldValue, type Keys } from '../records.ts'

/** An addition writes through the plan, so it is stored together with its count or not at all. */
export type Addition = (plan: Plan, keys: Keys) => void

/** Append only: a queue stores how many of them it has. */
export const ADDITIONS: readonly Addition[] = []

/** The count stands among the counters of the head, because every release keeps unknown keys there. */
export function applyAdditions(plan: Plan, keys: Keys, counters: Counters & { additions?: number }): void {
  for (const add of ADDITIONS.slice(counters.additions)) {
    add(plan, keys)
    counters.additions = (counters.additions ?? 0) + 1
  }
}

/**
 * Whether a queue has keys of format 1. An upgrade raises the digit of `w/meta`. A queue for which no process gave a setting
 * has only `w/arrivals`.
 */
export function hasOldFormat(get: (key: string) => Buffer | undefined, { oldMeta, oldArrivals }: Keys): boolean {
  // Get both keys, so that a plan reads them together.
  const [meta, arrivals] = [get(oldMeta), get(oldArrivals)]
  return isOldValue(meta ?? arrivals)
}
