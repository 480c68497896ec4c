/**
 * How a message ends when its time to live is over. A `ttlMs` drops only a message that no handler has tried.
 */

/**
 * `QueueOptions.whenExpired` as a message keeps it.
 *
 * - `'drop'`: the default. A message that waits out an outage becomes a dead letter, and one that no handler has tried is dropped.
 * - `'always-drop'`: the producer has named `'drop'`, so both are dropped.
 * - `'dead-letter'`: both become dead letters.
 */
export type WhenExpired = 'drop' | 'always-drop' | 'dead-letter'

/** Each release has stored `'drop'` for the default. Earlier releases take `'always-drop'` for that too. */
export function storedExpiryOf(option: 'drop' | 'dead-letter' | undefined): WhenExpired {
  return option === 'drop' ? 'always-drop' : (option ?? 'drop')
}

/** Begins the reason of a dead letter whose id is free, as that of a dropped message is. So a feed that reuses its id goes on. */
export const EXPIRED_IN_OUTAGE = 'it expired in an outage'
export const TTL_RAN_OUT = 'its time to live ran out'

/** The reason of the dead letter of a message that has expired in an outage. `Upkeep.expire` repeats this in Lua. */
export function reasonOfExpiry(whenExpired: WhenExpired, error: string | undefined): string {
  const cause = whenExpired === 'drop' ? EXPIRED_IN_OUTAGE : `${TTL_RAN_OUT} in an outage`
  return error ? `${cause}: ${error}` : cause
}

export function freesId(reason: string | undefined): boolean {
  return reason?.startsWith(EXPIRED_IN_OUTAGE) === true
}
