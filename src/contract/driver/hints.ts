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
 * A wildcard message id, which no real message has. After a call of `outcome(ANY_ID, true)`, an in-process store emits
 * an `outcome` notification from `arrivals()` as soon as any message finishes.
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
   * A message that someone is waiting for has finished: either a `queue.request()`, or a message that is watched with
   * `outcome(id, true)`. If `result` is included, the waiting caller need not read the result from the store.
   */
  | { readonly kind: 'outcome'; readonly id: string; readonly result?: Uint8Array }
  | { readonly kind: 'lease'; readonly state: LeaseState }
  /** The store cannot be reached. This does not end the stream of notifications. */
  | { readonly kind: 'down'; readonly error: Error }
  /**
   * The driver is now connected, and receives notifications from the store. It may have missed earlier notifications.
   */
  | { readonly kind: 'up' }
