/** A proxy in front of a server, which counts requests, bytes and connections. */
import type { Tap } from '../../test/support/servers/proxied-connection.ts'
import { RespFramer } from '../../test/support/servers/resp.ts'
import { startTcpProxy, type TcpProxy } from '../../test/support/servers/tcp-proxy.ts'

/** Makes the observer of one connection, which calls `onRequest` for each request that it recognises. */
type Parser = (onRequest: () => void) => Partial<Record<keyof Tap, (chunk: Buffer) => unknown>>

/** PostgreSQL ends the reply to each request with this frame. */
const READY_FOR_QUERY = 'Z\0\0\0\x05'
/** A client of HTTP/2 sends a preface, and then frames. The head of a frame begins with its length and its type. */
const HTTP2 = { prefaceBytes: 24, headBytes: 9, lengthBytes: 3, headersType: 1 }

export const PARSERS = {
  redis(onRequest) {
    const framer = new RespFramer()
    return { requests: (chunk) => framer.push(chunk).forEach(onRequest) }
  },
  postgres: (onRequest) => ({
    replies: (chunk) => chunk.toString('latin1').split(READY_FOR_QUERY).slice(1).forEach(onRequest),
  }),
  /** Each call of gRPC begins with one frame of headers. The messages of an open stream do not count. */
  etcd(onRequest) {
    let rest = Buffer.alloc(0)
    let nextHead = HTTP2.prefaceBytes
    return {
      requests(chunk) {
        const bytes = Buffer.concat([rest, chunk])
        while (nextHead + HTTP2.headBytes <= bytes.length) {
          if (bytes[nextHead + HTTP2.lengthBytes] === HTTP2.headersType) onRequest()
          nextHead += HTTP2.headBytes + bytes.readUIntBE(nextHead, HTTP2.lengthBytes)
        }
        rest = bytes.subarray(nextHead)
        nextHead = Math.max(0, nextHead - bytes.length)
      },
    }
  },
} satisfies Record<string, Parser>

export interface CountingProxy extends TcpProxy {
  readonly totals: Readonly<Record<'requests' | 'trafficBytes' | 'newConnections', number>>
}

export async function startCounting(targetPort: number, parser?: Parser): Promise<CountingProxy> {
  const totals = { requests: 0, trafficBytes: 0, newConnections: 0 }
  const proxy = await startTcpProxy(targetPort, () => {
    totals.newConnections += 1
    const observer = parser?.(() => {
      totals.requests += 1
    })
    const see = (direction: keyof Tap, chunk: Buffer): void => {
      totals.trafficBytes += chunk.length
      observer?.[direction]?.(chunk)
    }
    return {
      requests: (chunk) => see('requests', chunk),
      replies(chunk) {
        see('replies', chunk)
        return { passed: [chunk], cut: false }
      },
    }
  })
  return Object.assign(proxy, { totals })
}
