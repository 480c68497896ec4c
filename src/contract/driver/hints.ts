/**
 * The types of hints: the notifications that a driver emits from `QueueDriver.arrivals()` when something changes in the
 * store. They wake the engine's waiting consumers, so that these need not poll quickly.
 */

/**
 * The state of a lease that all claims of a driver share. Only some stores, such as etcd, have such a lease.
 *
 * - `'expired'`: the lease has expired, which ends all those claims.
 * - `'restored'`: the driver has a new lease for its next claims.
 * - `'failed'`: the driver cannot get a new lease now.
 */
export type LeaseState = 'expired' | 'restored' | 'failed'

/**
 * A wildcard id that no real message has. If `outcome(ANY_ID, true)` is called, an in-process store sends an `outcome`
 * hint when any message next finishes.
 */
export const ANY_ID = ''

/**
 * A notification that something has changed in the store, so that the engine should read it again. Hints may be lost,
 * duplicated or late.
 */
export type Hint =
  /** A message became ready, the queue was resumed, or a limit has capacity again. */
  | { readonly kind: 'ready' }
  /** A delay, a lease, a time to live or a cooldown expires in `inMs` milliseconds. */
  | { readonly kind: 'due'; readonly inMs: number }
  /** A claimed message was cancelled, or `queue.retry()` has ended its claim. */
  | { readonly kind: 'cancel'; readonly id: string }
  /**
   * A request has finished, or a message that `outcome(id, true)` is watching. If `result` is included, the requester
   * need not read it.
   */
  | { readonly kind: 'outcome'; readonly id: string; readonly result?: Uint8Array }
  | { readonly kind: 'lease'; readonly state: LeaseState }
  /** The store cannot be reached. The stream of hints continues. */
  | { readonly kind: 'down'; readonly error: Error }
  /** The driver is now connected, and receives hints from the store. It may have missed earlier ones. */
  | { readonly kind: 'up' }
