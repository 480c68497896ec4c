/** The findings of a diagnosis. The API, the CLI, the dashboard and the alert rules share these codes. */
import type { ExpectedState } from '../driver/changes.ts'
import type { RunChoice } from './run-choice.ts'

export type FindingCode =
  /**
   * Messages are ready, and no limit holds them back, but no worker takes them. Severity: warning, or alarm after a wait of 1 min.
   * Or no worker sends the schedules of a `Schedules`. Severity: warning.
   */
  | 'no-consumer'
  /**
   * Messages arrive faster than they finish. One burst into an idle queue, such as a map, does not count once it has ended.
   * Severity: note, then warning after a wait of 10 s, and alarm after 5 min.
   */
  | 'falling-behind'
  /** The queue has a backlog that shrinks. Severity: note. */
  | 'catching-up'
  /**
   * A handler has reported no progress for ten times as long as other messages take, and for at least 15 s. With too few other
   * messages to compare, the limit is 1 to 5 min. Severity: usually warning, or alarm when a ready message has waited for 15 min.
   *
   * Or messages wait, and the dashboard or `status --watch` has seen none finish for 10 s, as while killed workers still
   * have their leases. Severity: note.
   */
  | 'stuck'
  /**
   * A message has become a dead letter in the last hour. Severity: warning while that is recent, or alarm if at least half of the messages
   * that finish become dead letters.
   *
   * Or messages wait for retries. Severity: warning if most of the latest 32 messages have failed, or three in a row. Warning too if
   * at least ten have failed three times, and they are more than the successes of a minute. Note if fewer have, or if the latest message has
   * met a bug. Alarm if nearly all calls fail. A first or second failure beside successes is no finding.
   * Note too if the last three calls have failed, and their messages have left the queue.
   *
   * Or `outlastOutages` lets messages wait, and no call succeeds. Severity: warning, or alarm when the outage has stalled the queue for 5
   * min. The backlog, the cooldown and the old claims that the outage causes get no findings of their own.
   *
   * Or all calls of one worker fail. Severity: warning, or alarm if those are nearly all calls and cost attempts. Or some keys wait
   * out an outage while others succeed. Severity: note. Each of these problems has a finding of its own.
   *
   * Or the queue holds the dead letters of another queue, or rows that were set aside, and shows no sign of a worker.
   * A few `take()` calls do not count as a worker. Severity: warning. This finding replaces `no-consumer`.
   */
  | 'failing'
  /**
   * The queue or a key is paused. Severity: warning if messages wait, otherwise note, or alarm if an unfinished `millrace copy` is the
   * cause.
   */
  | 'paused'
  /**
   * `maxClaimed`, `perKey` or a cooldown holds messages back, or a message waits out a `RetryAfter` in a lane. Severity: note. A `rate`
   * causes no finding.
   *
   * Or an ordered key waits for a message that keeps failing. Severity: warning.
   *
   * Or the published reports show that one worker holds the backlog, while other workers find no message. Severity: note.
   */
  | 'limited'
  /**
   * The queue has reached 90 % of its `maxLength` or `maxBytes`. Severity: warning, or alarm at 100 %.
   *
   * Or the whole store has only a fifth of its space left. Severity: warning, or alarm at a twentieth. The `sentence` names the queues that
   * take the most space.
   *
   * Millrace reads `maxmemory` or the host's memory on Redis, which needs the command `INFO`, and `max_page_count` and the free disk
   * space on SQLite. It reads etcd's quota from `/metrics`. PostgreSQL needs the setting `millrace.max_size`, which a URL can pass as
   * `options=-c%20millrace.max_size=40GB`.
   */
  | 'nearly-full'
  /** The store is a Redis on another host that has neither `appendonly` nor a replica. Severity: note. */
  | 'not-durable'
  /** The store is a Redis with a `maxmemory` and a `volatile-…` policy, as on ElastiCache and Azure by default. Severity: note. */
  | 'may-evict'
  /**
   * The diagnosis has not read enough to call the queue or the store healthy. Severity: note if a read has stopped at its bound, or
   * warning if it has failed.
   */
  | 'unchecked'

export type Severity = 'note' | 'warning' | 'alarm'

/** One problem of a queue. */
export interface Finding {
  readonly code: FindingCode
  readonly severity: Severity
  /** Says what is wrong. It may quote ids, keys and errors, so escape it for a terminal or a page. */
  readonly sentence: string
  readonly remedy: Remedy
  /** The problem affects the whole store, so `sentence` may name other queues. Absent otherwise. */
  readonly isOfStore?: true
  /** The messages have failed in another queue, and this queue only holds them. Absent otherwise. */
  readonly holdsLetters?: true
  /** The code of another finding that has the same cause, and the fix for both. The CLI and the dashboard show the two as one. */
  readonly partOf?: FindingCode
}

