/**
 * The little that an `HttpCall` needs of a server: `node.ts` has it from Node's request and response, `fetch.ts` from a `Request`.
 */

/** The path with its query, and the headers by their names in lower case. */
export interface Head {
  readonly url: string
  readonly headers: Readonly<Record<string, string | undefined>>
}

export type HeaderValues = Readonly<Record<string, string | number>>

export interface Transport extends Head {
  readonly method: string
  /** Aborts when the client goes away. */
  readonly signal: AbortSignal
  /** Set if the application has read the body before us. `value` is all that its parser has left. */
  readonly takenBody: { readonly value: unknown } | undefined
  /** A compressed body reaches the client together with its `Content-Encoding`. */
  readonly mayCompress: boolean
  /** The status is set. */
  readonly hasBegun: boolean
  /** Bytes of the response wait for the client. */
  readonly isFull: boolean
  /** Passes each chunk of the body on, until the returned function is called. */
  read(onChunk: (chunk: Uint8Array) => void, onEnd: (error?: unknown) => void): () => void
  setHeader(name: string, value: string | number): void
  /** Sets the status. It goes out with the first bytes, or at `flush`. */
  begin(status: number, headers?: HeaderValues): void
  flush(): void
  /** Writes a few bytes whose loss does no harm. */
  send(bytes: Buffer): void
  /** Fulfils with true when the bytes have left for the client. Gives up when none has moved for `stallMs`. */
  write(bytes: Buffer, stallMs: number): Promise<boolean>
  end(bytes?: Buffer): void
  /** Ends the response so that the client sees that it is not whole. */
  cut(): void
}
