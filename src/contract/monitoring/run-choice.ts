/**
 * The filter with which a finding about a workflow identifies the affected runs, so that the dashboard and the CLI can
 * list them with `workflow.list`.
 */

/**
 * What an unfinished workflow run is waiting for.
 *
 * - `'no-worker'`: the queue or the child workflow of a step has no worker. Or the run could continue, but its own
 *   workflow has no worker.
 * - `'pause'`: the queue or the child workflow of a step is paused.
 * - `'retry'`, `'outage'`, `'bug'`: a step has failed, and waits for its next attempt, for a service, or for a bug fix.
 * - `'blocked-child'`: a child run is blocked.
 * - `'long-call'`: the message of a step has been running for minutes without progress, or waits behind such messages.
 * - `'any'`: any of the above.
 * - `'value'`: the run can continue only after a `send` or a `post`.
 * - `'turn'`: the run's delay is over, but it is still queued behind a limit of the workflow.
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
