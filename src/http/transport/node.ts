/**
 * The `Transport` for `node:http`, used by `serve()` and `dashboard().listener`. It writes directly to Node's
 * `ServerResponse`, because only that reports when the socket has accepted the bytes.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { getRequestListener } from '@hono/node-server'
import { RESPONSE_ALREADY_SENT } from '@hono/node-server/utils/response'
import { SMALL_BYTES } from '../budget.ts'
import type { Head, HeaderValues, Transport } from './transport.ts'

export type Listener = (request: IncomingMessage, response: ServerResponse) => Promise<void>

/** A request with the properties that Express, Connect and their body parsers add. */
type Incoming = IncomingMessage & { readonly originalUrl?: string; readonly rawBody?: unknown; readonly body?: unknown }

/**
 * Tells Hono's adapter that the response is already sent. It is a plain object, because a Hono application replaces the
 * global `Response`, and the adapter would write an instance of that class regardless of its headers.
 */
const ALREADY_SENT = { headers: RESPONSE_ALREADY_SENT.headers } as Response

/**
 * The requests whose clients are waiting for `100 Continue`. For all other requests, Node has already sent it where
 * needed.
 */
export const awaitingContinue = new WeakSet<IncomingMessage>()

const signals = new WeakMap<Socket, AbortSignal>()

/**
 * Creates a request listener for Node's server. Hono's adapter validates the URL and the host, and drains any body that
 * `answer` has not read.
 */
export function listenerOf(answer: (request: Request, transport: NodeTransport) => Promise<void>): Listener {
  return getRequestListener(
    async (request, { incoming, outgoing }) => {
      await answer(request, new NodeTransport(incoming as Incoming, outgoing as ServerResponse))
      return ALREADY_SENT
    },
    { overrideGlobalObjects: false },
  )
}

/**
 * Returns a signal that aborts when the socket closes. Requests on one connection share it, because a client may
 * pipeline many requests.
 */
function signalOf(socket: Socket): AbortSignal {
  // The client may already have disconnected while an earlier middleware was running.
  if (socket.destroyed || socket.readableEnded) return AbortSignal.abort()
  const known = signals.get(socket)
  if (known) return known
  const connection = new AbortController()
  for (const event of ['end', 'error', 'close']) socket.prependListener(event, () => connection.abort())
  signals.set(socket, connection.signal)
  return connection.signal
}

export class NodeTransport implements Transport {
  readonly request: Incoming
  readonly response: ServerResponse
  readonly mayCompress = true
  readonly method: string
  readonly url: string
  readonly headers: Head['headers']
  readonly signal: AbortSignal

  constructor(request: Incoming, response: ServerResponse) {
    this.request = request
    this.response = response
    this.method = request.method ?? 'GET'
    this.url = request.url ?? '/'
    this.headers = request.headers as Head['headers']
    this.signal = signalOf(request.socket)
  }

  get takenBody(): Transport['takenBody'] {
    const { readableDidRead, readableEnded, rawBody, body } = this.request
    return readableDidRead || readableEnded ? { value: rawBody ?? body } : undefined
  }

  get hasBegun(): boolean {
    return this.response.headersSent
  }

  get isFull(): boolean {
    return this.response.writableLength > 0
  }

  read(onChunk: (chunk: Uint8Array) => void, onEnd: () => void): () => void {
    const { request, response } = this
    if (awaitingContinue.has(request)) response.writeContinue()
    request.on('data', onChunk).on('end', onEnd)
    return () => request.off('data', onChunk)
  }

  setHeader(name: string, value: string | number): void {
    this.response.setHeader(name, value)
  }

  begin(status: number, headers?: HeaderValues): void {
    this.response.writeHead(status, headers)
  }

  flush(): void {
    this.response.flushHeaders()
  }

  send(bytes: Buffer): void {
    this.response.write(bytes)
  }

  /**
   * Resolves to `true` once the operating system has accepted all bytes. Small writes have no timeout, because they do
   * not count towards `maxBufferedBytes`.
   */
  write(bytes: Buffer, stallMs: number): Promise<boolean> {
    const { socket } = this.request
    const { timeout = 0 } = socket
    const isLarge = bytes.length > SMALL_BYTES
    // Node closes the connection if no byte moves for `stallMs`.
    if (isLarge) socket.setTimeout(stallMs)
    return new Promise((resolve) => {
      this.response.write(bytes, (error) => {
        if (isLarge) socket.setTimeout(timeout)
        // Check the socket too, because Node may report no error for a write that a disconnect has interrupted.
        resolve(!error && !socket.destroyed)
      })
    })
  }

  end(bytes?: Buffer): void {
    this.response.end(bytes)
  }

  cut(): void {
    this.request.socket.destroy()
  }
}
