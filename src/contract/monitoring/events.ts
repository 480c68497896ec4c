/**
 * The public types with which the engine tells user code what has happened: the events of `source.events`, the argument
 * of `onFailure`, warnings, and the summaries to which `runWorker`, `source.stop()` and similar functions resolve.
 */
import type { WarningCode } from './warning-codes.ts'

/** What happened to the messages that a consumer held when it was shut down. */
export interface Released {
  /** How many messages went back to the queue. */
  readonly released: number
  /** How many messages were settled after the shutdown began. */
  readonly settledDuringGrace: number
  /**
   * The number of messages whose ack, release or other settlement the backend did not confirm in time. If such a
   * request has not taken effect, its message is redelivered when the lease expires.
   */
  readonly abandoned: number
}

/** Counts the messages that a pipeline has processed, by how they were settled. */
export interface Summary extends Released {
  readonly acked: number
  readonly requeued: number
  readonly deadLettered: number
  /** How many messages this consumer could not settle, because it had lost their leases. */
  readonly lost: number
}

/**
 * The result of a function that runs a pipeline, such as `runWorker` or `drain`: counts of the processed messages, and
 * whether the pipeline was shut down.
 */
export interface SinkSummary extends Summary {
  /**
   * `true` if an `AbortSignal`, a process signal such as SIGTERM, or `source.stop()` has shut down the pipeline or one
   * of its sources, and `false` if the pipeline completed by itself. The property is always set. It is not enumerable,
   * so a test can compare a summary with a plain object of counts.
   */
  readonly stopped?: boolean
}

/**
 * How a delivery was settled. `'lost'` means that the worker has lost its claim, for example because the lease expired.
 * The message itself is not lost.
 */
export type SettledAs = 'acked' | 'requeued' | 'dead-lettered' | 'released' | 'cancelled' | 'lost'

/** The argument of `onFailure`: a failed attempt, and what happens to its message next. */
export interface Failure {
  /** The name of the workflow step, if a `run.do` callback has failed. `id` is then the id of the run. */
  readonly step?: string
  /**
   * The step of the pipeline that has failed: its `name` option, or else the name of its operator, such as
   * `'mergeMap'`.
   */
  readonly stage?: string
  /**
   * If an operator such as `flatMapPayload` has split the message into items, and one item has failed: the zero-based
   * index of that item. For example, the eighth row of a file is `[7]`. Nested splits add one index each.
   */
  readonly part?: readonly number[]
  /**
   * Present if one item of a split message has failed, and the `setAside` option has moved that item to another queue:
   * the name of that queue. The other items of the message continue, and `next` is `'none'`.
   */
  readonly setAsideTo?: string
  /**
   * Present if a whole batch has failed, and this message may not be the cause: the size of that batch. The message
   * runs again without using an attempt. If it turns out to be at fault, `onFailure` is called again without this
   * field.
   */
  readonly batchSize?: number
  readonly queue: string
  readonly id: string
  /** The key of the message, if it has one. */
  readonly key?: string
  /**
   * The payload of the message, as its source delivered it. It is not enumerable, so logging or spreading the failure
   * omits it.
   *
   * | what has failed | `payload` |
   * |---|---|
   * | a step downstream of `mapPayload` | the original payload, not the result of `mapPayload` |
   * | one item of a message that `flatMapPayload` has split | the payload of the whole message. `part` has the item's index |
   * | a batch | the payload of the one message that `id` names |
   * | a workflow run, a schedule, or a message that a broker delivers after its last attempt | `undefined` |
   *
   * A payload that cannot be decoded is not reported as a failure. It becomes a dead letter, with a warning and a
   * `decode-failed` event.
   */
  readonly payload?: unknown
  /** The attempt that failed, from 1. */
  readonly attempt: number
  readonly error: unknown
  /**
   * What the worker is about to do with the message. The store has not confirmed it yet. For example, if the
   * dead-letter queue rejects the message, the message is retried instead, so one message can report `'dead-letter'`
   * several times.
   *
   * `'none'` means that neither a retry nor a dead letter follows: the message is already settled, is a request, or has
   * no attempt left in an ephemeral queue. The last failure of a workflow step is `'none'` too, because that failure
   * goes to the step's run.
   */
  readonly next: 'retry' | 'dead-letter' | 'none'
  /**
   * The minimum number of milliseconds until the next attempt. The message may wait longer behind a backlog, or during
   * an outage, in which Millrace lets only occasional messages of its key through to test the service.
   */
  readonly delayMs: number
  /**
   * Present if the failure is treated as an outage (see `outlastOutages`), and so uses no attempt.
   *
   * `since` is when the message or its key began to fail, in epoch milliseconds. That time is stored, so it survives a
   * restart of the worker. It is not stored for the message of a broker, or for a message that has not returned to the
   * queue since the outage began.
   */
  readonly outage?: { readonly since: number }
}

