/**
 * The HTTP action `stream`: delivers the messages of a queue as server-sent events.
 *
 * It claims one message at a time, and only after the socket has accepted the previous one. So a slow client causes
 * backpressure instead of filling a buffer.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Claim } from '../contract/driver/driver.ts'
import { BackendUnavailableError, ClosedError } from '../contract/errors/errors.ts'
import type { SourceEvent } from '../contract/monitoring/events.ts'
import { consumerOptions } from '../engine/claim/context.ts'
import { Consumer } from '../engine/source/consumer.ts'
import { type Delivered, deliverNext } from './claims.ts'
import { describeSafely } from './errors.ts'
import { type Context, formatEvent, type HttpCall } from './http-call.ts'
import { encodeToken, showDelivery } from './wire.ts'

/**
 * The first delay before a stream checks whether a delivered message is still claimed. It starts short because most
 * work is short, and then doubles.
 */
const FIRST_POLL_MS = 100
const MAX_POLL_MS = 5_000
/**
 * How long a new stream delays its status line while its queue opens, so that a quick refusal by the store can still
 * set an error status.
 */
const OPENING_MS = 500

/**
 * Opens the queue, and retries while the store is unavailable. The event stream starts in the meantime, because an
 * `EventSource` gives up at status 503.
 */
export async function openForStream<R>(httpCall: HttpCall, open: () => Promise<R>): Promise<R> {
  const { transport, signal } = httpCall
  const patience = setTimeout(() => {
    if (signal.aborted) return
    httpCall.beginEvents()
    passOn({ type: 'reconnecting', error: 'the backend has not answered yet' }, httpCall)
  }, OPENING_MS).unref()
  try {
    for (;;) {
      const opened = await open().catch((error) => {
        if (!(error instanceof BackendUnavailableError)) throw error
      })
      signal.throwIfAborted()
      if (opened && transport.hasBegun) passOn({ type: 'reconnected' }, httpCall)
      if (opened) return opened
      await sleep(OPENING_MS, undefined, { signal })
    }
  } finally {
    clearTimeout(patience)
  }
}

/**
 * Streams messages until the client disconnects, or the server or the queue closes. It then releases unsent claims, and
 * rejects with the reason.
 */
export async function stream(context: Context, { credit = 1, autoAck = false }): Promise<never> {
  const { open, httpCall } = context
  open.assertOpen()
  httpCall.beginEvents()
  const events = { isObserved: false, emit: (event: SourceEvent) => passOn(event, httpCall) }
  const options = { ...consumerOptions(open, { signal: httpCall.signal }), leavesProcess: true }
  const consumer = new Consumer(open, options, events)
  if (open.hints.outage) consumer.onHint({ kind: 'down', error: open.hints.outage })
  const unsettled = new Credit(context, credit)
  void consumer.closed.then(() => unsettled.stop())
  const claimNext = async () => {
    const claim = await nextClaim(consumer)
    return claim && { claims: [claim], bytes: formatEvent('message', showDelivery(open, claim)) }
  }
  try {
    for (;;) {
      const [claim] = await deliverNext(context, claimNext, Number.POSITIVE_INFINITY)
      if (!claim) throw new ClosedError('the stream')
      if (autoAck) await open.settlements.settle({ kind: 'ack', id: claim.id, token: claim.token })
      else if (consumer.isOpen) await unsettled.add(claim)
    }
  } finally {
    await consumer.return()
  }
}

async function nextClaim(consumer: Consumer<unknown>): Promise<Claim | undefined> {
  for (let next = await consumer.next(); !next.done; next = await consumer.next())
    if (next.value.held.tryDeliver()) return next.value.held.handOver()
}

/**
 * Forwards connection and `gap` events to the client. Returns `false` for events that this process should still warn
 * about itself.
 */
function passOn(event: SourceEvent, { transport }: HttpCall): boolean {
  const send = (data: object) => transport.send(formatEvent(event.type, data))
  if (event.type === 'reconnecting') send({ message: describeSafely(event.error, transport) })
  if (event.type === 'reconnected') send({})
  if (event.type === 'gap') send({ missed: event.missed ?? null })
  return event.type === 'gap'
}

/**
 * Limits how many messages a stream's client holds at once, without having acked, failed or released them, to the
 * `credit` argument. It also polls the store, because the client may send its ack to another server, which sends no
 * notification.
 */
class Credit {
  readonly context: Context
  readonly limit: number
  readonly #watches = new Set<AbortController>()
  #room = Promise.withResolvers<void>()

  constructor(context: Context, limit: number) {
    this.context = context
    this.limit = limit
  }

  /** Tracks a delivered message. Resolves when the client has credit for another message. */
  async add(claim: Delivered): Promise<void> {
    this.#room = Promise.withResolvers<void>()
    void this.#watch(claim.id, encodeToken(claim), claim.claimedAt)
    if (this.#watches.size >= this.limit) await this.#room.promise
  }

  stop(): void {
    for (const watch of this.#watches) watch.abort()
  }

  async #watch(id: string, token: string, claimedAt: number): Promise<void> {
    const { open, httpCall } = this.context
    const { settled } = httpCall.shared
    const watch = new AbortController()
    const { signal } = watch
    const end = () => watch.abort()
    this.#watches.add(watch)
    settled.on(token, end)
    signal.addEventListener('abort', () => {
      settled.off(token, end)
      this.#watches.delete(watch)
      this.#room.resolve()
    })
    for (let ms = FIRST_POLL_MS; !signal.aborted; ms = Math.min(2 * ms, MAX_POLL_MS)) {
      try {
        await sleep(ms, undefined, { signal })
        const now = await open.request((driver) => driver.explain(id))
        if (now.state !== 'claimed' || now.claimedAt > claimedAt) end()
      } catch {
        // Either the watch was aborted, or the store is down, which the consumer reports.
      }
    }
  }
}
