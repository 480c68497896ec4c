/**
 * Defines a filter that selects workflow runs. When the diagnosis reports a problem of a workflow, it includes such a
 * filter for the affected runs. The dashboard and the CLI pass the filter to `workflow.list()` to show those runs.
 */

/**
 * What an unfinished workflow run is waiting for.
 *
 * - `'no-worker'`: no worker is running for the queue or the child workflow to which a step has sent its work, or for
 *   the run's own workflow.
 * - `'pause'`: the queue or the child workflow of a step is paused.
 * - `'retry'`, `'outage'`, `'bug'`: a step has failed, and waits for its next attempt, for a service, or for a bug fix.
 * - `'blocked-child'`: a child run cannot continue, for example because the deployed code does not match its stored
 *   steps.
 * - `'long-call'`: the message of a step has been running for minutes without progress, or waits behind such messages.
 * - `'any'`: any of the above.
 * - `'value'`: the run can continue only after it gets a value from `workflow.send()` or `workflow.post()`.
 * - `'turn'`: the run is due, but a concurrency or rate limit of the workflow keeps it queued.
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
