/**
 * Sends what a watcher sees as server-sent events, for `runEvents` and `messageEvents`.
 *
 * An `EventSource` connects again whenever a stream ends. Only a status other than 200 stops it.
 */
import { checkOptions, has } from '../contract/options.js'
import { Gateway, LIMIT_RULES } from './gateway.js'
import type { HttpCall } from './http-call.js'
import { FetchTransport } from './transport/fetch.js'

/** The streams of one workflow object or queue object share their limits. */
const gateways = new WeakMap<object, Gateway>()

/** Resolves to the response that `send` writes. Errors name the function `caller`. */
export function respondWithEvents(
  caller: string,
  owner: object,
  request: Request,
  options: { readonly maxWaiters?: number },
  send: (httpCall: HttpCall) => Promise<undefined>,
): Promise<Response> {
  has('a Request of the Fetch API', 'clone')(request, `${caller}.request`)
  const { maxWaiters } = checkOptions(options, caller, { maxWaiters: LIMIT_RULES.maxWaiters })

  const gateway = gateways.get(owner) ?? new Gateway({})
  gateways.set(owner, gateway)
  const transport = new FetchTransport(request)
  void gateway.answer(transport, (httpCall) => {
    httpCall.isForEvents = true
    return gateway.asWaiter(() => send(httpCall), maxWaiters)
  })
  return transport.response
}

/** Resolves to true when the event has left for the client. After false, the response is cut. */
export async function sendEvent(httpCall: HttpCall, data: string, id?: number | string): Promise<boolean> {
  const bytes = Buffer.from(`${id === undefined ? '' : `id: ${id}\n`}data: ${data}\n\n`)
  await httpCall.hold(bytes.length, performance.now() + httpCall.shared.options.bodyTimeoutMs)
  httpCall.beginEvents()
  const isWritten = await httpCall.write(bytes)
  httpCall.free()
  return isWritten
}
