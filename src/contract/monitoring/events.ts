/**
 * The events of a source, for logs and metrics, and the counts that a stop and a run resolve to.
 */
import type { WarningCode } from './warning-codes.ts'

/** Counts the messages that a consumer held at its stop, by how they ended. */
export interface Released {
  /** How many messages went back to the queue. */
  readonly released: number
  /** How many messages were settled after the stop. */
  readonly settledDuringGrace: number
  /** How many messages the backend did not confirm in time. They come back when their leases end, unless they were settled. */
  readonly abandoned: number
}

/** How the messages of a run ended. */
export interface Summary extends Released {
  readonly acked: number
  readonly requeued: number
  readonly deadLettered: number
  /** How many messages were lost to another consumer, because their leases had ended. */
  readonly lost: number
}

/** The result of a sink. */
export interface SinkSummary extends Summary {
  /**
   * True if a signal or `source.stop()` has stopped the flow or one of its sources. False if the flow has come to its
   * end. Each sink sets this property. It is not enumerable, so a summary still equals an object of its counts.
   */
  readonly stopped?: boolean
}

/**
 * How a delivery ended. `'lost'` means that the worker has lost its claim, for example because the lease ended. The message itself
 * is not lost.
 */
export type SettledAs = 'acked' | 'requeued' | 'dead-lettered' | 'released' | 'cancelled' | 'lost'

/** An attempt that failed, and what happens to the message. */
export interface Failure {
  /** The name of the step, if a closure of a workflow has failed. `id` is then that of the run. */
  readonly step?: string
  /** The `name` of the stage or the handler that has failed. Without a `name`, it is the name of the operator. */
  readonly stage?: string
  /** Which part of the message has failed: its index in each split, from 0. The eighth row of a file is `[7]`. */
  readonly part?: readonly number[]
  /** The name of the queue in which `setAside` has stored that part. The message continues, and `next` is `'none'`. */
  readonly setAsideTo?: string
  /**
   * The size of the batch, if a whole batch has failed and this message may not be the cause. The message runs again, and no attempt is
   * counted. A message that turns out to be at fault gets another failure, without this field.
   */
  readonly batchSize?: number
  readonly queue: string
  readonly id: string
  /** The key of the message, if it has one. */
  readonly key?: string
  /**
   * The payload of the message, as its source has delivered it. It is not enumerable, so a log or a spread of the failure leaves it out.
   *
   * | what has failed | `payload` |
   * |---|---|
   * | a step downstream of `mapPayload` | the payload of the message, and not the result of that stage |
   * | a part | the payload of the whole message. `part` has the index |
   * | a batch | the payload of the one message that `id` names |
   * | a run, a schedule, or a message that a broker delivers beyond its last attempt | `undefined` |
   *
   * A message that does not decode causes no failure. It becomes a dead letter, with a warning and the event `decode-failed`.
   */
  readonly payload?: unknown
  /** The attempt that failed, from 1. */
  readonly attempt: number
  readonly error: unknown
  /**
   * What the worker will do with the message. The store has not confirmed that yet. For example, if the queue for dead letters refuses the
   * message, the message is retried. So one message can report `'dead-letter'` several times.
   *
   * `'none'`: no attempt and no dead letter follows. The message is settled already, it is a request, or its queue is
   * ephemeral and it has no attempt left.
   */
  readonly next: 'retry' | 'dead-letter' | 'none'
  /**
   * The least number of milliseconds until the next attempt. A requeued message then waits behind the backlog. In an outage, the
   * message may also have to wait for a probe of its key.
   */
  readonly delayMs: number
  /**
   * Present if `outlastOutages` treats the failure as an outage, so that it costs no attempt. `since` is when the message or its key
   * began to fail, in epoch milliseconds. A deploy resets it only on a broker, or if the message has waited in a lane so far.
   */
  readonly outage?: { readonly since: number }
}

