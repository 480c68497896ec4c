/**
 * `HttpCall` manages one HTTP request: it writes JSON, event streams and errors through a `Transport`, and accounts for
 * the bytes in `maxBufferedBytes`. `gateway.ts` creates one for each request.
 *
 * Response text is converted to a `Buffer` before it waits for the client, so a slow client holds no JavaScript heap.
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
  /** If `true`, no response may contain a payload, header, cursor, progress or result. */
  readonly hidePayloads: boolean
  readonly incoming: Budget
  readonly outgoing: Budget
  /** Emits the encoded token of each claim that this server has settled. */
  readonly settled: EventEmitter
}

/** The objects that an action works with. */
export interface Context {
  /** The request's queue. For `push` only, this may really be a `Topic`. */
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
  /** Aborts when the client disconnects, or the server closes. */
  readonly signal: AbortSignal
  readonly shared: Shared
  /** Where to report unexpected errors: the warnings of the request's queue, once that is known. */
  warnings: Warnings | undefined
  /**
   * `true` if the request asks for an event stream. It is derived from the path, because a request may fail before its
   * route is found.
   */
  isForEvents: boolean
  readonly #finished = Promise.withResolvers<void>()
  /** The keep-alive timer. It is set once the response has started as an event stream. */
  #heartbeat: NodeJS.Timeout | undefined

  constructor(transport: Transport, signal: AbortSignal, shared: Shared) {
    this.transport = transport
    this.signal = signal
    this.shared = shared
    this.isForEvents = /^[^?]*\/(stream|run-events)\/?(\?|$)/.test(transport.url)
    // `no-transform` keeps proxies from buffering events in order to compress them.
    transport.setHeader('cache-control', 'no-store, no-transform')
  }

  /** Resolves when the response is complete. */
  get finished(): Promise<void> {
    return this.#finished.promise
  }

  /**
   * Responds with the body that `work` resolves to, or with its error. Then frees the request's timers and buffer
   * reservations.
   */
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

  /**
   * Reserves buffer capacity for `bytes`, writes the status and the headers, and returns `bytes`. Throws a `BUSY` error
   * if there is no capacity.
   */
  begin(status: number, bytes: Buffer, headers: HeaderValues): Buffer {
    if (!this.tryHold(bytes.length)) throw busyError(this.shared.outgoing.maxBytes)
    this.transport.begin(status, { ...headers, 'content-length': bytes.length })
    return bytes
  }

  beginJson(status: number, body: object | Buffer): Buffer {
    return this.begin(status, body instanceof Buffer ? body : formatJson(body), { 'content-type': 'application/json' })
  }

  /**
   * Sends the results of a batch that has already taken effect. It bypasses `maxBufferedBytes`, because status 429
   * would tell the client that nothing has changed.
   */
  confirm(body: object): undefined {
    const bytes = formatJson(body)
    this.transport.begin(200, { 'content-type': 'application/json', 'content-length': bytes.length })
    this.transport.end(bytes)
  }

  /** Starts the response as a server-sent event stream, unless the response has already started. */
  beginEvents(): void {
    const { transport } = this
    if (transport.hasBegun) return
    // `x-accel-buffering: no` keeps nginx from buffering the events.
    transport.begin(200, { 'content-type': 'text/event-stream', 'x-accel-buffering': 'no' })
    transport.flush()
    const beat = () => transport.isFull || transport.send(HEARTBEAT)
    this.#heartbeat = setInterval(beat, this.shared.options.heartbeatMs)
  }

  /** Tries to reserve `bytes` of `maxBufferedBytes` for the response, replacing this request's earlier reservation. */
  tryHold(bytes: number): boolean {
    return this.shared.outgoing.tryHold(this, bytes)
  }

  /** Waits until `tryHold` succeeds. Rejects at `endsAt`, a `performance.now()` time, or when the signal aborts. */
  async hold(bytes: number, endsAt: number): Promise<void> {
    while (!this.tryHold(bytes)) {
      if (performance.now() >= endsAt) throw busyError(this.shared.outgoing.maxBytes)
      await sleep(ROOM_POLL_MS, undefined, { signal: this.signal })
    }
  }

  free(): void {
    this.shared.outgoing.free(this)
  }

  /**
   * Writes part of the response. Resolves to `true` once the bytes are sent. If that fails, it aborts the response, and
   * resolves to `false`.
   */
  async write(bytes: Buffer): Promise<boolean> {
    const written = Promise.withResolvers<boolean>()
    const forget = onAbort(this.signal, () => written.resolve(false))
    // The write has a timeout, because a client that stops reading would otherwise keep its buffer reservation forever.
    if (!this.signal.aborted) void this.transport.write(bytes, this.shared.options.bodyTimeoutMs).then(written.resolve)
    const isWritten = await written.promise
    forget()
    if (!isWritten) this.transport.cut()
    return isWritten
  }

  /** Ends the response. A small body is sent even while the server closes, because it may confirm a change. */
  async #end(body: Buffer | undefined): Promise<void> {
    const isLarge = body !== undefined && body.length > SMALL_BYTES
    if (isLarge) await this.write(body)
    this.transport.end(isLarge ? undefined : body)
  }

  /**
   * Ends the response with an error, in whatever form is still possible: an error status, a final event, or an aborted
   * connection.
   */
  #fail(error: unknown): void {
    const { transport } = this
    const cause = this.signal.aborted && isAbortError(error) ? new ClosedError('the server') : error
    const { status, body } = reportError(cause, transport, this.warnings)
    const isPassing = status === 429 || status === 503
    if (this.#heartbeat) transport.end(formatEvent('end', body))
    // Part of a listing has been sent. Abort the connection, so that the client does not mistake it for the whole.
    else if (transport.hasBegun) transport.cut()
    else if (isPassing && this.isEventSource) {
      // Report a temporary error as an event with status 200, because an `EventSource` never reconnects after any other
      // status.
      this.beginEvents()
      transport.end(Buffer.from(`retry: ${RETRY_AFTER_SECONDS * 1_000}\n${formatEvent('reconnecting', body)}`))
    } else {
      if (isPassing) transport.setHeader('retry-after', RETRY_AFTER_SECONDS)
      transport.end(this.beginJson(status, body))
    }
  }

  /** Whether the client seems to be an `EventSource`, which cannot see the status of a response. */
  get isEventSource(): boolean {
    return this.isForEvents && Boolean(this.transport.headers['accept']?.includes('text/event-stream'))
  }
}
