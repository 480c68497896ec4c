/**
 * Refuses the settings that etcd cannot store in one transaction. The head has all counts, so a refusal needs no further read.
 */
import { isDeepStrictEqual } from 'node:util'
import { LimitError, UnsupportedError } from '../../contract/errors/errors.ts'
import type { Rate, SharedSettings } from '../../contract/settings/settings.ts'
import { drainFirst, hasKeyQueues } from '../../contract/settings/settings-checks.ts'
import type { QueueStore } from '../lifecycle/queue-store.ts'

/**
 * The number of messages or keys that one change of the settings rewrites. With more, turning `ageing` or keys on or off causes
 * an `UnsupportedError`. Any other change then applies to each key at its next use, and to new messages.
 * @limit etcd
 */
export const MAX_MOVED = 500
/**
 * The largest `limit` of the `rate` of a queue or key. Each claim writes all starts of the window. A higher one causes an
 * `UnsupportedError`. @limit etcd
 */
const MAX_RATE_LIMIT = 1_000

/** `keys` is the number of key queues. */
export function checkNewSettings({ settings, counters, length }: QueueStore, keys: number, next: SharedSettings): void {
  const refuseAbove = (count: number, setting: string, what: string): void => {
    if (count <= MAX_MOVED) return
    const rule = `etcd changes the ${setting} of a queue only while at most ${MAX_MOVED} ${what}`
    throw new UnsupportedError('etcd', setting, `${rule}, but this queue has ${count}. ${drainFirst(setting)}`)
  }
  const keySetting = isDeepStrictEqual(settings.perKey, next.perKey) ? 'rate' : 'perKey'
  if (Boolean(settings.ageing) !== Boolean(next.ageing)) refuseAbove(counters.ready, 'ageing', 'messages are ready')
  if (hasKeyQueues(settings) !== hasKeyQueues(next)) refuseAbove(length, keySetting, 'messages are unfinished')
  if (!hasKeyQueues(next)) refuseAbove(keys, keySetting, 'keys have messages, a pause or a wait')
  checkRate(next.rate)
}

/** A new ageing rewrites each ready message, so a few large ones exceed a transaction. Returns any other error as it is. */
export function withWayOut(error: unknown, changes: Partial<SharedSettings>): unknown {
  if (!(error instanceof LimitError) || changes.ageing === undefined) return error
  const { limit, maximum, value } = error
  const cause = `${limit} is ${maximum}, but a change of the ageing rewrites ${value} bytes of ready messages`
  return new LimitError(limit, maximum, value, `${cause}. ${drainFirst('ageing')}`)
}

export function checkRate(rate: Pick<Rate, 'limit'> | null | undefined): void {
  if (!rate || rate.limit <= MAX_RATE_LIMIT) return
  const rule = `on etcd, rate.limit must be at most ${MAX_RATE_LIMIT}, but it is ${rate.limit}`
  throw new UnsupportedError('etcd', 'rate', `${rule}. Use a shorter perMs, or a shared rateLimit() in the workers`)
}
