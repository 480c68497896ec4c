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
 * Maps the option to its stored form. All releases store the default as `'drop'`, so an explicit `'drop'` needs a
 * different value. Earlier releases treat `'always-drop'` as the default.
 */
export function storedExpiryOf(option: 'drop' | 'dead-letter' | undefined): WhenExpired {
  return option === 'drop' ? 'always-drop' : (option ?? 'drop')
}