export interface Remedy {
  /** Says what to do: `'Start a worker for this queue.'` It may quote keys and errors, as `sentence` does. */
  readonly text: string
  /** Present if Millrace can apply the fix. The CLI prints it as a line to copy, and the dashboard shows it as a button. */
  readonly action?: RemedyAction
  /** Messages keep becoming dead letters until you pause the queue of `action`. The CLI and the dashboard offer that pause first. */
  readonly pauseFirst?: true
}

/** `queue` is the name in the store, so that of a group begins with `@topic/`. */
export type RemedyAction =
  /** With `keepPause` it only ends a cooldown, or the waits of a failing key. Otherwise it has the `pausesTotal` of `stats()`. */
  | {
      readonly verb: 'resume'
      readonly queue: string
      readonly key?: string
      readonly keepPause?: true
      readonly pausesTotal?: number
      /** How many of those pauses are in force. */
      readonly pausedCount?: number
    }
  /** Pass `expect` to `queue.retry`. */
  | { readonly verb: 'retry'; readonly queue: string; readonly id: string; readonly expect: ExpectedState }
  | { readonly verb: 'cancel' | 'why'; readonly queue: string; readonly id: string }
  /** Shows the dead letters, from where they can be requeued. `error` is the error message by which they are grouped. */
  | { readonly verb: 'dead'; readonly queue: string; readonly error?: string }
  /** Makes the retries of one error ready now. `error` is as for `'dead'`, and `endedRetriesTotal` is that of `stats()`. */
  | { readonly verb: 'run-retries'; readonly queue: string; readonly error: string; readonly endedRetriesTotal: number }
  | { readonly verb: 'why-run'; readonly workflow: string; readonly id: string }
  /** Pass `instance` in the `expect` of `workflow.cancel`. */
  | { readonly verb: 'cancel-run'; readonly workflow: string; readonly id: string; readonly instance: string }
  | ValueAction
  /** Takes the routed dead letter `id` of `queue` back from the queue `from`. */
  | { readonly verb: 'send-back'; readonly queue: string; readonly id: string; readonly from: string }
  | { readonly verb: 'retry-run'; readonly workflow: string; readonly id: string; readonly endedAt: number }
  /** Makes the call of a closure that is due at `dueAt`. */
  | {
      readonly verb: 'retry-step'
      readonly workflow: string
      readonly id: string
      readonly step: string
      readonly dueAt: number
    }
  /** Both end the waits of the workflow's runs. `'wake-runs'` leaves a pause as it is. */
  | { readonly verb: 'resume-workflow' | 'wake-runs'; readonly workflow: string; readonly pausesTotal?: number }

/** Gives a value to the open `step` of a run. Pass `instance` and `step` as the `expect` of the call. */
export interface ValueAction {
  readonly verb: 'send' | 'post'
  readonly workflow: string
  readonly id: string
  readonly instance: string
  readonly step: string
  /** The names under which the step takes a value. If there are several, a person must choose. */
  readonly names: readonly string[]
}

/** Explains the current state of a message or a run. */
export interface Advice {
  /** The rest of a sentence that begins with the id: `'is delayed and due in 3 min.'` */
  readonly reason: string
  readonly notes: readonly string[]
  readonly remedy: Remedy
}

/** One problem of a workflow. */
export interface WorkflowFinding extends Omit<Finding, 'code' | 'isOfStore' | 'holdsLetters' | 'partOf'> {
  /** Lists the runs that `sentence` counts. Absent if it is about one run, or about none. */
  readonly runs?: RunChoice
  readonly code: /**
   * No worker serves the workflow. Severity: alarm. Or none serves the queue or the child workflow of a step. Severity: warning, or alarm
   * after a wait of 1 min.
   */
    | 'no-consumer'
    /**
     * A run is blocked. Severity: alarm. Or a step waits for a blocked child run, or behind a pause. Severity: warning. Or a step has
     * worked without progress for 5 min, or for 1 min while its queue has a backlog. Severity: note.
     */
    | 'stuck'
    /**
     * A run has failed in the last 15 min, or steps wait for a service or a fix. Severity: warning. Or steps wait for retries, which
     * count as those of a queue do. Or an undo has failed. Severity: warning, and note after 15 min.
     */
    | 'failing'
    /** The workflow is paused. Severity: warning if runs wait for the pause to end, otherwise note. */
    | 'paused'
    /** A run waits for a value that only a `send` or a `post` can give. Severity: note. */
    | 'waiting'
    /** Runs wait for their turn. Severity: note. */
    | 'limited'
    /**
     * The workflow has more than 1,000 runs that are busy, or that sleep for less than an hour. Severity: note. Or the queue of a step cannot be read. Severity: warning. Or the
     * dashboard cannot read the runs. Severity: alarm.
     */
    | 'unchecked'
}
