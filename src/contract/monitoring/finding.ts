/**
 * The public types of findings: the problems that `queue.diagnose()` reports, each with a remedy. `diagnosis/` creates
 * them, and the API, the CLI, the dashboard and the alert rules share their codes. The reference page "Findings" is
 * generated from the comments of the codes.
 */
import type { ExpectedState } from '../driver/changes.ts'
import type { RunChoice } from './run-choice.ts'

export type FindingCode =
  /**
   * Messages are ready, and no limit holds them back, but no worker claims them. Severity: warning, or alarm once a
   * message has waited for 1 min.
   *
   * Also reported if no process runs `schedules.runWorker()`, so that schedules do not fire. Severity: warning.
   */
  | 'no-consumer'
  /**
   * Messages arrive faster than they are processed. A single burst into an idle queue, such as from `run.map`, does not
   * count once it is over. Severity: note, then warning once a message has waited for 10 s, and alarm after 5 min.
   */
  | 'falling-behind'
  /** The queue has a backlog, but it is shrinking. Severity: note. */
  | 'catching-up'
  /**
   * A handler has reported no progress for ten times as long as other messages take, and for at least 15 s. If there
   * are too few other messages to compare with, the threshold is 1 to 5 min. Severity: usually warning, or alarm once a
   * ready message has waited for 15 min.
   *
   * Also reported if messages are waiting, and the dashboard or `status --watch` has seen none finish for 10 s. That
   * happens, for example, while killed workers still hold their leases. Severity: note.
   */
  | 'stuck'
  /**
   * Messages are failing. Each of these problems gets its own finding with this code:
   *
   * - **Dead letters:** a message has become a dead letter in the last hour. Severity: warning while that is recent, or
   *   alarm if at least half of the messages that finish become dead letters.
   * - **Retries:** messages wait for a retry. It is an alarm if nearly all calls fail. It is a warning if most of the
   *   latest 32 messages have failed, or three in a row, or if at least ten messages have failed three times and
   *   outnumber the successes of a minute. It is a note if fewer have failed three times, if the latest message has hit
   *   a bug, or if the last three calls have failed and their messages have left the queue. A first or second failure
   *   among successes is not reported.
   * - **An outage:** `outlastOutages` lets messages wait, and no call succeeds. Severity: warning, or alarm once the
   *   queue has been stalled for 5 min. The backlog, the cooldown and the long claims that the outage causes are not
   *   reported separately.
   * - **One bad worker:** all calls of one worker fail. Severity: warning, or alarm if those are nearly all calls, and
   *   they use attempts.
   * - **Failing keys:** some keys wait out an outage while others succeed. Severity: note.
   * - **Unprocessed dead letters:** the queue holds another queue's dead letters, or rows that were set aside, and
   *   seems to have no worker. A few `take()` calls do not count as a worker. Severity: warning. This finding replaces
   *   `no-consumer`.
   */
  | 'failing'
  /**
   * The queue or a key is paused. Severity: warning if messages are waiting, and otherwise note. It is an alarm if an
   * unfinished `millrace copy` has caused the pause.
   */
  | 'paused'
  /**
   * A limit holds messages back. There are three cases:
   *
   * - `maxClaimed`, `perKey` or a cooldown holds messages back, or a message waits out a `RetryAfter` inside a worker.
   *   Severity: note. A `rate` is not reported.
   * - A key whose messages run in order is blocked by a message that keeps failing. Severity: warning.
   * - The published reports show that one worker has buffered the backlog, while other workers find no message.
   *   Severity: note.
   */
  | 'limited'
  /**
   * The queue has reached 90 % of its `maxLength` or `maxBytes`. Severity: warning, or alarm at 100 %.
   *
   * Also reported if the whole store has only 20 % of its space left. Severity: warning, or alarm at 5 %. The
   * `sentence` names the queues that take the most space. The store's capacity is determined as follows:
   *
   * - Redis: `maxmemory` or the host's memory, which requires the `INFO` command.
   * - SQLite: `max_page_count` and the free disk space.
   * - etcd: the quota in `/metrics`.
   * - PostgreSQL: the setting `millrace.max_size`, which you can pass in the URL as
   *   `options=-c%20millrace.max_size=40GB`.
   */
  | 'nearly-full'
  /**
   * The store is a Redis on another host that has neither `appendonly` nor a replica, so a crash of that server would
   * lose messages. Severity: note.
   */
  | 'not-durable'
  /**
   * The store is a Redis with a `maxmemory` and a `volatile-…` eviction policy, which is the default on ElastiCache and
   * Azure. When it is full, it may delete outcomes and histories early. Severity: note.
   */
  | 'may-evict'
  /**
   * The diagnosis could not read enough data to confirm that the queue or the store is healthy. Severity: note if a
   * read stopped at its size limit, or warning if it failed.
   */
  | 'unchecked'

