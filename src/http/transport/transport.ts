/**
 * `Transport` is the minimal server interface that `HttpCall` uses to read a request and write a response. `node.ts`
 * implements it for `node:http`, and `fetch.ts` for the Fetch API.
 */

/** The head of a request: its path with the query, and its headers with lower-case names. */
export interface Head {
  readonly url: string
  readonly headers: Readonly<Record<string, string | undefined>>
}

export type HeaderValues = Readonly<Record<string, string | number>>

export interface Transport extends Head {
  readonly method: string
  /** Aborts when the client disconnects. */
  readonly signal: AbortSignal
  /** Present if the application has already read the request body. `value` is what its body parser produced. */
  readonly takenBody: { readonly value: unknown } | undefined
  /** `true` if a compressed body reaches the client with its `Content-Encoding` header intact. */
  readonly mayCompress: boolean
  /** `true` once the response status has been set. */
  readonly hasBegun: boolean
  /** `true` while earlier bytes of the response are still waiting to be sent. */
  readonly isFull: boolean
  /** Calls `onChunk` for each chunk of the request body. Returns a function that stops reading. */
  read(onChunk: (chunk: Uint8Array) => void, onEnd: (error?: unknown) => void): () => void
  setHeader(name: string, value: string | number): void
  /** Sets the status and headers. They are sent with the first bytes of the body, or by `flush`. */
  begin(status: number, headers?: HeaderValues): void
  flush(): void
  /** Writes a few bytes without waiting for confirmation, such as a heartbeat. */
  send(bytes: Buffer): void
  /**
   * Resolves to `true` once the bytes are sent. Resolves to `false` if the write fails, or if no byte has moved for
   * `stallMs`. On `node:http`, that timeout applies only to writes of more than `SMALL_BYTES`.
   */
  write(bytes: Buffer, stallMs: number): Promise<boolean>
  end(bytes?: Buffer): void
  /** Aborts the response, so that the client can tell that it is incomplete. */
  cut(): void
}
