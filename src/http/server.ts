/**
 * The HTTP server. Each connection has one signal, so a client that goes away and a server that closes are the same cancel.
 */

import { EventEmitter, once, setMaxListeners } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import type { HttpBindings } from '@hono/node-server'
import { abortable, isAbortError } from 'abort-controller-x'
import type { Context } from 'hono'
import { fromOtherCopy } from '../contract/checks.js'
import { ClosedError, describeValue, InvalidOptionError } from '../contract/errors.js'
import { callable, checkOptions, integer, name, type Rule, record } from '../contract/options.js'
import { type OpenQueue, openQueueOf } from '../engine/store/open-queue.js'
import { Queue } from '../queue.js'
import { explainMissing } from '../sources/backend/client-package.js'
import { Topic } from '../topic.js'
import { ACTIONS, type Action } from './actions.js'
import { Exchange } from './exchange.js'
import { findGroup } from './groups.js'
import type { HttpAccess, HttpAction, HttpOptions, HttpServer } from './options.js'
import { formatEvent } from './stream.js'
import { Refusal, reportError } from './wire.js'

type Routed = Context<{ Bindings: HttpBindings }>

const queuesRule: Rule = (value, field) => {
  if (typeof value === 'function') return
  if (Array.isArray(value)) for (const each of value) refuseOtherCopy(each, field)
  const areQueues = Array.isArray(value) && value.every((each) => each instanceof Queue || each instanceof Topic)
  if (!areQueues || new Set(value.map((each) => each.name)).size < value.length)
    throw new InvalidOptionError(field, value, 'a function, or an array of queues and topics with different names')
}

/** The server needs the inside of a queue, which only its own copy of Millrace can reach. */
function refuseOtherCopy(value: unknown, field: string): void {
  if (
    value instanceof Queue ||
    value instanceof Topic ||
    typeof (value as { source?: unknown } | undefined)?.source !== 'function'
  )
    return
  throw new InvalidOptionError(field, value, 'a queue or a topic', fromOtherCopy(`a queue in ${field}`))
}

const RULES = {
  queues: queuesRule,
  authorize: callable,
  host: name,
  port: integer(0, 65_535),
  maxBodyBytes: integer(1),
  maxWaiters: integer(1),
  heartbeatMs: integer(1, 3_600_000),
}

/**
 * Serves queues over HTTP, so that programs in any language can push, receive and settle messages.
 *
 * Fulfils when the server listens. Rejects with `InvalidOptionError` for a bad option, with `BackendError` when `hono` or
 * `@hono/node-server` is not installed, and with Node's error when the port is taken.
 *
 * A client that aborts before the server has written its message consumes nothing: the message is released. After the write,
 * the client has the queue's `leaseMs` to settle or extend it.
 *
 * @example
 * ```ts
 * await using server = await serve({ queues: [orders], port: 8080, authorize: ({ action }) => action === 'push' })
 * // curl http://127.0.0.1:8080/queues/orders/push -d '{"payload": "A-1"}'
 * ```
 */
export async function serve(options: HttpOptions): Promise<HttpServer> {
  record(options, 'serve')
  checkOptions(options, 'serve', RULES)
  for (const required of ['queues', 'authorize'] as const) RULES[required](options[required], `serve.${required}`)
  const server = new Server(options)
  const close = () => server.close()
  return { url: await server.listen(), close, [Symbol.asyncDispose]: close }
}

class Server {
  readonly #http = createServer()
  readonly #settled = new EventEmitter()
  readonly #connections = new Map<Socket, AbortController>()
  readonly #answers = new Set<Promise<void>>()
  readonly #waiters = new Set<Exchange>()
  #closed: Promise<void> | undefined

  constructor(readonly options: HttpOptions) {}

