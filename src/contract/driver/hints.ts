/**
 * The notices that a driver sends to the engine.
 */

/**
 * The state of the one lease that keeps all claims of a driver alive, where a store has such a lease (etcd).
 *
 * - `'expired'`: it has ended, and the claims with it.
 * - `'restored'`: the driver has a new lease for its next claims.
 * - `'failed'`: the driver cannot get a new lease now.
 */
export type LeaseState = 'expired' | 'restored' | 'failed'

/** No message has this id. If a caller watches it, a store in this process sends its hint at the next end of any message. */
export const ANY_ID = ''

/** Reports a change in the store, so that the engine reads it again. Hints may be lost, repeated or late. */
export type Hint =
  /** A message became ready, the queue was resumed, or a limit has room again. */
  | { readonly kind: 'ready' }
  /** A delay, a lease, a time to live or a cooldown ends in so many milliseconds. */
  | { readonly kind: 'due'; readonly inMs: number }
  /** A claimed message was cancelled, or a retry has ended its claim. */
  | { readonly kind: 'cancel'; readonly id: string }
  /** A request has ended, or a message whose outcome was read with `watch`. `result` saves the requester a read. */
  | { readonly kind: 'outcome'; readonly id: string; readonly result?: Uint8Array }
  | { readonly kind: 'lease'; readonly state: LeaseState }
  /** The store cannot be reached. The stream of hints continues. */
  | { readonly kind: 'down'; readonly error: Error }
  /** The driver receives hints from now on. It may have missed earlier ones. */
  | { readonly kind: 'up' }
