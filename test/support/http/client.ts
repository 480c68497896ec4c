/** A server for one test, and clients that talk to it over real sockets. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { connect, type Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { type HttpOptions, type Served, serve } from 'millrace/http'
import { onTestFinished } from 'vitest'
import { openQueueOf } from '../../../src/engine/store/open-queue.ts'
import { gate, until } from '../wait.ts'

/** A timeout that fires in no test. */
export const NEVER_MS = 3_600_000

interface Body {
  readonly token: string
  readonly messages: readonly Body[]
  readonly [field: string]: unknown
}

export async function served(queue: Served, options: Partial<HttpOptions> = {}) {
  const server = await serve({ queues: [queue], authorize: () => true, bodyTimeoutMs: NEVER_MS, ...options })
  onTestFinished(() => server.close())
  return { server, ...clientOf(server.url, queue.name) }
}

export function clientOf(url: string, queue: string) {
  const base = `${url}/queues/${encodeURIComponent(queue)}`
  /** With a body it is a POST. A string and a buffer go out as they are. */
  const send = (action: string, given?: object | string, headers: Record<string, string> = {}) => {
    const body = typeof given === 'string' || given instanceof Buffer ? given : JSON.stringify(given)
    return fetch(`${base}/${action}`, { headers, ...(given !== undefined && { method: 'POST', body }) })
  }
  const text = async (...request: Parameters<typeof send>) => (await send(...request)).text()
  const call = async (...request: Parameters<typeof send>) => {
    const response = await send(...request)
    return { status: response.status, body: JSON.parse((await response.text()) || 'null') as Body }
  }
  const receive = async () => (await call('receive', {})).body
  const receiveBatch = async (limit: number) => (await call('batch/receive', { limit })).body.messages
  return { base, call, text, receive, receiveBatch, listen: (query = '') => listen(`${base}/stream?${query}`) }
}

/** The body of a batch that settles these deliveries. */
export function tokensOf(deliveries: readonly Body[], args: object = {}) {
  return { messages: deliveries.map(({ token }) => ({ token, ...args })) }
}

async function listen(url: string) {
  const request = get(url, { agent: false })
  const [response] = (await once(request, 'response')) as [IncomingMessage]
  const lines = createInterface(response)
    .on('error', () => {})
    [Symbol.asyncIterator]()
  const line = async (): Promise<string> => (await lines.next()).value
  const next = async () => {
    let head = await line()
    while (!head.startsWith('event: ')) head = await line()
    return { event: head.slice('event: '.length), ...(JSON.parse((await line()).slice('data: '.length)) as Body) }
  }
  /** A stream says `reconnecting` and `reconnected` if its queue takes half a second to open. This skips them. */
  const nextOfQueue = async () => {
    let event = await next()
    while (event.event.startsWith('reconnect')) event = await next()
    return event
  }
  return { line, next, nextOfQueue, leave: () => request.destroy() }
}

/** Connects, and fulfils with both ends. So a test can wait until the server has read something, or has seen the end. */
export async function socketPair(url: string): Promise<{ client: Socket; accepted: Socket }> {
  const port = Number(new URL(url).port)
  const accepted = gate<Socket>()
  const onSocket = (message: unknown) => {
    const { socket } = message as { socket: Socket }
    if (socket.localPort === port) accepted.open(socket)
  }
  subscribe('net.server.socket', onSocket)
  const client = connect(port, '127.0.0.1').on('error', () => {})
  onTestFinished(() => void client.destroy())
  await once(client, 'connect')
  return { client, accepted: await accepted.promise.finally(() => unsubscribe('net.server.socket', onSocket)) }
}

export function untilWaiting(queue: object, count = 1): Promise<void> {
  return until(`${count} consumers wait`, () => openQueueOf(queue)?.hints.waiting.size === count)
}

export function untilNoConsumer(queue: object): Promise<void> {
  return until('all consumers have ended', () => openQueueOf(queue)?.hints.members.size === 0)
}

export function refusal(status: number, code: string) {
  return { status, body: { code: `ERR_MILLRACE_${code}` } }
}
