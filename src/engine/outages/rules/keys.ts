/**
 * Who holds back the messages of a failing key: the worker or the store? With `perKey`, the store keeps a record of the key's failures:
 *
 *     healthy ──a call fails──▶ failing ──five minutes pass──▶ gone
 *        ▲                         │                            │
 *        └───any worker acks───────┴────────────────────────────┘
 *
 * - `'failing'`: the key stays open, because a PDF may wait behind the tenant's refused mails. The worker delays the failed messages.
 * - `'gone'`: once five messages have failed, the store closes the key, and gives all workers together one message in each `serviceMs`.
 *   A failed probe goes to the back. So a new message waits for one probe of each older message, unless a probe succeeds.
 * - `'untracked'`: the store keeps no record. The worker claims and delays the backlog in each round, without calls.
 *
 * A worker with a broken network closes no key that another worker serves, because each ack deletes the record.
 */
import { GONE_AFTER_MS } from '../waits.js'

export type KeyState = 'untracked' | 'healthy' | 'failing' | 'gone'

export interface KeyFacts {
  /** The queue has `perKey`, its store can close keys, and all messages of the key need the service. */
  readonly isTracked: boolean
  /** The age of the store's record at the claim, if the store had a record. */
  readonly recordMs: number | undefined
}

/** `closes` says at which age a record closes its key. Only the cases in `../rare` have other rules. */
export function keyStateOf({ isTracked, recordMs }: KeyFacts, closes = isGone): KeyState {
  if (!isTracked) return 'untracked'
  if (recordMs === undefined) return 'healthy'
  return closes(recordMs) ? 'gone' : 'failing'
}

export function isGone(failingMs: number): boolean {
  return failingMs >= GONE_AFTER_MS
}

/**
 * Whether the store knows more than this worker. If a key is healthy, another worker may have seen its outage end. If a key is gone, other
 * workers make most of its probes. In between, the store holds nothing back, so the worker must keep its own waits.
 */
export function followsStore(state: KeyState): boolean {
  return state === 'healthy' || state === 'gone'
}
