/** Proxies that record the requests and the connections of their clients, for each protocol. */
import { RespExchange } from './resp-exchange.ts'
import { startTcpProxy } from './tcp-proxy.ts'

export interface Meter {
  readonly port: number
  /** The text of each request so far. It contains the name of the request's queue. */
  readonly requests: string[]
  /** How many connections the clients have made so far. */
  connections: number
  stop(): Promise<void>
}

/** Returns a function that reads the bytes of one client, and calls `onRequest` for each request. */
export type Parser = (onRequest: (text: string) => void) => (chunk: Buffer) => void

export async function startMeter(serverPort: number, parser: Parser): Promise<Meter> {
  const { port, stop } = await startTcpProxy(serverPort, () => {
    meter.connections += 1
    const requests = parser((text) => meter.requests.push(text))
    return { requests, replies: (chunk) => ({ passed: [chunk], cut: false }) }
  })
  const meter: Meter = { port, stop, requests: [], connections: 0 }
  return meter
}

export const parseRedis: Parser = (onRequest) => {
  const exchange = new RespExchange((command) => onRequest(command.join(' ')))
  return (chunk) => exchange.requests(chunk)
}

/** A request ends with the message Query or Sync. Each message but the first has a letter before its length. */
export const parsePostgres: Parser = (onRequest) => {
  let request = ''
  const sizeOf = (head: Buffer, isFirst: boolean) => (isFirst ? head.readInt32BE(0) : 1 + head.readInt32BE(1))
  return framed(sizeOf, (message) => {
    request += message
    if (!/^[QS]/.test(message)) return
    onRequest(request)
    request = ''
  })
}

/** A call, a new watch and the renewal of a lease each send one DATA frame of HTTP/2 with a body. */
export const parseEtcd: Parser = (onRequest) => {
  const [PREFACE_SIZE, HEAD_SIZE, DATA] = [24, 9, '\0']
  const sizeOf = (head: Buffer, isFirst: boolean) => (isFirst ? PREFACE_SIZE : HEAD_SIZE + head.readUIntBE(0, 3))
  return framed(sizeOf, (frame) => frame[3] === DATA && frame.length > HEAD_SIZE && onRequest(frame))
}

/** Cuts a stream of bytes into frames. The first five bytes of a frame tell its size. */
function framed(sizeOf: (head: Buffer, isFirst: boolean) => number, onFrame: (text: string) => void) {
  let unread = Buffer.alloc(0)
  let isFirst = true
  return (chunk: Buffer) => {
    unread = Buffer.concat([unread, chunk])
    while (unread.length >= 5 && unread.length >= sizeOf(unread, isFirst)) {
      const size = sizeOf(unread, isFirst)
      onFrame(unread.toString('latin1', 0, size))
      unread = unread.subarray(size)
      isFirst = false
    }
  }
}
