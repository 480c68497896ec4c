/**
 * Reads and caches the server's information about a JetStream consumer, such as its `ack_wait`, its `max_deliver` and
 * its backlog. It also checks that these settings are safe for Millrace. `puller.ts` and `jet-stream.ts` use it.
 */

import { InvalidOptionError } from '../../contract/errors/errors.ts'
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'
import { refusal } from '../answers.ts'
import { judged, NANOS_PER_MS, type NatsClient, request } from './client.ts'

/**
 * How long a previously found consumer must be missing before that counts as permanent. A cluster that is restarting or
 * electing a leader can briefly report an existing consumer as not found.
 */
const MISSING_MS = 10_000

export interface ConsumerInfo {
  readonly ackWaitMs: number
  /**
   * The consumer's `backoff` setting, which JetStream uses as the lease of each successive delivery. The last entry
   * applies to all further deliveries.
   */
  readonly backoffMs: readonly number[]
  readonly maxDeliver: number | undefined
  readonly maxBatch: number
  readonly maxWaitMs: number
  /** How many messages have never been delivered. */
  readonly pending: number
  /** Why the server withholds the pending messages, such as a paused consumer. `undefined` if it does not. */
  readonly blockedBy: string | undefined
}

export class Consumer {
  readonly client: NatsClient
  readonly subjectOf: (verb: string) => string
  #info: ConsumerInfo | undefined
  #missingSince: number | undefined

  constructor(client: NatsClient, subjectOf: (verb: string) => string) {
    this.client = client
    this.subjectOf = subjectOf
  }

  /** The result of the last successful `read()`. `undefined` before the first. */
  get info(): ConsumerInfo | undefined {
    return this.#info
  }

  /**
   * Fetches the consumer's information from the server. Rejects with a Millrace error, which fails the source, if the
   * consumer is missing or is not a pull consumer with explicit acks. A consumer that was found earlier must be missing
   * for `MISSING_MS` first. Until then, the error counts as an outage.
   */
  async read(): Promise<ConsumerInfo> {
    const subject = this.subjectOf('INFO')
    const { data } = await request(this.client, subject, '').catch((error) =>
      Promise.reject(judged(this.client, error)),
    )
    const { error, ...answer } = JSON.parse(Buffer.from(data).toString())
    if (error) {
      const isFinal = error.code < 500 && this.#isMissingForGood()
      throw isFinal ? refusal('NATS', `${error.description} (${subject})`) : new Error(error.description)
    }
    this.#missingSince = undefined
    this.#info = infoOf(answer)
    return this.#info
  }

  /**
   * Forgets the cached `max_deliver`. After the source has refused that limit, the user may remove it and restart the
   * source.
   */
  forgetLimit(): void {
    this.#info &&= { ...this.#info, maxDeliver: undefined }
  }

  /**
   * Rejects with a Millrace error if the NATS user lacks the permission to pull. The client reports a permission error
   * only for `request()`, and real pulls use `publish()`. So this sends a deliberately malformed pull as a request,
   * which claims no message.
   */
  async checkPermission(): Promise<void> {
    await request(this.client, this.subjectOf('MSG.NEXT'), '{').catch((error) =>
      Promise.reject(judged(this.client, error)),
    )
  }

  /**
   * Returns the delay to send in a NAK, so that the real delay is `delayMs`. If the consumer has a `backoff`, the
   * server adds the difference between this delivery's lease and `ack_wait`, so that is subtracted here.
   */
  nakDelayMs(deliveryCount: number, delayMs: number): number {
    const { backoffMs = [], ackWaitMs = 0 } = this.#info ?? {}
    return delayMs + ackWaitMs - (backoffMs[deliveryCount - 1] ?? backoffMs.at(-1) ?? ackWaitMs)
  }

  #isMissingForGood(): boolean {
    this.#missingSince ??= clock.now()
    return this.#info === undefined || clock.now() >= this.#missingSince + MISSING_MS
  }
}

/**
 * Throws if `leaseMs` exceeds the consumer's `ack_wait` or shortest `backoff`. The server would then redeliver a
 * message while Millrace still holds its lease.
 */
export function checkLease({ ackWaitMs, backoffMs }: ConsumerInfo, leaseMs: number): void {
  const shortestMs = Math.min(ackWaitMs, ...backoffMs)
  if (leaseMs <= shortestMs) return
  const expected =
    backoffMs.length === 0
      ? `at most the consumer's ack_wait of ${shortestMs} ms`
      : `at most the consumer's shortest backoff of ${shortestMs} ms`
  const advice =
    backoffMs.length === 0
      ? 'Raise ack_wait, or lower leaseMs'
      : "If a consumer has a backoff, JetStream uses it as the lease instead of ack_wait. Remove the consumer's backoff, and delay retries with retryLater()"
  const message = `brokerSource.leaseMs must be ${expected}, not ${leaseMs}. ${advice}`
  throw new InvalidOptionError('brokerSource.leaseMs', leaseMs, expected, message)
}

interface InfoAnswer {
  readonly name: string
  readonly num_pending: number
  readonly num_ack_pending: number
  readonly paused?: boolean
  readonly config: {
    readonly ack_policy: string
    readonly ack_wait: number
    readonly deliver_subject?: string
    readonly backoff?: readonly number[]
    readonly max_deliver?: number
    readonly max_ack_pending?: number
    readonly max_batch?: number
    readonly max_expires?: number
  }
}

function infoOf(answer: InfoAnswer): ConsumerInfo {
  const { ack_policy, ack_wait, deliver_subject, backoff, max_deliver = 0, max_batch, max_expires = 0 } = answer.config
  // Require a pull consumer with explicit acks. With another ack policy, a message could be removed before its handler
  // has finished.
  if (ack_policy !== 'explicit' || deliver_subject) {
    const cause = deliver_subject ? 'it has a deliver_subject' : `its ack_policy is ${ack_policy}`
    throw new InvalidOptionError('jetStream.consumer', answer.name, `a pull consumer with explicit acks (${cause})`)
  }
  return {
    ackWaitMs: ack_wait / NANOS_PER_MS,
    backoffMs: (backoff ?? []).map((nanos) => nanos / NANOS_PER_MS),
    maxDeliver: max_deliver > 0 ? max_deliver : undefined,
    maxBatch: max_batch || Number.POSITIVE_INFINITY,
    maxWaitMs: max_expires / NANOS_PER_MS || Number.POSITIVE_INFINITY,
    pending: answer.num_pending,
    blockedBy: answer.num_pending > 0 ? blockOf(answer) : undefined,
  }
}

function blockOf({ paused, num_ack_pending, config: { max_ack_pending = 0 } }: InfoAnswer): string | undefined {
  if (paused) return 'the consumer is paused'
  if (max_ack_pending <= 0 || num_ack_pending < max_ack_pending) return undefined
  return `the consumer is at its max_ack_pending of ${max_ack_pending}, which also counts the messages that wait for a retry`
}
