/**
 * Writes to Node's own response, because only that says when the socket has the bytes.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { getRequestListener } from '@hono/node-server'
import { RESPONSE_ALREADY_SENT } from '@hono/node-server/utils/response'
import { SMALL_BYTES } from '../budget.ts'
import type { Head, HeaderValues, Transport } from './transport.ts'

export type Listener = (request: IncomingMessage, response: ServerResponse) => Promise<void>

/** Express, Connect and their body parsers add these. */
type Incoming = IncomingMessage & { readonly originalUrl?: string; readonly rawBody?: unknown; readonly body?: unknown }

/** An application of Hono replaces the global `Response`. The adapter would write one of that class, whatever its headers say. */
const ALREADY_SENT = { headers: RESPONSE_ALREADY_SENT.headers } as Response

/** The requests whose clients wait for `100 Continue`. Node has sent it to all others. */
export const awaitingContinue = new WeakSet<IncomingMessage>()

const signals = new WeakMap<Socket, AbortSignal>()

/** Makes a listener for Node's server. Hono's adapter checks the URL and the host, and drains a body that `answer` has left. */
export function listenerOf(answer: (request: Request, transport: NodeTransport) => Promise<void>): Listener {
  return getRequestListener(
    async (request, { incoming, outgoing }) => {
      await answer(request, new NodeTransport(incoming as Incoming, outgoing as ServerResponse))
      return ALREADY_SENT
    },
    { overrideGlobalObjects: false },
  )
}

/** One signal for each connection, because a client may send many requests without waiting for the answers. */
function signalOf(socket: Socket): AbortSignal {
  // A middleware before us may have taken its time.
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

  /** The bytes have left when the operating system has them all. Small ones need no room, so they may wait for ever. */
  write(bytes: Buffer, stallMs: number): Promise<boolean> {
    const { socket } = this.request
    const { timeout = 0 } = socket
    const isLarge = bytes.length > SMALL_BYTES
    // Node cuts the connection when no byte has moved for so long.
    if (isLarge) socket.setTimeout(stallMs)
    return new Promise((resolve) => {
      this.response.write(bytes, (error) => {
        if (isLarge) socket.setTimeout(timeout)
        // Node may report no error for a write that the end of the socket has cut short.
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