  async listen(): Promise<string> {
    const { Hono } = await import('hono').catch(explainMissing('http', 'hono'))
    const needsServer = explainMissing('http', '@hono/node-server')
    const { getRequestListener } = await import('@hono/node-server').catch(needsServer)
    const { RESPONSE_ALREADY_SENT } = await import('@hono/node-server/utils/response').catch(needsServer)
    const app = new Hono<{ Bindings: HttpBindings }>().on('ALL', ['/queues/:queue/:action', '*'], async (routed) => {
      const answer = this.#answer(routed)
      this.#answers.add(answer)
      await answer.finally(() => this.#answers.delete(answer))
      return RESPONSE_ALREADY_SENT
    })
    this.#http.on('request', getRequestListener(app.fetch, { overrideGlobalObjects: false }))
    this.#http.on('connection', (socket) => this.#onConnection(socket))
    await once(this.#http.listen(this.options.port ?? 0, this.options.host ?? '127.0.0.1'), 'listening')
    this.#http.on('error', reportError)
    const { address, family, port } = this.#http.address() as AddressInfo
    return `http://${family === 'IPv6' ? `[${address}]` : address}:${port}`
  }

  close(): Promise<void> {
    this.#closed ??= this.#close()
    return this.#closed
  }

  async #close(): Promise<void> {
    const closed = new Promise((resolve) => this.#http.close(resolve))
    for (const connection of this.#connections.values()) connection.abort()
    await Promise.allSettled(this.#answers)
    this.#http.closeAllConnections()
    await closed
  }

  #onConnection(socket: Socket): void {
    const connection = new AbortController()
    // A client may send many requests without waiting for the answers.
    setMaxListeners(0, connection.signal)
    this.#connections.set(socket, connection)
    for (const event of ['end', 'error', 'close']) socket.prependListener(event, () => connection.abort())
    socket.on('close', () => this.#connections.delete(socket))
  }

  async #answer(routed: Routed): Promise<void> {
    const { incoming, outgoing } = routed.env
    const signal = this.#connections.get(incoming.socket)?.signal ?? AbortSignal.abort()
    const exchange = new Exchange(incoming, outgoing, signal)
    try {
      signal.throwIfAborted()
      // Only the preparation may be cut short. An action must take the answer to its claim.
      const { action, args, queue, open } = await abortable(signal, this.#prepare(routed, exchange))
      signal.throwIfAborted()
      if (action.waits) this.#addWaiter(exchange)
      const { heartbeatMs = 15_000 } = this.options
      const body = await action.run({ queue, open, exchange, settled: this.#settled, heartbeatMs }, args as never)
      outgoing.end(body && exchange.beginJson(200, body))
    } catch (error) {
      const { status, body } = reportError(
        signal.aborted && isAbortError(error) ? new ClosedError('the server') : error,
      )
      outgoing.end(outgoing.headersSent ? formatEvent('end', body) : exchange.beginJson(status, body))
    } finally {
      this.#waiters.delete(exchange)
    }
  }

  /** Authorizes a request, checks its arguments, and finds its queue. */
  async #prepare(routed: Routed, exchange: Exchange) {
    const { authorize, maxBodyBytes = 1_048_576 } = this.options
    const access = accessOf(routed)
    if ((await authorize(access)) !== true)
      throw new Refusal('FORBIDDEN', `you may not use ${access.action} on queue ${describeValue(access.queue)}`)
    name(access.queue, 'queue name')
    const action: Action = ACTIONS[access.action]
    const { group: _, ...query } = queryOf(access.request)
    if (action.method === 'POST') checkOptions(query, 'query', {})
    const args = action.method === 'POST' ? await exchange.readBody(maxBodyBytes) : query
    checkOptions(args, access.action, action.rules)
    exchange.signal.throwIfAborted()
    const queue = await this.#findQueue(access)
    const open = openQueueOf(queue) as OpenQueue<unknown>
    await open.ready()
    // Only `push` can get a topic, and it tells the two apart.
    return { action, args, queue: queue as Queue, open }
  }

  async #findQueue({ queue, action, group }: HttpAccess): Promise<Queue | Topic> {
    const { queues } = this.options
    const found = typeof queues === 'function' ? await queues(queue) : queues.find((each) => each.name === queue)
    refuseOtherCopy(found, 'serve.queues')
    if (!(found instanceof Queue || found instanceof Topic))
      throw new Refusal('NOT_FOUND', `this server has no queue ${describeValue(queue)}`)
    if (found instanceof Topic && action !== 'push') {
      name(group, 'query.group')
      return findGroup(found, group as string, action)
    }
    if (group !== undefined) throw new InvalidOptionError('query.group', group, 'left out for a queue and for a push')
    return found
  }

  #addWaiter(exchange: Exchange): void {
    const { maxWaiters = 1_000 } = this.options
    if (this.#waiters.size >= maxWaiters)
      throw new Refusal('TOO_MANY_WAITERS', `maxWaiters is ${maxWaiters}, and so many requests wait: try again later`)
    this.#waiters.add(exchange)
  }
}

function accessOf({ req, env }: Routed): HttpAccess {
  const { queue = '', action = '' } = req.param() as Record<string, string>
  if (!Object.hasOwn(ACTIONS, action))
    throw new Refusal('NOT_FOUND', `a path is /queues/NAME/ACTION. The actions are ${Object.keys(ACTIONS).join(', ')}`)
  const { method } = ACTIONS[action as HttpAction]
  // Refuses HEAD too. Otherwise a stream would consume messages that Node never sends.
  if (req.method !== method) {
    env.outgoing.setHeader('allow', method)
    throw new Refusal('METHOD', `${action} takes ${method}, not ${req.method}`)
  }
  const request = new Request(req.url, { method, headers: [...req.raw.headers] })
  return {
    request,
    queue,
    action: action as HttpAction,
    group: new URL(req.url).searchParams.get('group') ?? undefined,
  }
}

/** Reads numbers and booleans as such. An id stays a string, whatever it looks like. */
function queryOf({ url }: Request): Record<string, unknown> {
  const query = new Map<string, unknown>()
  for (const [key, value] of new URL(url).searchParams) {
    // Otherwise `authorize` could read one value, and the action another.
    if (query.has(key)) throw new Refusal('INVALID_OPTION', `the query has ${describeValue(key)} twice`)
    query.set(key, key !== 'id' && /^(0|[1-9]\d*|true|false)$/.test(value) ? JSON.parse(value) : value)
  }
  return Object.fromEntries(query)
}
