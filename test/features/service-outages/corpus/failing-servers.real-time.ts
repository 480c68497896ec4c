/** Servers on loopback that fail in each way that a proxy, a deploy or a crash can cause. They speak TLS, because only there `fetch` offers HTTP/2. */
import { once } from 'node:events'
import { constants as codes, createSecureServer } from 'node:http2'
import { createServer } from 'node:https'

const JSON_TYPE = { 'content-type': 'application/json' }
const refusal = (status) => (_, response) =>
  response.writeHead(status, JSON_TYPE).end('{"message":"no","error":{"message":"no"}}')

/** Sends the headers and the first byte of the body, and then fails. */
const inBody =
  (fail, headers = { 'content-length': 9 }) =>
  (request, response, socket) =>
    response
      .writeHead(200, { ...JSON_TYPE, ...headers })
      .write('{', () => setTimeout(fail, 20, request, response, socket))

const dropSocket = (_, __, socket) => socket.destroy()
const resetSocket = (_, __, socket) => socket.resetAndDestroy()
const resetStream = (code) => (request) => request.stream.close(code)
const goAway = (code) => (request) => request.stream.session.destroy(new Error('gone'), code)

const OF_BOTH = {
  'killed before the answer': ['blip', dropSocket],
  'killed in the body': ['blip', inBody(dropSocket)],
  'killed in a body without a length': ['blip', inBody(dropSocket, {})],
  'connection reset': ['blip', resetSocket],
  'connection reset in the body': ['blip', inBody(resetSocket)],
  503: ['down', refusal(503)],
  502: ['down', refusal(502)],
  400: ['bad', refusal(400)],
}

/** For each protocol and way: the `truth` of `corpus.ts`, and what the server does with a request. */
export const WAYS = {
  'HTTP/1.1': OF_BOTH,
  'HTTP/2': {
    ...OF_BOTH,
    'stream reset: INTERNAL_ERROR': ['blip', resetStream(codes.NGHTTP2_INTERNAL_ERROR)],
    'stream reset: REFUSED_STREAM': ['busy', resetStream(codes.NGHTTP2_REFUSED_STREAM)],
    'stream reset: ENHANCE_YOUR_CALM': ['busy', resetStream(codes.NGHTTP2_ENHANCE_YOUR_CALM)],
    'stream reset: CANCEL': ['blip', resetStream(codes.NGHTTP2_CANCEL)],
    'stream reset: NO_ERROR': ['blip', resetStream(codes.NGHTTP2_NO_ERROR)],
    'stream reset in the body': ['blip', inBody((request) => request.stream.destroy(new Error('gone')))],
    'GOAWAY: INTERNAL_ERROR': ['blip', goAway(codes.NGHTTP2_INTERNAL_ERROR)],
    'GOAWAY: ENHANCE_YOUR_CALM': ['busy', goAway(codes.NGHTTP2_ENHANCE_YOUR_CALM)],
    'GOAWAY: NO_ERROR': ['blip', (request) => request.stream.session.destroy()],
    'GOAWAY in the body': ['blip', inBody(goAway(codes.NGHTTP2_INTERNAL_ERROR))],
    // A server must answer a malformed request in this way.
    'stream reset: PROTOCOL_ERROR': ['bad', resetStream(codes.NGHTTP2_PROTOCOL_ERROR)],
  },
}

/** `tls` has the `key` and the `cert` of 127.0.0.1. */
export async function serveFailing(protocol, fail, tls) {
  const sockets = new Map()
  const ignore = () => {}
  const server = (protocol === 'HTTP/2' ? createSecureServer : createServer)(tls, (request, response) => {
    request.stream?.on('error', ignore)
    const socket = sockets.get(request.socket.remotePort)
    request
      .on('error', ignore)
      .on('end', () => fail(request, response, socket))
      .resume()
  })
  server.on('connection', (socket) => sockets.set(socket.remotePort, socket)).on('sessionError', ignore)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `https://127.0.0.1:${server.address().port}`,
    [Symbol.dispose]() {
      server.close()
      for (const socket of sockets.values()) socket.destroy()
    },
  }
}
