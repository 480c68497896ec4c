/**
 * The server for the queues and topics that a program names. It has the routes of `actions.ts`, and no others.
 */
import { abortable } from 'abort-controller-x'
import { describeValue } from '../contract/errors.js'
import { callable, checkOptions, integer, name, type Rules, record } from '../contract/options.js'
import { ACTIONS } from './actions.js'
import { Refusal } from './errors.js'
import { DAY_MS, Gateway, LIMIT_RULES } from './gateway.js'
import type { HttpCall } from './http-call.js'
import { allowOrigin, checkMethod, groupOf, requestOf, routerOf } from './input/access.js'
import type { HttpAccess, HttpAction, HttpOptions, HttpServer } from './options.js'
import { insideOf, QueueFinder, queuesRule } from './queues.js'
import { listen } from './transport/listen.js'
import { listenerOf } from './transport/node.js'

const RULES = {
  queues: queuesRule,
  authorize: callable,
  host: name,
  port: integer(0, 65_535),
  keepAliveMs: integer(1, DAY_MS),
  ...LIMIT_RULES,
} satisfies Rules<HttpOptions>

/**
 * Serves queues over HTTP, so that programs in any language can push, receive and settle messages.
 *
 * Fulfils when the server listens. Rejects with `InvalidOptionError` for a bad option, and with Node's error when another
 * server has the port.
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
  const { authorize } = options
  const gateway = new Gateway(options)
  const queues = new QueueFinder({ queues: options.queues, maxQueues: gateway.shared.options.maxQueues })
  const actions = Object.keys(ACTIONS) as HttpAction[]
  const route = routerOf(actions.map((action) => [`/queues/:name/${action}`, action]))

  function accessOf(given: Request, httpCall: HttpCall): HttpAccess {
    const { found: action, name: queue } = route(given.url)
    if (!action) throw new Refusal('NOT_FOUND', `a path is /queues/NAME/ACTION. The actions are ${actions.join(', ')}`)
    checkMethod(httpCall, action, ACTIONS[action])
    const request = requestOf(given)
    return { request, queue, action, group: groupOf(request) }
  }

  async function runAction(access: HttpAccess, httpCall: HttpCall): Promise<object | undefined> {
    const listed = queues.findInList(access.queue)
    httpCall.warnings = listed && insideOf(listed).warnings
    if ((await abortable(httpCall.signal, Promise.resolve(authorize(access)))) !== true)
      throw new Refusal('FORBIDDEN', `you may not use ${access.action} on queue ${describeValue(access.queue)}`)
    return gateway.runAction(httpCall, access, async () => {
      const found = await queues.find(access.queue)
      return async () => found
    })
  }

  const listener = listenerOf((request, transport) =>
    gateway.answer(transport, async (httpCall) =>
      allowOrigin(httpCall) ? undefined : runAction(accessOf(request, httpCall), httpCall),
    ),
  )
  return listen(listener, () => gateway.close(), options)
}
