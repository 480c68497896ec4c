/**
 * The adapter for a pull consumer of NATS JetStream. The consumer's `ack_wait` is the lease.
 *
 * It speaks JetStream's wire API on the plain connection. The client's `fetch` would wait a second for a batch that is not full,
 * and the client's messages cannot repeat an ack after an outage.
 */
import { randomUUID } from 'node:crypto'
import { REAL_CLOCK } from '../contract/clock.js'
import { InvalidOptionError } from '../contract/errors.js'
import { checkOptions, has, name, oneOf, type Rule, type Rules } from '../contract/options.js'
import { deferred } from '../engine/async/deferred.js'
import { refusal } from './answers.js'
import { batched } from './batched.js'
import type { Broker, BrokerMessage } from './broker.js'

interface NatsMessage {
  readonly subject: string
  readonly reply?: string | undefined
  readonly data: Uint8Array
  readonly headers?:
    | { readonly code: number; readonly description: string; keys(): string[]; get(key: string): string }
    | undefined
}

/** The part of a `NatsConnection` of `@nats-io/transport-node` that the adapter uses. */
export interface NatsClient {
  publish(subject: string, data: string, options?: { reply: string }): void
  request(subject: string, data: string, options: { timeout: number }): Promise<NatsMessage>
  subscribe(
    subject: string,
    options: { callback: (error: Error | null, message: NatsMessage) => undefined },
  ): { unsubscribe(): void }
  isClosed(): boolean
}

export interface JetStreamOptions {
  readonly stream: string
  /** A durable pull consumer with explicit acks. Its `ack_wait` must be at least the `leaseMs` of the source. */
  readonly consumer: string
  /** `'terminate'` ends the deliveries of a dead letter, and a work queue then deletes the message. Default: the message comes back. */
  readonly deadLetters?: 'terminate'
  /** For a domain, or an imported account. Default `'$JS.API'`. */
  readonly apiPrefix?: string
  /** As the option of your connection. Default `'_INBOX'`. */
  readonly inboxPrefix?: string
}

const token: Rule = (value, field) => {
  if (typeof value !== 'string' || !/^[^\s.*>]+$/.test(value))
    throw new InvalidOptionError(field, value, 'a name without spaces, dots and wildcards')
}
const RULES = {
  stream: token,
  consumer: token,
  deadLetters: oneOf('terminate'),
  apiPrefix: name,
  inboxPrefix: name,
} satisfies Rules<JetStreamOptions>

const NANOS_PER_MS = 1_000_000
const TIMEOUT_MS = 2_000
/** A pull without an expiry would hang while the consumer is at its `max_ack_pending`. */
const MIN_WAIT_MS = 10
/** The statuses that end a pull without a fault: no messages, and expired. */
const PULL_ENDED = [404, 408]

/**
 * Reads a consumer of JetStream. The sequence number of a message is its `id`, and the header `nats-subject` has its subject.
 *
 * @example
 * ```ts
 * const orders = brokerSource('orders', jetStream(connection, { stream: 'ORDERS', consumer: 'shipping' }))
 * ```
 */
export function jetStream(client: NatsClient, options: JetStreamOptions): Broker<string> {
  has('a connection to NATS', 'publish', 'request', 'subscribe', 'isClosed')(client, 'jetStream.client')
  for (const field of ['stream', 'consumer'] as const) token(options?.[field], `jetStream.${field}`)
  const {
    stream,
    consumer,
    deadLetters,
    apiPrefix = '$JS.API',
    inboxPrefix = '_INBOX',
  } = checkOptions(options, 'jetStream', RULES)
  const subjectOf = (verb: string): string => `${apiPrefix}.CONSUMER.${verb}.${stream}.${consumer}`
  let limits: Limits | undefined

  function rethrow(error: Error): never {
    // The consumer may have been changed or deleted.
    limits = undefined
    throw client.isClosed() || /permissions violation/i.test(error.message) ? refusal('NATS', error) : error
  }

  // A consumer takes its acks in order, so the answer to the last one confirms all.
  const add = batched(1_000, async (acks: readonly [subject: string, kind: string][]) => {
    for (const ack of acks.slice(0, -1)) client.publish(...ack)
    await client.request(...(acks.at(-1) as [string, string]), { timeout: TIMEOUT_MS })
  })
  const send = (receipt: string, kind: string): Promise<unknown> => add([receipt, kind]).catch(rethrow)

  return {
    hasFixedLease: true,
    async receive(max, { leaseMs, waitMs }) {
      limits ??= await readLimits(client, subjectOf('INFO')).catch(rethrow)
      const { ackWaitMs, maxBatch, maxWaitMs } = limits
      if (leaseMs > ackWaitMs)
        rethrow(
          new InvalidOptionError('brokerSource.leaseMs', leaseMs, `at most the consumer's ack_wait of ${ackWaitMs} ms`),
        )
      const inbox = `${inboxPrefix}.${randomUUID()}`
      const expiresMs = Math.min(Math.max(waitMs, MIN_WAIT_MS), maxWaitMs)
      return (await pull(client, subjectOf('MSG.NEXT'), inbox, Math.min(max, maxBatch), expiresMs).catch(rethrow)).map(
        messageOf,
      )
    },
    ack: (receipt) => send(receipt, '+ACK'),
    release: (receipt, delayMs) => send(receipt, delayMs > 0 ? `-NAK {"delay":${delayMs * NANOS_PER_MS}}` : '-NAK'),
    extend: (receipt) => send(receipt, '+WPI'),
    // Without the reason, because older servers would ignore the whole ack.
    ...(deadLetters && { deadLetter: (receipt: string) => send(receipt, '+TERM') }),
  }
}