export type Severity = 'note' | 'warning' | 'alarm'

/** One problem that `queue.diagnose()` has found, with its remedy. */
export interface Finding {
  readonly code: FindingCode
  readonly severity: Severity
  /** Says what is wrong. It may quote ids, keys and errors, so escape it for a terminal or a page. */
  readonly sentence: string
  readonly remedy: Remedy
  /** The problem affects the whole store, so `sentence` may name other queues. Absent otherwise. */
  readonly isOfStore?: true
  /**
   * Present if the finding describes messages that have failed in another queue, and that `deadLetter({ to })` or
   * `setAside` has moved here.
   */
  readonly holdsLetters?: true
  /**
   * The code of another finding that has the same cause as this finding, and whose remedy fixes both. The CLI and the
   * dashboard show the two findings as a single problem.
   */
  readonly partOf?: FindingCode
}

export interface Remedy {
  /** Says what to do: `'Start a worker for this queue.'` It may quote keys and errors, as `sentence` does. */
  readonly text: string
  /** Present if Millrace can apply the fix. The CLI prints it as a line to copy, and the dashboard shows it as a button. */
  readonly action?: RemedyAction
  /**
   * Present if more messages will become dead letters unless you first pause the queue that `action` names. The CLI and
   * the dashboard then offer that pause before the fix.
   */
  readonly pauseFirst?: true
}

/**
 * A fix that the CLI or the dashboard can apply, as structured data. `queue` is the name in the store, so for a topic's
 * group it begins with `@topic/`.
 */
export type RemedyAction =
  /**
   * Resumes the queue, or the key `key`. With `keepPause`, a manual pause stays in effect, and the action ends only
   * automatic waits: the cooldown after a `RetryAfter`, or the delays of a key during an outage. Without `keepPause`,
   * the action includes `pausesTotal`, the count of pauses from `stats()`, so that a tool can detect whether someone
   * has paused again since.
   */
  | {
      readonly verb: 'resume'
      readonly queue: string
      readonly key?: string
      readonly keepPause?: true
      readonly pausesTotal?: number
      /**
       * The number of paused keys, plus 1 if the whole queue is paused. A tool can compare it with the current
       * number, to detect that someone has paused or resumed since this finding was made.
       */
      readonly pausedCount?: number
    }
  /** Retries one message: call `queue.retry(id, { expect })`. */
  | { readonly verb: 'retry'; readonly queue: string; readonly id: string; readonly expect: ExpectedState }
  | { readonly verb: 'cancel' | 'why'; readonly queue: string; readonly id: string }
  /** Shows the dead letters, from where they can be requeued. `error` is the error message by which they are grouped. */
  | { readonly verb: 'dead'; readonly queue: string; readonly error?: string }
  /**
   * Retries failed messages now, instead of after their backoff. It applies to the messages whose last error belongs to
   * the group named by `error`. `endedRetriesTotal` is the value of that counter in `stats()` when the remedy was
   * suggested.
   */
  | { readonly verb: 'run-retries'; readonly queue: string; readonly error: string; readonly endedRetriesTotal: number }
  | { readonly verb: 'why-run'; readonly workflow: string; readonly id: string }
  /** Cancels a run: call `workflow.cancel`, and pass `instance` in its `expect` option. */
  | { readonly verb: 'cancel-run'; readonly workflow: string; readonly id: string; readonly instance: string }
  | ValueAction
  /** Requeues the dead letter `id`, which `deadLetter({ to })` has moved from `queue` to the queue `from`. */
  | { readonly verb: 'send-back'; readonly queue: string; readonly id: string; readonly from: string }
  /** Retries a run that has ended: call `workflow.retry`. */
  | {
      readonly verb: 'retry-run'
      readonly workflow: string
      readonly id: string
      readonly endedAt: number
      /**
       * A `run.mapSettled` step that has failed inputs, and is followed by other steps. To run those inputs again, pass
       * this name as the `step` option of `workflow.retry`, together with the `repeat` option.
       */
      readonly step?: string
    }
  /** Retries a failed `run.do` callback now, instead of at `dueAt`. */
  | {
      readonly verb: 'retry-step'
      readonly workflow: string
      readonly id: string
      readonly step: string
      readonly dueAt: number
    }
  /**
   * Both actions wake the runs of a workflow that are waiting after an outage or a `RetryAfter`. `'resume-workflow'`
   * also ends a pause of the workflow, and `'wake-runs'` does not.
   */
  | { readonly verb: 'resume-workflow' | 'wake-runs'; readonly workflow: string; readonly pausesTotal?: number }

