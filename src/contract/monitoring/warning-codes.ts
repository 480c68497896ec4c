/**
 * The table of warnings. The compiler holds each warning in `src` to it, and the site makes a page of it.
 *
 * The comment of a code says what has happened. If a correct program can get the warning, a paragraph that begins with "Intended:" says
 * how that program turns it off. `engine/observe/causes/` has the causes of each code.
 * Keep the codes in the order of the alphabet.
 */

/** The code of a warning. The page "Warnings" of the reference explains each. */
export type WarningCode =
  /**
   * A message is acked before all work on it is done.
   *
   * Intended: make the first handler a `mergeMapSettled`.
   */
  | 'MILLRACE_ACKS_EARLY'
  /**
   * Some messages block the others. While a broker source is blocked, it does not complete with `until: 'empty'`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_BLOCKED'
  /**
   * A `circuitBreaker` has opened, so the worker claims no messages for a while. Event: `circuit-opened`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_CIRCUIT_OPENED'
  /**
   * The clock of a process on etcd was set back. The delays and retries that the process has stored before end that much later.
   * If the clock is behind now, correct it: other processes end its new delays and times to live too early by that amount.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_CLOCK_SET_BACK'
  /**
   * A codec or a schema cannot work now. The message waits, and loses no attempt. Event: `codec-unavailable`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_CODEC_UNAVAILABLE'
  /**
   * Your code holds as many unsettled deliveries as the `credit` of the source allows, and waits for more. Or an RxJS
   * operator gets only one message at a time. Event: `held-back`.
   *
   * Intended: if your code acks by hand, give the source a `credit`. Otherwise use `ignoreWarnings`.
   */
  | 'MILLRACE_CREDIT'
  /**
   * A message or a part has become a dead letter.
   *
   * Intended: pass `onFailure`. For a payload that does not decode, use `ignoreWarnings`.
   */
  | 'MILLRACE_DEAD_LETTER'
  /**
   * A call has failed outside your handler, or an operator cannot do its job. Ignore only a single cause, because the whole code
   * includes real errors.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_ERROR'
  /**
   * An attempt has failed. If `outlastOutages` treats the failure as an outage, the warning is `MILLRACE_OUTAGE` instead, and comes only if
   * the outage lasts.
   *
   * Intended: pass `onFailure`.
   */
  | 'MILLRACE_FAILED'
  /**
   * An ephemeral queue or a group has lost messages. Event: `gap`. Or a store has lost its schedules.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_GAP'
  /**
   * Millrace has stopped waiting for a handler that has not ended within `graceMs`, or has dropped acked messages at a cancel.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_GIVEN_UP'
  /** The HTTP server has failed, and has responded to a request with status 500. */
  | 'MILLRACE_HTTP'
  /**
   * A message of a broker has failed for good, but the adapter keeps no dead letters. So the message comes back.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_NO_DEAD_LETTERS'
  /**
   * The backend keeps no logs, so `delivery.log()` stores nothing.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_NO_LOGS'
  /**
   * The store also has messages of this queue in the format of 0.1.0, which no consumer gets. Or the migration of a PostgreSQL
   * schema has failed, and the process continues with the old schema.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_OLD_FORMAT'
  /**
   * A service seems to be down, and `outlastOutages` lets its messages wait. The warning names the step, the error and one message.
   * If the service is up, that message may be bad: cancel it, or it waits for `maxMs`.
   *
   * Or the step of a run waits in that way, or keeps throwing a `RetryAfter` that specifies no delay.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_OUTAGE'
  /**
   * A payload differs from what its producer or its split has made.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_PAYLOAD_CHANGED'
  /**
   * A run has let another run of its key go first, because the two wait for each other.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_PLACE_LENT'
  /** A connection has come back to the pool inside a transaction. Millrace has closed it, which rolls the transaction back. */
  | 'MILLRACE_POSTGRES_LEAKED_TRANSACTION'
  /**
   * No PostgreSQL notifications arrive, as through a pooler in transaction mode. A waiting consumer finds a new message seconds late.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_POSTGRES_NO_HINTS'
  /**
   * A setting has turned the `prefetch` of this worker off. Event: `prefetch-off`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_PREFETCH_OFF'
  /**
   * A sentinel refuses the subscription to its events, so a planned failover can lose ten seconds of changes.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_REDIS_NO_FAILOVER_EVENTS'
  /**
   * Redis denies access to the pub/sub channels that wake consumers. A waiting consumer finds a new message seconds late.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_REDIS_NO_HINTS'
  /**
   * The operators downstream of a handler have ended while they held results of acked messages. Event: `results-cut`.
   *
   * Intended: give the sink `whenStopped: 'cut'`, or use `ignoreWarnings`.
   */
  | 'MILLRACE_RESULTS_CUT'
  /**
   * A message has lost its lease twice since its last finished call or new cursor, and may kill its process. So the worker runs it alone.
   * Event: `runs-alone`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_RUNS_ALONE'
  /**
   * A schedule has no slot left before its `endAt`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_SCHEDULE_ENDED'
  /**
   * This process has set a schedule and consumes its target, but no process runs `schedules.runWorker`.
   *
   * Intended, as in a staging copy: `ignoreWarnings`.
   */
  | 'MILLRACE_SCHEDULE_UNSENT'
  /**
   * This process has opened a queue with another value of a shared setting, and has changed it for all processes. Event: `setting-changed`.
   *
   * Intended: change the setting with `queue.configure()`.
   */
  | 'MILLRACE_SETTING_CHANGED'
  /** The file of the SQLite database, or its log, was deleted or replaced while it was open. */
  | 'MILLRACE_SQLITE_FILE_LOST'
  /**
   * A long transaction of another connection keeps SQLite's write-ahead log in use, so the log grows.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_SQLITE_LONG_READER'
  /**
   * This version of SQLite can lose a commit when two connections write to one file.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_SQLITE_VERSION'
  /**
   * A message may never finish, or finished work runs again. `'MILLRACE_STALLED:repeated'` selects all causes except `unsettled` and `dropped`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_STALLED'
  /**
   * A run has stopped a step that may have taken effect before its worker was lost.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_STEP_IN_DOUBT'
  /**
   * The retry of a run has kept work that it may have to repeat.
   *
   * Intended: set `afterRetry: 'keep'`.
   */
  | 'MILLRACE_STEP_KEPT'
  /**
   * The function of a run has ended before some of its steps could begin. Usually an `await` is missing.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_STEP_SKIPPED'
  /**
   * Your code has exceeded its time limit, and may hang.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_STUCK'
  /**
   * The URL or the path of a store may not mean what it seems to, for example because Millrace ignores one of its parameters.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_TARGET'
  /**
   * A marble test checks less than it seems to. The clock of `marbles` has ended while work was still due.
   * Or a `testQueue` has dropped a repeated letter as a duplicate.
   *
   * Intended: pass `maxFrames` to end the clock, or give the letter an `id` to test duplicates.
   */
  | 'MILLRACE_TEST_SCHEDULER'
  /**
   * A worker cannot offer places to queued runs, and tries again.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_TURNS_FAILED'
  /**
   * The queue is paused, because a `millrace copy` to this store has not finished.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_UNFINISHED_COPY'
  /**
   * A store cannot be reached, and Millrace waits for it.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_UNREACHABLE'
  /**
   * A run has not used a value that was sent to it.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_VALUE_UNUSED'

/** Sends a warning of Millrace's own. A driver of another author may use any code. */
export type Warn = (code: WarningCode, message: string) => void
