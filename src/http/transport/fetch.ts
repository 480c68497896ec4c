/**
 * Answers a `Request` with a `Response`. Its body buffers nothing, so a chunk has left when the application's server reads it.
 * A `Response` gives no later sign, although the server may still hold the chunk in its own buffer.
 */
import type { UnderlyingDefaultSource } from 'node:stream/web'
import type { Head, HeaderValues, Transport } from './transport.ts'

/** The server takes a chunk whole, however slow its client is. So a large body goes out in parts of this size. */
const CHUNK_BYTES = 65_536

interface Chunk {
  readonly bytes: Buffer
  readonly onRead?: () => void
}

export class FetchTransport implements Transport {
  /** A server may take the body of a `Response` for decoded, as after `fetch()`. Next.js drops the header and sends the bytes. */
  readonly mayCompress = false
  readonly method: string
  readonly url: string
  readonly headers: Head['headers']
  readonly #request: Request
  readonly #gone = new AbortController()
  readonly #response = Promise.withResolvers<Response>()
  readonly #responseHeaders = new Headers()
  readonly #chunks: Chunk[] = []
  #status: number | undefined
  #body: ReadableStreamDefaultController<Uint8Array> | undefined
  /** The reader of the body waits for a chunk. */
  #isWanted = false
  #isOver = false
  #stall: NodeJS.Timeout | undefined

  constructor(request: Request) {
    const { pathname, search, host } = new URL(request.url)
    this.method = request.method
    this.url = pathname + search
    this.headers = { host, ...Object.fromEntries(request.headers) }
    // Kept, because the signal of a collected `Request` no longer follows the one that it was made with.
    this.#request = request
    if (request.signal.aborted) this.#gone.abort()
    else request.signal.addEventListener('abort', this.#leave)
  }

  /** Fulfils as soon as the status goes out. */
  get response(): Promise<Response> {
    return this.#response.promise
  }

  get signal(): AbortSignal {
    return this.#gone.signal
  }

  get takenBody(): Transport['takenBody'] {
    return this.#request.bodyUsed ? { value: undefined } : undefined
  }

  get hasBegun(): boolean {
    return this.#status !== undefined
  }

  get isFull(): boolean {
    return this.#chunks.length > 0
  }

  read(onChunk: (chunk: Uint8Array) => void, onEnd: (error?: unknown) => void): () => void {
    const reader = this.#request.body?.getReader()
    const readAll = async () => {
      for (let next = await reader?.read(); next && !next.done; next = await reader?.read()) onChunk(next.value)
    }
    readAll().then(onEnd, onEnd)
    // A cancel would close the connection, and the client would not learn why we refuse its body.
    return () => reader?.releaseLock()
  }

  setHeader(name: string, value: string | number): void {
    this.#responseHeaders.set(name, String(value))
  }

  begin(status: number, headers: HeaderValues = {}): void {
    for (const [name, value] of Object.entries(headers)) this.setHeader(name, value)
    this.#status = status
  }

  flush(): void {
    if (this.#body || this.#isOver) return
    if (this.method === 'HEAD') return this.end()
    const source: UnderlyingDefaultSource<Uint8Array> = {
      start: (controller) => {
        this.#body = controller
      },
      pull: () => {
        this.#isWanted = true
        this.#passOn()
      },
      cancel: () => {
        this.#finish()
        this.#leave()
      },
    }
    this.#respond(new ReadableStream(source, { highWaterMark: 0 }))
  }

  send(bytes: Buffer): void {
    this.#add([{ bytes }])
  }

  /** Small bytes have a deadline too. An application may drop a `Response` unread, and no socket would report that. */
  write(bytes: Buffer, stallMs: number): Promise<boolean> {
    return new Promise((resolve) => {
      const chunks: Chunk[] = []
      for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
        const isLast = at + CHUNK_BYTES >= bytes.length
        const onRead = () => (isLast ? end(true) : this.#stall?.refresh())
        chunks.push({ bytes: bytes.subarray(at, at + CHUNK_BYTES), onRead })
      }
      const end = (isWritten: boolean) => {
        clearTimeout(this.#stall)
        resolve(isWritten)
      }
      this.#stall = setTimeout(end, stallMs, false)
      if (!this.#add(chunks)) end(false)
    })
  }

  end(bytes?: Buffer): void {
    if (this.#isOver) return
    if (this.#body) {
      for (const chunk of this.#chunks) this.#body.enqueue(chunk.bytes)
      if (bytes) this.#body.enqueue(bytes)
      this.#body.close()
    } else this.#respond(this.method === 'HEAD' ? undefined : bytes)
    this.#finish()
  }

  cut(): void {
    this.flush()
    if (!this.#isOver) this.#body?.error(new Error('Millrace aborted this response before it was complete'))
    this.#finish()
    this.#leave()
  }

  readonly #leave = (): void => this.#gone.abort()

  #respond(body: Buffer | ReadableStream<Uint8Array> | undefined): void {
    const init = { status: this.#status ?? 200, headers: this.#responseHeaders }
    this.#response.resolve(new Response(body, init))
  }

  /** Returns false if the response is over. */
  #add(chunks: readonly Chunk[]): boolean {
    this.flush()
    if (this.#isOver) return false
    this.#chunks.push(...chunks)
    this.#passOn()
    return true
  }

  #passOn(): void {
    const chunk = this.#isWanted && !this.signal.aborted && this.#chunks.shift()
    if (!chunk) return
    // First, because `enqueue` may call `pull` at once.
    this.#isWanted = false
    this.#body?.enqueue(chunk.bytes)
    chunk.onRead?.()
  }

  #finish(): void {
    this.#isOver = true
    this.#chunks.length = 0
    clearTimeout(this.#stall)
    this.#request.signal.removeEventListener('abort', this.#leave)
  }
}
