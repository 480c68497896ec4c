/**
 * The list of all warning codes. The compiler checks each warning in `src` against it, and the reference page
 * "Warnings" is generated from its comments. `engine/observe/causes/` has the causes and messages of each code.
 *
 * The comment of a code says what has happened. If a correct program can get the warning, add a paragraph that begins
 * with "Intended:", and says how to silence it. Keep the codes in alphabetical order.
 */

/** The code of a warning. The page "Warnings" of the reference explains each. */
export type WarningCode =
  /**
   * A message is acked before all work on it is done, so a failure or a crash in the remaining work is not retried.
   *
   * Intended: if there are two handlers in a row, make the first a `mergeMapSettled`. Otherwise use `ignoreWarnings`.
   */
  | 'MILLRACE_ACKS_EARLY'
  /**
   * Some messages block the messages behind them. While a broker source is blocked, it does not complete with
   * `until: 'empty'`.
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
   * The clock of a process that uses etcd was set back. The delays and retries that the process stored before the jump
   * become due later, by the length of the jump. If the clock is now behind, correct it. Otherwise other processes will
   * end the delays and times to live that this process stores too early.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_CLOCK_SET_BACK'
  /**
   * A codec or a schema is temporarily unavailable. The message waits, without using an attempt. Event:
   * `codec-unavailable`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_CODEC_UNAVAILABLE'
  /**
   * The source has stopped delivering, because your code holds as many unsettled deliveries as its `credit` allows
   * (1,000 by default). Also emitted if an RxJS operator receives only one message at a time. Event: `held-back`.
   *
   * Intended: if your code acks manually, give the source a `credit`. Otherwise use `ignoreWarnings`.
   */
  | 'MILLRACE_CREDIT'
  /**
   * A message has become a dead letter, or one item of a split message has failed permanently.
   *
   * Intended: pass `onFailure`. For a payload that does not decode, use `ignoreWarnings`.
   */
  | 'MILLRACE_DEAD_LETTER'
  /**
   * A call outside your handler has failed, or an operator cannot do its job. This code includes real errors, so
   * silence only a specific cause, never the whole code.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_ERROR'
  /**
   * An attempt has failed. If `outlastOutages` treats the failure as an outage, the warning is `MILLRACE_OUTAGE` instead, and comes only if
   * the outage lasts.
   *
   * Intended: pass `onFailure`. For the causes `all-calls` and `not-set-aside`, use `ignoreWarnings`.
   */
  | 'MILLRACE_FAILED'
  /**
   * An ephemeral queue or a topic's group has lost messages. Event: `gap`. Also emitted if a store has lost its
   * schedules.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_GAP'
  /**
   * Millrace has stopped waiting for a handler that did not return within `graceMs`, or has dropped already acked
   * messages when a pipeline was cancelled.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_GIVEN_UP'
  /** The HTTP server has failed, and has responded to a request with status 500. */
  | 'MILLRACE_HTTP'
  /**
   * A message from a broker has failed permanently, but the adapter has nowhere to keep dead letters. So the broker
   * redelivers the message.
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
   * The store has messages of this queue in the format of version 0.1.0, which no consumer receives. Also emitted if
   * the migration of a PostgreSQL schema has failed, and the process continues with the old schema.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_OLD_FORMAT'
  /**
   * A service seems to be down, so `outlastOutages` lets its messages wait. The warning names the step, the error and
   * one message. If the service is up, that message may be faulty: cancel it, or it keeps waiting until `maxMs`.
   *
   * Also emitted if a workflow step waits out an outage, or keeps throwing a `RetryAfter` that specifies no delay.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_OUTAGE'
  /**
   * The payload that a handler receives differs from what its producer, or the function that split its message, has
   * created, for example because a long number was rounded.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_PAYLOAD_CHANGED'
  /**
   * A workflow run has lent its concurrency slot to another run with the same key, because the two runs were waiting
   * for each other.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_PLACE_LENT'
  /** A connection has come back to the pool inside a transaction. Millrace has closed it, which rolls the transaction back. */
  | 'MILLRACE_POSTGRES_LEAKED_TRANSACTION'
  /**
   * No PostgreSQL notifications arrive, for example because of a connection pooler in transaction mode. An idle
   * consumer then finds new messages only by polling, seconds late.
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
   * A Redis sentinel refuses the subscription to its events, so a planned failover can lose ten seconds of changes.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_REDIS_NO_FAILOVER_EVENTS'
  /**
   * Redis denies access to the pub/sub channels that wake consumers. An idle consumer then finds new messages only by
   * polling, seconds late.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_REDIS_NO_HINTS'
  /**
   * The operators downstream of a handler were ended while they still held results. The messages of those results are
   * already acked, and are not redelivered. Event: `results-cut`.
   *
   * Intended: give the sink `whenStopped: 'cut'`, or use `ignoreWarnings`.
   */
  | 'MILLRACE_RESULTS_CUT'
  /**
   * A message has lost its lease twice since it last finished a call or saved a cursor, so it may be crashing its
   * process. The worker therefore runs it with no other message. Event: `runs-alone`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_RUNS_ALONE'
  /**
   * A schedule has no occurrence left before its `endAt`, so it will not fire again.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_SCHEDULE_ENDED'
  /**
   * This process has set a schedule, and consumes the queue to which the schedule sends, but no process runs
   * `schedules.runWorker`, so the schedule does not fire.
   *
   * Intended, as in a staging copy: `ignoreWarnings`.
   */
  | 'MILLRACE_SCHEDULE_UNSENT'
  /**
   * This process has opened a queue with a different value for a shared setting, which has changed the setting for all
   * processes. Event: `setting-changed`.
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
   * A message may never finish, or work that has already finished keeps running again. In `ignoreWarnings`,
   * `'MILLRACE_STALLED:repeated'` selects all causes except `unsettled` and `dropped`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_STALLED'
  /**
   * A workflow run has stopped a step after the step's worker was lost, so the step may or may not have taken effect.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_STEP_IN_DOUBT'
  /**
   * A retried workflow run has kept the result of an earlier step, although that step may need to run again.
   *
   * Intended: set `afterRetry: 'keep'`.
   */
  | 'MILLRACE_STEP_KEPT'
  /**
   * A workflow function has finished before some of its steps could start. Usually an `await` is missing.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_STEP_SKIPPED'
  /**
   * Your code may hang, for example because a handler has reported no progress for a long time. Also emitted if a lease
   * was not renewed in time, or if the process keeps running after a signal has stopped its worker.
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
   * A marble test checks less than it seems to: the virtual clock of `marbles` has stopped while work was still due, or
   * a `testQueue` has dropped a repeated letter of the diagram as a duplicate.
   *
   * Intended: pass `maxFrames` to end the clock, or give the letter an `id` to test duplicates.
   */
  | 'MILLRACE_TEST_SCHEDULER'
  /**
   * A worker has failed to offer free concurrency slots to queued workflow runs, and will try again.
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
   * A workflow run has not consumed a value that was sent to it.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_VALUE_UNUSED'

/** Emits one of Millrace's own warnings, so `code` must be a known code. Third-party drivers may use any code. */
export type Warn = (code: WarningCode, message: string) => void
