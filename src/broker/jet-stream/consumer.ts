/** A consumer of JetStream: its subjects, and what the server has last said about its settings and its backlog. */

import { InvalidOptionError } from '../../contract/errors/errors.ts'
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'
import { refusal } from '../answers.ts'
import { judged, NANOS_PER_MS, type NatsClient, request } from './client.ts'

/** A cluster that restarts or elects a leader can deny a consumer that it has. So a known consumer must be missing this long. */
const MISSING_MS = 10_000

export interface ConsumerInfo {
  readonly ackWaitMs: number
  /** With `backoff`, the lease of each delivery. The last one holds for all further deliveries. */
  readonly backoffMs: readonly number[]
  readonly maxDeliver: number | undefined
  readonly maxBatch: number
  readonly maxWaitMs: number
  /** How many messages have never been delivered. */
  readonly pending: number
  /** Why the server withholds those messages, if it does. */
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

  /** `undefined` before the first read. */
  get info(): ConsumerInfo | undefined {
    return this.#info
  }

  /** Rejects with an error of Millrace if the consumer is missing, or cannot keep the promise. */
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

  /** The user may remove a refused limit, and start again. */
  forgetLimit(): void {
    this.#info &&= { ...this.#info, maxDeliver: undefined }
  }

  /**
   * Rejects with an error of Millrace if the user may not pull. The client reports that only for a request, and a pull is none. So
   * this request is a malformed pull, which claims no message.
   */
  async checkPermission(): Promise<void> {
    await request(this.client, this.subjectOf('MSG.NEXT'), '{').catch((error) =>
      Promise.reject(judged(this.client, error)),
    )
  }

  /** The delay to name in a NAK. With `backoff`, the server adds the difference between this delivery's lease and `ack_wait`. */
  nakDelayMs(deliveryCount: number, delayMs: number): number {
    const { backoffMs = [], ackWaitMs = 0 } = this.#info ?? {}
    return delayMs + ackWaitMs - (backoffMs[deliveryCount - 1] ?? backoffMs.at(-1) ?? ackWaitMs)
  }

  #isMissingForGood(): boolean {
    this.#missingSince ??= clock.now()
    return this.#info === undefined || clock.now() >= this.#missingSince + MISSING_MS
  }
}

/** Throws if the server would deliver a message again while its lease still runs. */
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
  // With another policy, a message would be gone before its handler has ended.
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
