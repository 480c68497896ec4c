/**
 * The table of warnings. The compiler holds each warning in `src` to it, and the site makes a page of it.
 *
 * The comment of a code says what has happened. If a right program can get the warning, a paragraph that begins with "Intended:" says
 * how that program turns it off. Keep the codes in the order of the alphabet.
 */

/** The code of a warning. The page "Warnings" of the reference explains each. */
export type WarningCode =
  /**
   * A message is acked before all work on it is done, for example because a handler follows a handler. Event: `acks-early`.
   * Or `mapBatch` or a handler has returned an error instead of throwing it.
   *
   * Intended: make the first handler a `mergeMapSettled`. Return an error that is a result as `{ error }`.
   */
  | 'MILLRACE_ACKS_EARLY'
  /**
   * A handler has read its signal and returned after the abort, so its work counts as done. Event: `returned-after-abort`.
   *
   * Intended: set `afterAbort: 'keep'`.
   */
  | 'MILLRACE_AFTER_ABORT'
  /**
   * A message has used up its attempts, although its cursor advances.
   *
   * Intended: set `advanceResetsAttempts: false`.
   */
  | 'MILLRACE_ATTEMPTS_ADD_UP'
  /** `stream.pipeline()` reads a flow directly, and cannot tell it of an abort. Messages may stay claimed. */
  | 'MILLRACE_BARE_PIPELINE'
  /**
   * The namespace of an etcd client has bytes that are no UTF-8. Two namespaces that differ only in such bytes share their queues.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_BINARY_NAMESPACE'
  /**
   * A broker withholds messages, because too many are unsettled. Or the `RetryAfter` of a message without a key cools all keys of a
   * broker source. Meanwhile a source with `until: 'empty'` does not complete.
   * Or one key has held most lanes of a step for seconds, or fills a look-ahead, while messages of other keys wait.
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
   * A codec or a schema cannot work now. The message waits, and loses no attempt. Event: `codec-unavailable`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_CODEC_UNAVAILABLE'
  /**
   * Your code holds as many unsettled deliveries as the `credit` of the source allows, and waits for more. Event: `held-back`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_CREDIT'
  /**
   * AWS, Quartz, Spring or a crontab would read the `cron` of a schedule in another way.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_CRON_DIALECT'
  /**
   * A message has become a dead letter. If its error looks like an outage, the warning suggests `outlastOutages`. Events: `failed` and `decode-failed`.
   *
   * Intended: pass `onFailure`. For a payload that does not decode, use `ignoreWarnings`.
   */
  | 'MILLRACE_DEAD_LETTER'
  /**
   * A broker may delete a failing message at its own limit of deliveries, or `deadLetter({ to })` may never get that message.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_DELIVERY_LIMIT'
  /**
   * A call in the background has failed, such as an ack that the store has refused (event `error`). Or `oneAtATime` or `bulkhead` finds no
   * key in its deliveries. Or a `rateLimit` meets a cost far above its limit, or its store refuses it, or a different limit has its
   * name. Or all calls fail too slowly for the window of a `circuitBreaker`. Or a sink has stopped without waiting for a source
   * that `share` or a custom Observable hides.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_ERROR'
  /**
   * An attempt has failed. Event: `failed`.
   *
   * Intended: pass `onFailure`.
   */
  | 'MILLRACE_FAILED'
  /**
   * An ephemeral queue or a group has lost messages. Event: `gap`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_GAP'
  /**
   * A handler has lost its message and has not ended within `graceMs`. Its lane takes the next message. Event: `given-up`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_GIVEN_UP'
  /** The HTTP server has failed, and has answered a request with status 500. */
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
   * `ackWithin()`, `enqueueWithin()` or `startWithin()` has run outside a transaction, and has committed at once.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_NO_TRANSACTION'
  /**
   * The store also has messages of this queue in the format of 0.1.0, which no consumer gets.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_OLD_FORMAT'
  /**
   * An RxJS operator gets only one message at a time. Event: `held-back`.
   *
   * Intended: if your code acks by hand, give the source `credit: 1`. Otherwise use `ignoreWarnings`.
   */
  | 'MILLRACE_ONE_AT_A_TIME'
  /**
   * A service seems to be down, and `outlastOutages` lets its messages wait. The warning names the step, the error and one message.
   * If the service is up, that message may be bad: cancel it, or it waits for `maxMs`. Event: `backend-warning`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_OUTAGE'
  /**
   * A payload differs from the stored JSON, which has a number with too many digits, or text that is no UTF-8. Or your code has
   * changed a payload in place that Millrace still needs, for a repeated call or for `setAside`.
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
   * No notices of PostgreSQL arrive, as through a pooler in transaction mode. A waiting consumer finds a new message seconds late.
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
   * The `maxmemory-policy` of Redis may throw keys away, and messages with them.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_REDIS_EVICTION'
  /**
   * A sentinel refuses the subscription to its events, so a planned failover can lose the changes of ten seconds.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_REDIS_NO_FAILOVER_EVENTS'
  /**
   * Redis refuses the channels of hints. A waiting consumer finds a new message seconds late.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_REDIS_NO_HINTS'
  /**
   * The operators after a handler have ended while they held results of acked messages. Event: `results-cut`.
   *
   * Intended: give the sink `whenStopped: 'cut'`, or use `ignoreWarnings`.
   */
  | 'MILLRACE_RESULTS_CUT'
  /**
   * A message has lost its lease twice since its last new cursor, and may kill its process. So the worker runs it alone.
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
   * This process has opened a queue with another value of a shared setting, and has changed it for all. Event: `setting-changed`.
   *
   * Intended: change the setting with `queue.configure()`.
   */
  | 'MILLRACE_SETTING_CHANGED'
  /** The file of the SQLite database, or its log, was deleted or replaced while it was open. */
  | 'MILLRACE_SQLITE_FILE_LOST'
  /**
   * A long transaction of another connection keeps the log of SQLite in use, so the log grows.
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
   * Your code has got a message and does not settle it (event `stalled`). Or a message goes back without a counted attempt, so its
   * finished parts or stages run again, perhaps for ever. Or a message has outlasted RabbitMQ's `consumer_timeout`. Or `drain` has left
   * a retry behind in a source with `until: 'idle'`. You can ignore the first meaning apart from the others.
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
   * The retry of a run has kept a step that began after the failure. Or it has resumed a job whose output such steps may have deleted.
   *
   * Intended: set `afterRetry: 'keep'`.
   */
  | 'MILLRACE_STEP_KEPT'
  /**
   * The function of a run has ended before some of its steps could begin. Mostly an `await` is missing.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_STEP_SKIPPED'
  /**
   * A handler has held its message for `maxLeaseMs` without progress, so its lease ends. Event: `stuck`. Or the `cleanUp` of a
   * split has outlasted `timeoutMs` and `graceMs`.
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
  /** A source is read in `TestScheduler.run()` of RxJS, where it emits nothing. */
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
   * The store cannot be reached, and the consumer waits for it. Event: `reconnecting`. Or calls wait for the store of a shared `rateLimit`.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_UNREACHABLE'
  /**
   * A wait of a run has got a value that came too late for an earlier wait.
   *
   * Intended: set `whenLate: 'keep'`.
   */
  | 'MILLRACE_VALUE_LATE'
  /**
   * A run has not used a value that was sent to it.
   *
   * Intended: `ignoreWarnings`.
   */
  | 'MILLRACE_VALUE_UNUSED'

/** Sends a warning of Millrace's own. A driver of another author may use any code. */
export type Warn = (code: WarningCode, message: string) => void
