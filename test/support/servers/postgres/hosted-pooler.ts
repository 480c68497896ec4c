/** Stands in for the poolers of Supabase and Neon, which report each failure of their own as `FATAL XX000`. It pools nothing. */
import { startTcpProxy, type TcpProxy } from '../tcp-proxy.ts'

/** Only the request for a login has this text. */
export const LOGIN = /client_encoding/

export interface HostedPooler extends TcpProxy {
  /** The server gets the next request that matches, but its client gets an error. Fulfils when that has happened. */
  failNext(request: RegExp, message: string): Promise<void>
}

export async function startHostedPooler(port: number): Promise<HostedPooler> {
  const planned: { request: RegExp; message: string; onSent(): void }[] = []
  const proxy = await startTcpProxy(port, () => {
    let failure: (typeof planned)[number] | undefined
    return {
      requests(chunk) {
        const at = planned.findIndex(({ request }) => request.test(chunk.toString()))
        if (at >= 0) failure ??= planned.splice(at, 1)[0]
      },
      replies(chunk) {
        failure?.onSent()
        return { passed: [failure ? fatal(failure.message) : chunk], cut: failure !== undefined }
      },
    }
  })
  const failNext: HostedPooler['failNext'] = (request, message) =>
    new Promise((onSent) => planned.push({ request, message, onSent }))
  return Object.assign(proxy, { failNext })
}

function fatal(message: string): Buffer {
  const frame = Buffer.from(`E____SFATAL\0VFATAL\0CXX000\0M${message}\0\0`)
  frame.writeInt32BE(frame.length - 1, 1)
  return frame
}
