/**
 * Starts the Node HTTP server for `serve()` and `millrace serve`. Because Millrace owns this server, it can refuse a
 * body before the client sends it (`Expect: 100-continue`), and explain errors of Node's HTTP parser.
 */

import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import { rawAnswerTo, reportError } from '../errors.ts'
import type { HttpOptions, HttpServer } from '../options.ts'
import { awaitingContinue, type Listener } from './node.ts'

/**
 * The default idle timeout. It must exceed the proxy's, or the proxy may send a request on a closing connection.
 * Google's load balancer waits 600 s.
 */
const KEEP_ALIVE_MS = 620_000

export type Address = Pick<HttpOptions, 'host' | 'port' | 'keepAliveMs'>

/**
 * Resolves when the server is listening. On close, the server calls `endAnswers`, which must abort all requests and
 * wait for their responses.
 */
export async function listen(
  listener: Listener,
  endAnswers: () => Promise<void>,
  { host = '127.0.0.1', port = 0, keepAliveMs = KEEP_ALIVE_MS }: Address,
): Promise<HttpServer> {
  const responses = new Set<ServerResponse>()
  const onRequest = (request: IncomingMessage, response: ServerResponse) => {
    responses.add(response)
    void listener(request, response).finally(() => responses.delete(response))
  }
  const http = createServer(onRequest)
  http.keepAliveTimeout = keepAliveMs
  http.on('checkContinue', (request, response) => {
    awaitingContinue.add(request)
    onRequest(request, response)
  })
  http.on('clientError', (error, socket) => onUnreadable(error, socket as Socket, responses))
  await once(http.listen(port, host), 'listening')
  http.on('error', (error) => reportError(error))

  const stop = async () => {
    const stopped = new Promise((resolve) => http.close(resolve))
    await endAnswers()
    http.closeAllConnections()
    await stopped
  }
  let closed: Promise<void> | undefined
  const close = () => {
    closed ??= stop()
    return closed
  }
  return { url: urlOf(http.address() as AddressInfo), close, [Symbol.asyncDispose]: close }
}

function urlOf({ address, family, port }: AddressInfo): string {
  return `http://${family === 'IPv6' ? `[${address}]` : address}:${port}`
}

/**
 * Responds to a malformed request with an explanation, which Node's default response lacks. It writes nothing if
 * another response on the socket has started.
 */
function onUnreadable(error: Error, socket: Socket, responses: ReadonlySet<ServerResponse>): void {
  const hasBegun = [...responses].some((each) => each.socket === socket && each.headersSent)
  if (socket.writable && !hasBegun) socket.write(rawAnswerTo(error))
  socket.destroy()
}
