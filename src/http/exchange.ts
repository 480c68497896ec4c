/**
 * One request and its response. It writes to Node's own response, because only that says when the socket has the bytes.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { LimitError } from '../contract/errors.js'
import { deferred } from '../engine/async/deferred.js'
import { onAbort } from '../engine/async/signals.js'
import { describeReason } from '../engine/reporting/describe.js'
import { Refusal } from './wire.js'

const UTF8 = new TextDecoder('utf-8', { fatal: true })

export class Exchange {
  constructor(
    readonly request: IncomingMessage,
    readonly response: ServerResponse,
    /** Aborts when the client goes away, or the server closes. */
    readonly signal: AbortSignal,
  ) {
    response.setHeader('cache-control', 'no-store')
  }

  /** Reads the body as JSON. Counts the bytes as they come, because a chunked body announces no length. */
  async readBody(maxBytes: number): Promise<unknown> {
    const announced = Number(this.request.headers['content-length'])
    if (announced > maxBytes) throw new LimitError('maxBodyBytes', maxBytes, announced)
    const chunks: Buffer[] = []
    let size = 0
    for await (const chunk of this.request.iterator({ destroyOnReturn: false })) {
      size += chunk.length
      if (size > maxBytes) throw new LimitError('maxBodyBytes', maxBytes, size)
      chunks.push(chunk)
    }
    try {
      return size === 0 ? {} : JSON.parse(UTF8.decode(Buffer.concat(chunks)))
    } catch (error) {
      throw new Refusal('INVALID_OPTION', `the body must be JSON in UTF-8: ${describeReason(error)}`)
    }
  }

  /** Writes the head of a JSON response, and returns the text of its body. */
  beginJson(status: number, body: object): string {
    const text = `${JSON.stringify(body)}\n`
    this.response.writeHead(status, { 'content-type': 'application/json', 'content-length': Buffer.byteLength(text) })
    return text
  }

  /** Fulfils with true when the operating system has all of the text. After false, the connection is cut. */
  async write(text: string): Promise<boolean> {
    const { socket } = this.request
    const written = deferred<boolean>()
    const forget = onAbort(this.signal, () => written.resolve(false))
    // Node may report no error for a write that the end of the socket has cut short.
    this.response.write(text, (error) => written.resolve(!error && !socket.destroyed))
    const isWritten = await written.promise
    forget()
    if (!isWritten) socket.destroy()
    return isWritten
  }
}
