/**
 * One request and its response.
 *
 * All text becomes a buffer before it waits for the client. So a slow client holds no part of the heap.
 */
import type { EventEmitter } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { isAbortError } from 'abort-controller-x'
import { stringify } from '../contract/codecs/codec.ts'
import { ClosedError } from '../contract/errors/errors.ts'
import { onAbort } from '../engine/async/signals.ts'
import type { Warnings } from '../engine/observe/warnings.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import type { Queue } from '../queue.ts'
import { type Budget, SMALL_BYTES } from './budget.ts'
import { busyError, reportError } from './errors.ts'
import type { HttpLimits } from './options.ts'
import type { HeaderValues, Transport } from './transport/transport.ts'

const RETRY_AFTER_SECONDS = 1
const ROOM_POLL_MS = 50
const HEARTBEAT = Buffer.from(':\n\n')

/** The objects that all requests to one server share. */
export interface Shared {
  readonly options: Required<HttpLimits>
  /** No payload, header, cursor, progress or result may leave. */
  readonly hidePayloads: boolean
  readonly incoming: Budget
  readonly outgoing: Budget
  /** Emits the encoded token of each claim that this server has settled. */
  readonly settled: EventEmitter
}

/** The objects that an action works with. */
export interface Context {
  /** Only `push` can get a topic in its place. */
  readonly queue: Queue
  readonly open: OpenQueue<unknown>
  readonly httpCall: HttpCall
}

export function formatJson(body: object): Buffer {
  return Buffer.from(`${stringify(body)}\n`)
}

export function formatEvent(type: string, data: object): Buffer {
  return Buffer.from(`event: ${type}\ndata: ${stringify(data)}\n\n`)
}

export class HttpCall {
  readonly transport: Transport
  /** Aborts when the client goes away, or the server closes. */
  readonly signal: AbortSignal
  readonly shared: Shared
  /** The warnings of the request's queue, once the server knows it. */
  warnings: Warnings | undefined
  /** The request is for an event stream. The path decides, because a request may fail before the server finds its route. */
  isForEvents: boolean
  readonly #finished = Promise.withResolvers<void>()
  /** Runs while the response is an event stream. */
  #heartbeat: NodeJS.Timeout | undefined

  constructor(transport: Transport, signal: AbortSignal, shared: Shared) {
    this.transport = transport
    this.signal = signal
    this.shared = shared
    this.isForEvents = /^[^?]*\/(stream|run-events)\/?(\?|$)/.test(transport.url)
    // With `no-transform`, a proxy does not collect events in order to compress them.
    transport.setHeader('cache-control', 'no-store, no-transform')
  }

  /** Fulfils when the request has its answer. */
  get finished(): Promise<void> {
    return this.#finished.promise
  }

  /** Answers with the body that `work` gives, or with its error. Then frees all that the request holds. */
  async run(work: (httpCall: HttpCall) => Promise<object | undefined>): Promise<void> {
    try {
      this.signal.throwIfAborted()
      const body = await work(this)
      await this.#end(body && (this.transport.hasBegun ? (body as Buffer) : this.beginJson(200, body)))
    } catch (error) {
      this.#fail(error)
    } finally {
      clearInterval(this.#heartbeat)
      this.shared.incoming.free(this)
      this.free()
      this.#finished.resolve()
    }
  }

  /** Writes the head of a response, and returns its body. */
  begin(status: number, bytes: Buffer, headers: HeaderValues): Buffer {
    if (!this.tryHold(bytes.length)) throw busyError(this.shared.outgoing.maxBytes)
    this.transport.begin(status, { ...headers, 'content-length': bytes.length })
    return bytes
  }

  beginJson(status: number, body: object | Buffer): Buffer {
    return this.begin(status, body instanceof Buffer ? body : formatJson(body), { 'content-type': 'application/json' })
  }

  /** Sends the results of a batch. They need no room, because a client takes status 429 to mean that nothing has changed. */
  confirm(body: object): undefined {
    const bytes = formatJson(body)
    this.transport.begin(200, { 'content-type': 'application/json', 'content-length': bytes.length })
    this.transport.end(bytes)
  }

  /** Writes the head of an event stream, unless it has begun. */
  beginEvents(): void {
    const { transport } = this
    if (transport.hasBegun) return
    // Without the second header, nginx holds events back.
    transport.begin(200, { 'content-type': 'text/event-stream', 'x-accel-buffering': 'no' })
    transport.flush()
    const beat = () => transport.isFull || transport.send(HEARTBEAT)
    this.#heartbeat = setInterval(beat, this.shared.options.heartbeatMs)
  }

  /** Reserves room for `bytes` of the response, in place of the earlier ones. */
  tryHold(bytes: number): boolean {
    return this.shared.outgoing.tryHold(this, bytes)
  }

  /** Waits until `tryHold` succeeds. Rejects at the instant `endsAt` of `performance.now()`, and when the signal aborts. */
  async hold(bytes: number, endsAt: number): Promise<void> {
    while (!this.tryHold(bytes)) {
      if (performance.now() >= endsAt) throw busyError(this.shared.outgoing.maxBytes)
      await sleep(ROOM_POLL_MS, undefined, { signal: this.signal })
    }
  }

  free(): void {
    this.shared.outgoing.free(this)
  }

  /** Fulfils with true when the bytes have left for the client. After false, the response is cut. */
  async write(bytes: Buffer): Promise<boolean> {
    const written = Promise.withResolvers<boolean>()
    const forget = onAbort(this.signal, () => written.resolve(false))
    // Without a deadline, the client could keep its room for ever.
    if (!this.signal.aborted) void this.transport.write(bytes, this.shared.options.bodyTimeoutMs).then(written.resolve)
    const isWritten = await written.promise
    forget()
    if (!isWritten) this.transport.cut()
    return isWritten
  }

  /** A small body goes out although the server closes, because it may confirm a change. */
  async #end(body: Buffer | undefined): Promise<void> {
    const isLarge = body !== undefined && body.length > SMALL_BYTES
    if (isLarge) await this.write(body)
    this.transport.end(isLarge ? undefined : body)
  }

  /** Ends the response with an error, in the form that the client can still read. */
  #fail(error: unknown): void {
    const { transport } = this
    const cause = this.signal.aborted && isAbortError(error) ? new ClosedError('the server') : error
    const { status, body } = reportError(cause, transport, this.warnings)
    const isPassing = status === 429 || status === 503
    if (this.#heartbeat) transport.end(formatEvent('end', body))
    // A listing has begun. The client must not take its first part for the whole.
    else if (transport.hasBegun) transport.cut()
    else if (isPassing && this.isEventSource) {
      // An `EventSource` connects again after the end of a stream, but never after another status than 200.
      this.beginEvents()
      transport.end(Buffer.from(`retry: ${RETRY_AFTER_SECONDS * 1_000}\n${formatEvent('reconnecting', body)}`))
    } else {
      if (isPassing) transport.setHeader('retry-after', RETRY_AFTER_SECONDS)
      transport.end(this.beginJson(status, body))
    }
  }

  /** An `EventSource` hides the status of a response from its page. */
  get isEventSource(): boolean {
    return this.isForEvents && Boolean(this.transport.headers['accept']?.includes('text/event-stream'))
  }
}
