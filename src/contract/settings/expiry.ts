/**
 * How a message ends when its time to live is over. A `ttlMs` drops only a message that no handler has tried.
 */

/**
 * `QueueOptions.whenExpired` as a message keeps it.
 *
 * - `'drop'`: the default. A message that waits out an outage or a `RetryAfter` becomes a dead letter, and one that no handler has tried is dropped.
 * - `'always-drop'`: the producer has named `'drop'`, so both are dropped.
 * - `'dead-letter'`: both become dead letters.
 */
export type WhenExpired = 'drop' | 'always-drop' | 'dead-letter'

/** Each release has stored `'drop'` for the default. Earlier releases take `'always-drop'` for that too. */
export function storedExpiryOf(option: 'drop' | 'dead-letter' | undefined): WhenExpired {
  return option === 'drop' ? 'always-drop' : (option ?? 'drop')
}