/**
 * A failure whose payload has a type. `queue.work` and `queue.runWorker` infer that type. The sink of a pipeline knows only the type
 * of the results, so declare the parameter there.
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
  /** This process opened the queue with another value of a shared setting, and so changed it for all processes. */
  | { readonly type: 'setting-changed'; readonly field: string; readonly from: unknown; readonly to: unknown }
  /**
   * An ephemeral queue or a group has lost `missed` messages: it was full, they have expired, or it keeps no dead letters.
   * `undefined`: the whole queue was gone, so their number is not known.
   */
  | { readonly type: 'gap'; readonly missed: number | undefined }
  /** The backend granted this many messages. */
  | { readonly type: 'claimed'; readonly count: number }
  /** Your code has got the message. */
  | { readonly type: 'delivered'; readonly id: string; readonly attempt: number }
  /** A delivery has ended, for example by an ack. */
  | { readonly type: 'settled'; readonly id: string; readonly as: SettledAs }
  /** The engine released a message, because its consumer was stopped, say. */
  | { readonly type: 'released'; readonly id: string }
  /** The backend says that this consumer does not hold the message any more. */
  | { readonly type: 'lease-lost'; readonly id: string }
  /** The backend did not confirm a renewal before the lease ended. */
  | { readonly type: 'lease-expired'; readonly id: string }
  /** Renewals had failed, but one was confirmed before the lease ended. */
  | { readonly type: 'lease-restored'; readonly id: string }
  /**
   * On etcd, one lease keeps all claims of a queue object alive. `expired`: it has ended, and the claims with it.
   * `restored`: the next claims have a new one. `failed`: etcd grants no new one now.
   */
  | { readonly type: 'lease'; readonly state: 'expired' | 'restored' | 'failed' }
  /** The payload does not decode, or does not fit the schema. The message becomes a dead letter. */
  | { readonly type: 'decode-failed'; readonly id: string; readonly error: unknown }
  /** A codec or a schema cannot work now. The consumer tries again after `delayMs`, and counts no attempt. */
  | { readonly type: 'codec-unavailable'; readonly id: string; readonly error: unknown; readonly delayMs: number }
  /** As many deliveries are unsettled as `credit` allows, so the source delivers no more for now. */
  | { readonly type: 'credit-limited'; readonly credit: number }
  /**
   * The way in which the source is read holds it to `limit` deliveries at a time. `'unsettled'`: user code holds that many and wants
   * more. `'no-handle'`: a handler in an RxJS operator acks by hand. `'switched'`: `switchMap` has aborted a handler.
   * `'cancelled'`: another RxJS operator has, such as `timeout`.
   */
  | {
      readonly type: 'held-back'
      readonly why: 'unsettled' | 'no-handle' | 'switched' | 'cancelled'
      readonly limit: number
    }
  /** A message is acked before all work on it is done, because a handler gets the results of another. */
  | { readonly type: 'acks-early'; readonly why: 'second-handler' }
  /**
   * The operators behind a handler have ended before they were done with the results of acked messages. `'grace'`: the grace of a
   * stop was over, or a sink has cut them. `'source-signal'`: the signal of a source has sent them its error.
   * `'unsubscribed'`: the flow was left.
   * `wasAtWork`: a function was running on a result. Otherwise results may have waited in a buffer or for a timer.
   */
  | {
      readonly type: 'results-cut'
      readonly why: 'grace' | 'source-signal' | 'unsubscribed'
      readonly wasAtWork: boolean
    }
  /** A setting has turned the `prefetch` of this worker off. */
  | { readonly type: 'prefetch-off'; readonly why: PrefetchObstacle }
  /** A message was delivered, and the consumer has settled no message for a whole lease. Or a loop has skipped the message. */
  | { readonly type: 'stalled'; readonly oldestUnsettledId: string }
  /** The handler has shown no progress for the `maxLeaseMs` that you have set, which ends its lease. Without one, for an hour. */
  | { readonly type: 'stuck'; readonly id: string }
  /** The handler has not ended within `graceMs` after its timeout, its `maxLeaseMs` or the loss of its message. After `queue.cancel`, it has five minutes by default. Its lane takes the next call. */
  | { readonly type: 'given-up'; readonly id: string }
  /** The message has lost its lease twice, and may kill its process. The consumer holds nothing else while it runs. */
  | { readonly type: 'runs-alone'; readonly id: string }
  /** A `circuitBreaker` has opened after this failure: nothing is claimed for `halfOpenAfterMs`. */
  | { readonly type: 'circuit-opened'; readonly error: unknown; readonly halfOpenAfterMs: number }
  /** A message was done while the circuit was half open, so messages are claimed as before. */
  | { readonly type: 'circuit-closed' }
  /** A handler has reported progress. */
  | { readonly type: 'progress'; readonly id: string; readonly value: unknown }
  /**
   * A warning that has no event type of its own. A pipeline, a workflow or a backend may send it.
   * Only the oldest open queue gets a warning about the whole store.
   */
  | { readonly type: 'backend-warning'; readonly code: string; readonly message: string }
  /** The store cannot be reached. The consumer waits for as long as that takes. */
  | { readonly type: 'reconnecting'; readonly error: unknown }
  /** The store answers again. */
  | { readonly type: 'reconnected' }
  /** Another call has failed, such as an ack that the store has refused. For a `cleanUp`, `cleanUpOf` is the id of its message. */
  | { readonly type: 'error'; readonly error: unknown; readonly cleanUpOf?: string }

/** An event that Millrace itself makes. Its warning is in the table. */
export type OwnEvent = SourceEvent & { readonly code?: WarningCode }

/**
 * A problem that is not reported as the error of any call. A recurring problem is reported at most once a minute for each queue object.
 * Queue objects with the same backend and the same `onWarning` report an outage of their store together.
 *
 * The `message` says what to do. If the warning is intended, {@link ignoreWarnings} turns it off.
 */
export interface MillraceWarning extends Error {
  /** The page "Warnings" of the reference explains each code. A third-party driver, or a later release, may have other codes. */
  readonly code: WarningCode | (string & {})
  /** The code and the cause, such as `'MILLRACE_ERROR:no-keys'`, for {@link ignoreWarnings}. Only the code if the warning names no cause. */
  readonly kind?: string
  /** The top frames of an error that looks like a bug, such as a `TypeError`. Node prints them below the message. */
  readonly detail?: string
  readonly queue: string
  readonly event: SourceEvent
}

export const NOTHING_RELEASED: Released = { released: 0, settledDuringGrace: 0, abandoned: 0 }

/** A setting that turns `prefetch` off. */
export type PrefetchObstacle = 'autoAck' | 'rate' | 'maxClaimed' | 'maxDeliveries' | 'reserve'
