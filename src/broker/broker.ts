/** The contract of an adapter. `brokerConformance` of `millrace/testing` holds an adapter to it. */

/** One delivery of a message. */
export interface BrokerMessage<Receipt = unknown> {
  /** The same in each delivery, and different for each message. A forward to a queue recognises a repeat by the id. */
  readonly id: string
  /** Any value by which the adapter settles this delivery. */
  readonly receipt: Receipt
  readonly bytes: Uint8Array
  /** From 1. Default 1. */
  readonly deliveryCount?: number | undefined
  /** Epoch milliseconds, and the same in each delivery. Without it, `delivery.enqueuedAt` is `NaN`. */
  readonly enqueuedAt?: number | undefined
  readonly key?: string | undefined
  readonly headers?: Readonly<Record<string, string>> | undefined
}

export interface ReceiveTerms {
  /** How long the broker must hide the messages from other consumers. */
  readonly leaseMs: number
  /** How long the call may wait for a first message. An adapter that never waits gets a call every 200 ms. */
  readonly waitMs: number
  /** Aborts at a stop. Never pass it to a request: the broker may still grant messages, which would stay claimed. */
  readonly signal: AbortSignal
}

/**
 * One queue of a broker. Each function may be async. A function that takes a receipt answers `false` if the claim has ended.
 *
 * Throw a `BackendError` to end the source, for a refused login, say. An error that is not one of Millrace counts as an outage,
 * and the source repeats the call.
 */
export interface Broker<Receipt = unknown> {
  /** Claims `max` messages at most. */
  receive(
    max: number,
    terms: ReceiveTerms,
  ): readonly BrokerMessage<Receipt>[] | PromiseLike<readonly BrokerMessage<Receipt>[]>
  /** Deletes the message. */
  ack(receipt: Receipt): unknown
  /** Ends the claim. The broker delivers the message again after `delayMs`. */
  release(receipt: Receipt, delayMs: number): unknown
  /** Lets the lease end in `leaseMs` from now. */
  extend(receipt: Receipt, leaseMs: number): unknown
  /** Sets the message aside for good. Default: the source warns, and the message comes back after one lease. */
  deadLetter?(receipt: Receipt, reason: string): unknown
  /** The last consumer has stopped. Frees what `receive` has opened. A later `receive` must work again. */
  close?(): unknown
  /** `extend` cannot grant more than the `leaseMs` of the source. Default false. */
  readonly hasFixedLease?: boolean
}
