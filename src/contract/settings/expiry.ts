/**
 * Converts a queue's `whenExpired` option to the value that is stored with each message. That value tells the store
 * whether to drop or dead-letter the message when its time to live has passed.
 */

/**
 * The stored form of `QueueOptions.whenExpired`.
 *
 * - `'drop'`: the default. A message that no handler has tried is dropped. A message that waits out an outage or a
 *   `RetryAfter` becomes a dead letter.
 * - `'always-drop'`: the producer has explicitly passed `'drop'`, so both kinds of message are dropped.
 * - `'dead-letter'`: both kinds of message become dead letters.
 */
export type WhenExpired = 'drop' | 'always-drop' | 'dead-letter'

/**
 * Converts the user's `whenExpired` option to the value that is stored. All releases store `'drop'` when the option is
 * not set, although that default dead-letters some messages. An explicit `'drop'` drops every expired message, so it
 * needs a different stored value: `'always-drop'`. Earlier releases treat that value like the default.
 */
export function storedExpiryOf(option: 'drop' | 'dead-letter' | undefined): WhenExpired {
  return option === 'drop' ? 'always-drop' : (option ?? 'drop')
}
