/**
 * Handles the versions of a queue's stored format on etcd. `EtcdQueue` calls it when a queue is opened, for two
 * purposes:
 *
 * - to detect a queue that an older release has stored in format 1;
 * - to apply *additions*: small migrations that do not change the format's version number. `docs/formats.md` describes
 *   what they may change.
 */
import type { Counters } from '../../lifecycle/counters.ts'
import type { Plan } from '../plan.ts'
import { isOldValue, type Keys } from '../records.ts'

/**
 * A migration of one queue. It adds its writes to the planned transaction, so they are committed atomically with the
 * count of applied migrations.
 */
export type Addition = (plan: Plan, keys: Keys) => void

/** The migrations, in order. Only append to this list, because each queue records how many of them it has applied. */
export const ADDITIONS: readonly Addition[] = []

/**
 * Applies the migrations that a queue lacks. The number of applied migrations is stored among the queue's counters,
 * because every release preserves unknown fields there.
 */
export function applyAdditions(plan: Plan, keys: Keys, counters: Counters & { additions?: number }): void {
  for (const add of ADDITIONS.slice(counters.additions)) {
    add(plan, keys)
    counters.additions = (counters.additions ?? 0) + 1
  }
}

/**
 * Whether a queue has etcd keys in format 1. The first character of `w/meta` is the format number, which an upgrade
 * increments. An old queue without any explicit setting has no `w/meta`, so `w/arrivals` is checked instead.
 */
export function hasOldFormat(get: (key: string) => Buffer | undefined, { oldMeta, oldArrivals }: Keys): boolean {
  // Request both etcd keys before using either, so that they are fetched in one round trip.
  const [meta, arrivals] = [get(oldMeta), get(oldArrivals)]
  return isOldValue(meta ?? arrivals)
}
