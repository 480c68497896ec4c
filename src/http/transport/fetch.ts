/**
 * The `Transport` for the Fetch API, used by `dashboard().fetch`, `runEvents` and `messageEvents`. The response body is
 * an unbuffered stream, and a chunk counts as sent when the application's server reads it. That server may still buffer
 * the chunk, but a `Response` offers no later confirmation.
 */
import type { UnderlyingDefaultSource } from 'node:stream/web'
import type { Head, HeaderValues, Transport } from './transport.ts'

/**
 * Large bodies are split into chunks of this size, because the server reads a whole chunk at once, however slow its
 * client is.
 */
const CHUNK_BYTES = 65_536

interface Chunk {
  readonly bytes: Buffer
  readonly onRead?: () => void
}

export class FetchTransport implements Transport {
  /**
   * Never compress, because a server may assume that a `Response` body is already decoded. Next.js drops
   * `Content-Encoding` but sends the compressed bytes.
   */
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
  /** `true` while the reader of the body is waiting for a chunk. */
  #isWanted = false
  #isOver = false
  #stall: NodeJS.Timeout | undefined

  constructor(request: Request) {
    const { pathname, search, host } = new URL(request.url)
    this.method = request.method
    this.url = pathname + search
    this.headers = { host, ...Object.fromEntries(request.headers) }
    // Keep a reference, because once a `Request` is garbage-collected, its signal stops following the signal that it
    // was created with.
    this.#request = request
    if (request.signal.aborted) this.#gone.abort()
    else request.signal.addEventListener('abort', this.#leave)
  }

  /** Resolves to the `Response` as soon as its status and headers are ready to be sent. */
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
    // Release the reader instead of cancelling it. Cancelling would close the connection before the client learns why
    // its body was refused.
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

  /**
   * Resolves to `true` once the server has read the bytes. Even small writes time out, because an application may drop
   * a `Response` unread without any notification.
   */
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

  /** Queues chunks for the reader. Returns `false` if the response has already ended. */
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
    // Reset the flag first, because `enqueue` may call `pull` synchronously.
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