/**
 * A `Failure` with a typed `payload`. `queue.work` and `queue.runWorker` infer the type. If you pass a pipeline to
 * `runWorker`, the type cannot be inferred, so annotate the parameter of `onFailure`.
 *
 * @example
 * ```ts
 * await runWorker(flow, { onFailure: ({ payload, error }: FailureOf<Order>) => console.error(payload.sku, error) })
 * ```
 */
export interface FailureOf<T> extends Failure {
  /** See {@link Failure.payload}. */
  readonly payload: T
}

/** An event of `source.events`. */
export type SourceEvent =
  /** An attempt has failed. The event has the fields that `onFailure` gets. */
  | ({ readonly type: 'failed' } & Failure)
  /**
   * This process opened the queue with a different value for a shared setting, which changed the setting for all
   * processes.
   */
  | { readonly type: 'setting-changed'; readonly field: string; readonly from: unknown; readonly to: unknown }
  /**
   * An ephemeral queue or a topic's group has lost `missed` messages. Messages are lost if the queue is full, if they
   * expire, or if they fail permanently in a queue that keeps no dead letters. `missed` is `undefined` if the whole
   * queue was deleted, so that the number is unknown.
   */
  | { readonly type: 'gap'; readonly missed: number | undefined }
  /** The consumer has claimed `count` messages from the store. */
  | { readonly type: 'claimed'; readonly count: number }
  /** The message was passed to your code. */
  | { readonly type: 'delivered'; readonly id: string; readonly attempt: number }
  /** A delivery was settled, for example by an ack. */
  | { readonly type: 'settled'; readonly id: string; readonly as: SettledAs }
  /** Millrace has returned a message to the queue, for example because its consumer was shut down. */
  | { readonly type: 'released'; readonly id: string }
  /** The backend says that this consumer does not hold the message any more. */
  | { readonly type: 'lease-lost'; readonly id: string }
  /** The lease expired before the backend confirmed a renewal. */
  | { readonly type: 'lease-expired'; readonly id: string }
  /** Lease renewals had been failing, but one succeeded before the lease expired. */
  | { readonly type: 'lease-restored'; readonly id: string }
  /**
   * On etcd, all claims of a `Queue` object share one lease, whose state has changed. `'expired'`: the lease has
   * expired, which ends all those claims. `'restored'`: there is a new lease for the next claims. `'failed'`: etcd does
   * not grant a new lease now.
   */
  | { readonly type: 'lease'; readonly state: 'expired' | 'restored' | 'failed' }
  /** The payload does not decode, or does not fit the schema. The message becomes a dead letter. */
  | { readonly type: 'decode-failed'; readonly id: string; readonly error: unknown }
  /**
   * A codec or a schema is temporarily unavailable. The consumer tries again after `delayMs`, without counting an
   * attempt.
   */
  | { readonly type: 'codec-unavailable'; readonly id: string; readonly error: unknown; readonly delayMs: number }
  /**
   * The number of unsettled deliveries has reached the source's `credit` option, so the source delivers no more
   * messages until a delivery is settled.
   */
  | { readonly type: 'credit-limited'; readonly credit: number }
  /**
   * The code that reads the source limits it to `limit` deliveries at a time. `why` names the cause:
   *
   * - `'unsettled'`: your code holds that many unsettled deliveries, and waits for more.
   * - `'no-handle'`: a handler inside an RxJS operator acks manually, instead of using `handle`.
   * - `'switched'`: `switchMap` has aborted a handler.
   * - `'cancelled'`: another RxJS operator, such as `timeout`, has aborted a handler.
   */
  | {
      readonly type: 'held-back'
      readonly why: 'unsettled' | 'no-handle' | 'switched' | 'cancelled'
      readonly limit: number
    }
  /**
   * The pipeline has two handlers in a row. The first one acks the message, before the second has processed its result.
   */
  | { readonly type: 'acks-early'; readonly why: 'second-handler' }
  /**
   * The operators downstream of a handler were ended before they had processed all results of messages that are already
   * acked. `why` names the cause:
   *
   * - `'grace'`: the grace period of a shutdown was over, or the function that runs the pipeline unsubscribed from
   *   those operators.
   * - `'source-signal'`: a source's `AbortSignal` aborted, which sent those operators an error.
   * - `'unsubscribed'`: the consumer unsubscribed, or left its loop.
   *
   * `wasAtWork` is true if a function was still running on a result. Otherwise, results may have been waiting in a
   * buffer or for a timer.
   */
  | {
      readonly type: 'results-cut'
      readonly why: 'grace' | 'source-signal' | 'unsubscribed'
      readonly wasAtWork: boolean
    }
  /** A setting has turned the `prefetch` of this worker off. */
  | { readonly type: 'prefetch-off'; readonly why: PrefetchObstacle }
  /**
   * A message is still unsettled, and may have been forgotten. This is emitted if the consumer has settled no message
   * for a whole lease period, or if a loop has moved on to the next message without settling this message.
   */
  | { readonly type: 'stalled'; readonly oldestUnsettledId: string }
  /**
   * A handler has reported no progress for `maxLeaseMs`, so its lease is no longer renewed. If you have not set
   * `maxLeaseMs`, this event comes after an hour, and the renewals continue.
   */
  | { readonly type: 'stuck'; readonly id: string }
  /**
   * Millrace has stopped waiting for a handler, and gives its concurrency slot to the next message. The handler did not
   * return within `graceMs` after its timeout, its `maxLeaseMs` or the loss of its lease. After `queue.cancel`, the
   * default wait is five minutes.
   */
  | { readonly type: 'given-up'; readonly id: string }
  /**
   * The message's lease has expired twice, so the message may be crashing the processes that handle it. To protect
   * other messages, the consumer processes no other message while this message runs.
   */
  | { readonly type: 'runs-alone'; readonly id: string }
  /** A `circuitBreaker` has opened after this failure: nothing is claimed for `halfOpenAfterMs`. */
  | { readonly type: 'circuit-opened'; readonly error: unknown; readonly halfOpenAfterMs: number }
  /** A message succeeded while the `circuitBreaker` was half-open, so claiming continues as normal. */
  | { readonly type: 'circuit-closed' }
  /** A handler has reported progress. */
  | { readonly type: 'progress'; readonly id: string; readonly value: unknown }
  /**
   * A warning that has no event type of its own. Despite the name, it can come from a pipeline or a workflow, as well
   * as from a backend. A warning about the whole store goes only to the backend's oldest open queue.
   */
  | { readonly type: 'backend-warning'; readonly code: string; readonly message: string }
  /** The store cannot be reached. The consumer waits for as long as that takes. */
  | { readonly type: 'reconnecting'; readonly error: unknown }
  /** The store can be reached again. */
  | { readonly type: 'reconnected' }
  /**
   * Something other than a handler has failed, such as an ack that the store rejected. If a `cleanUp` function has
   * failed, `cleanUpOf` is the id of its message.
   */
  | { readonly type: 'error'; readonly error: unknown; readonly cleanUpOf?: string }

