/**
 * Stores the concurrency and rate limits of individual message keys on etcd, as `EtcdQueue`'s implementation of
 * `KeyLimitStore`. Each message key with its own limits has one record:
 *
 *   l/<key in hex>  the key and its limits
 *
 * The number of these records is stored with the queue's counters. So a queue without key limits never has to look for
 * them.
 */
import type { KeyLimits, KeyLimitsEntry } from '../../../contract/driver/driver.ts'
import type { Counters } from '../../lifecycle/counters.ts'
import type { KeyLimitStore } from '../../lifecycle/key-limits.ts'
import type { Plan } from '../plan.ts'
import { decode, encode, endOf, type Keys } from '../records.ts'
import { checkRate } from '../setting-limits.ts'

export class KeyLimitRecords implements KeyLimitStore {
  readonly keys: Keys
  readonly plan: Plan
  /**
   * The queue's counters, which also hold the number of keys with their own limits. That number is stored there because
   * every release preserves unknown counters.
   */
  readonly counters: Counters & { keyLimits?: number }
  /**
   * Whether the planned transaction changes any key's limits. It must then also rewrite the queue's head, the etcd key
   * by which all transactions detect conflicts. Otherwise another process could still commit a claim under the old
   * limits.
   */
  isChanged = false

  constructor(keys: Keys, plan: Plan, counters: Counters & { keyLimits?: number }) {
    this.keys = keys
    this.plan = plan
    this.counters = counters
  }

  read(key: string): KeyLimits | undefined {
    const stored = this.counters.keyLimits ? this.plan.get(this.#nameOf(key)) : undefined
    return stored && decode<KeyLimitsEntry>(stored).value.limits
  }

  write(key: string, limits: KeyLimits | null): void {
    checkRate(limits?.rate)
    const added = (limits ? 1 : 0) - (this.read(key) ? 1 : 0)
    this.counters.keyLimits = (this.counters.keyLimits ?? 0) + added
    if (limits) this.plan.put(this.#nameOf(key), encode({ key, limits }))
    else this.plan.delete(this.#nameOf(key))
    this.isChanged = true
  }

  list(after: string, limit: number): readonly KeyLimitsEntry[] {
    if (!this.counters.keyLimits) return []
    const rows = this.plan.range(`${this.#nameOf(after)}\0`, endOf(this.keys.rows('limits')), limit)
    return rows.map(({ value }) => decode<KeyLimitsEntry>(value).value)
  }

  /**
   * Returns the etcd key for a message key's limits. The message key is hex-encoded, so that etcd and our cache sort it
   * the same way: etcd compares UTF-8 bytes, and JavaScript compares UTF-16 units.
   */
  #nameOf(key: string): string {
    return this.keys.rows('limits') + Buffer.from(key).toString('hex')
  }
}