/**
 * A suggested fix for a workflow run that is waiting in `run.waitFor()` or `run.receive()`: send it a value with
 * `workflow.send()` or `workflow.post()`. Pass `{ instance, step }` as the `expect` option of that call, so that only
 * this wait can get the value.
 */
export interface ValueAction {
  readonly verb: 'send' | 'post'
  readonly workflow: string
  readonly id: string
  readonly instance: string
  readonly step: string
  /**
   * The names under which the waiting step accepts a value, as passed to `run.waitFor()` or `run.receive()`. If there
   * are several names, a person must choose which to send.
   */
  readonly names: readonly string[]
}

/** Explains the current state of a message or a run. */
export interface Advice {
  /** The explanation, written to follow the id of the message or run. For example: `'is delayed and due in 3 min.'` */
  readonly reason: string
  readonly notes: readonly string[]
  readonly remedy: Remedy
}

/** One problem of a workflow. */
export interface WorkflowFinding extends Omit<Finding, 'code' | 'isOfStore' | 'holdsLetters' | 'partOf'> {
  /**
   * A filter for `workflow.list()` that selects the runs which this finding is about. Absent if the finding is about a
   * single run, or about no particular run.
   */
  readonly runs?: RunChoice
  readonly code: /**
   * The workflow has no worker. Severity: alarm. Also reported if the queue or the child workflow of a step has no
   * worker. Severity: warning, or alarm after a wait of 1 min.
   */
    | 'no-consumer'
    /**
     * One of the following:
     *
     * - A run is blocked. Severity: alarm.
     * - A step waits for a blocked child run, or for a paused queue or workflow. Severity: warning.
     * - A step's handler has run for 5 min (1 min if its queue has a backlog) without ever reporting progress, or a
     *   `run.do` callback is running, and its run has recorded nothing for 5 min. Severity: note.
     */
    | 'stuck'
    /**
     * One of the following:
     *
     * - A run has failed in the last 15 min, or steps wait for a service or a bug fix. Severity: warning.
     * - Steps wait for retries. The severity follows the same rules as for a queue.
     * - An undo has failed. Severity: warning, and note after 15 min.
     */
    | 'failing'
    /** The workflow is paused. Severity: warning if runs wait for the pause to end, otherwise note. */
    | 'paused'
    /**
     * A run waits for a value, and can continue only after `workflow.send()` or `workflow.post()` provides it.
     * Severity: note.
     */
    | 'waiting'
    /** Runs are queued behind a limit of the workflow. Severity: note. */
    | 'limited'
    /**
     * The diagnosis is incomplete, for one of these reasons:
     *
     * - The workflow has more than 1,000 runs that are busy, or that sleep for less than an hour. Severity: note.
     * - The queue of a step cannot be read. Severity: warning.
     * - The dashboard cannot read the runs. Severity: alarm.
     */
    | 'unchecked'
}