/**
 * An event that Millrace itself emits, as opposed to a third-party driver. Its `code`, if any, must be a known
 * `WarningCode`.
 */
export type OwnEvent = SourceEvent & { readonly code?: WarningCode }

/**
 * A warning: a problem that no call reports by rejecting. Its `message` says what to do. If the behaviour is intended,
 * {@link ignoreWarnings} silences the warning.
 *
 * A recurring problem is usually reported at most once a minute for each `Queue` object. `MILLRACE_STEP_IN_DOUBT` is
 * reported every time. Queues with the same backend and the same `onWarning` share one warning about an outage of their
 * store.
 */
export interface MillraceWarning extends Error {
  /** The page "Warnings" of the reference explains each code. A third-party driver, or a later release, may have other codes. */
  readonly code: WarningCode | (string & {})
  /**
   * The code together with its specific cause, such as `'MILLRACE_ERROR:no-keys'`, which you can pass to
   * {@link ignoreWarnings}. If the warning has no specific cause, this is just the code.
   */
  readonly kind?: string
  /** The top frames of an error that looks like a bug, such as a `TypeError`. Node prints them below the message. */
  readonly detail?: string
  readonly queue: string
  readonly event: SourceEvent
}

export const NOTHING_RELEASED: Released = { released: 0, settledDuringGrace: 0, abandoned: 0 }

/** The name of a setting that is incompatible with the `prefetch` option, so that the worker ignores `prefetch`. */
export type PrefetchObstacle = 'autoAck' | 'rate' | 'maxClaimed' | 'maxDeliveries' | 'reserve'
