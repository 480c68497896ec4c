/** How a finding names the runs that it counts. */

/**
 * What an open run waits for.
 *
 * - `'no-worker'`: the queue or the child workflow of a step has no worker. Or the run is ready to go on, and its own workflow has no worker.
 * - `'pause'`: the queue or the child workflow of a step is paused.
 * - `'retry'`, `'outage'`, `'bug'`: a step has failed, and waits for its next attempt, for a service, or for a fix.
 * - `'blocked-child'`: a child run is blocked.
 * - `'long-call'`: the message of a step has been at work for minutes, without progress. Or it is ready, and waits behind such messages.
 * - `'any'`: one of the above.
 * - `'value'`: only a `send` or a `post` lets it continue.
 * - `'turn'`: it is queued, and its delay is over.
 */
export type HeldBy =
  'no-worker' | 'pause' | 'retry' | 'outage' | 'bug' | 'blocked-child' | 'long-call' | 'any' | 'value' | 'turn'

export const HELD_BY: readonly HeldBy[] = [
  'no-worker',
  'pause',
  'retry',
  'outage',
  'bug',
  'blocked-child',
  'long-call',
  'any',
  'value',
  'turn',
]

/** A filter for `workflow.list`. */
export interface RunChoice {
  readonly state?: 'failed'
  readonly endedAfter?: number
  readonly blocked?: true
  readonly outage?: true
  readonly undoFailed?: true
  readonly heldBy?: HeldBy
  readonly heldIn?: string
}