type Limits = Readonly<Record<'ackWaitMs' | 'maxBatch' | 'maxWaitMs', number>>

async function readLimits(client: NatsClient, subject: string): Promise<Limits> {
  const { data } = await client.request(subject, '', { timeout: TIMEOUT_MS })
  const { error, config } = JSON.parse(Buffer.from(data).toString())
  if (error)
    throw error.code < 500 ? refusal('NATS', `${error.description} (${subject})`) : new Error(error.description)
  // With another policy, a message would be gone before its handler has ended.
  if (config.ack_policy !== 'explicit' || config.deliver_subject)
    throw new InvalidOptionError(
      'jetStream.consumer',
      config.name ?? config.durable_name,
      `a pull consumer with explicit acks (its ack_policy is ${config.ack_policy})`,
    )
  return {
    ackWaitMs: Math.min(config.ack_wait, ...(config.backoff ?? [])) / NANOS_PER_MS,
    maxBatch: config.max_batch || Number.POSITIVE_INFINITY,
    maxWaitMs: config.max_expires / NANOS_PER_MS || Number.POSITIVE_INFINITY,
  }
}

/** With `no_wait` and an expiry, the server waits for the first message, but not for a full batch. */
async function pull(
  client: NatsClient,
  subject: string,
  inbox: string,
  batch: number,
  expiresMs: number,
): Promise<NatsMessage[]> {
  const messages: NatsMessage[] = []
  const { promise: ended, resolve: end } = deferred<Error | undefined>()
  const subscription = client.subscribe(inbox, {
    callback(error, message) {
      if (error || !message.reply) end(error ?? errorOfStatus(message))
      else if (messages.push(message) === batch) end(undefined)
    },
  })
  const timer = REAL_CLOCK.after(expiresMs + TIMEOUT_MS, () => end(new Error('NATS did not answer a pull')))
  try {
    client.publish(subject, JSON.stringify({ batch, no_wait: true, expires: expiresMs * NANOS_PER_MS }), {
      reply: inbox,
    })
    const error = await ended
    if (error && messages.length === 0) throw error
    return messages
  } finally {
    timer.stop()
    subscription.unsubscribe()
  }
}

function errorOfStatus({ headers }: NatsMessage): Error | undefined {
  if (PULL_ENDED.includes(headers?.code ?? 0)) return undefined
  const error = new Error(`a pull ended with ${headers?.code} ${headers?.description}`)
  return headers?.code === 400 ? refusal('NATS', error) : error
}

/** The reply subject is `$JS.ACK.[domain.account.]stream.consumer.deliveries.sequence.consumerSequence.nanos.pending`. */
function messageOf({ subject, reply = '', data, headers }: NatsMessage): BrokerMessage<string> {
  const parts = reply.split('.')
  const [deliveries, id = '', , nanos] = parts.slice(parts.length === 9 ? 4 : 6)
  return {
    id,
    receipt: reply,
    bytes: data,
    deliveryCount: Number(deliveries),
    enqueuedAt: Math.floor(Number(nanos) / NANOS_PER_MS),
    headers: {
      ...(headers && Object.fromEntries(headers.keys().map((key) => [key, headers.get(key)]))),
      'nats-subject': subject,
    },
  }
}
