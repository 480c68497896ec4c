/**
 * Routes each request of `dashboard()`. It checks, in order: the host, the path, the method, the origin, `authorize`,
 * `readOnly` and `hidePayloads`, and the arguments. Only then does it access the store, so a refused request causes no
 * load and reveals nothing about the store.
 */
import { abortable } from 'abort-controller-x'
import { describeValue } from '../../contract/errors/errors.ts'
import { withoutQuotes } from '../../contract/text/hidden-quotes.ts'
import { name as nameRule } from '../../contract/validation/check-options.ts'
import { SharedByKey } from '../../engine/async/shared-by-key.ts'
import { Queue } from '../../queue.ts'
import { Workflow } from '../../workflow/index.ts'
import { ACTION_ROUTES, type ActionRoute } from '../actions.ts'
import { Refusal } from '../errors.ts'
import { Gateway } from '../gateway.ts'
import { formatJson, type HttpCall } from '../http-call.ts'
import { allowOrigin, checkMethod, groupOf, guardedUrlOf, requestOf, routerOf } from '../input/access.ts'
import { readArguments } from '../input/arguments.ts'
import { insideOf } from '../queues.ts'
import type { Transport } from '../transport/transport.ts'
import { beginDocument } from './documents.ts'
import { checkHost, checkSite, SECURITY_HEADERS } from './guards.ts'
import { metricsOf } from './monitor/metrics.ts'
import { Monitor } from './monitor/monitor.ts'
import { type Location, locationOf, withLinksFrom } from './mount-path.ts'
import type { DashboardAccess, DashboardAction, DashboardOptions } from './options.ts'
import { pageFiles } from './page-files.ts'
import type { Route, RouteContext } from './route.ts'
import { ROUTES } from './routes/table.ts'
import { StoreQueues, type Target, targetOf } from './store-queues.ts'

interface Endpoint {
  readonly path: string
  readonly action: DashboardAction
  readonly method: 'GET' | 'POST'
  readonly changes: boolean
  readonly consumes?: boolean
  readonly answer: (call: RoutedCall) => Promise<object | undefined>
}

/** A request that has passed all guards. */
interface RoutedCall {
  readonly httpCall: HttpCall
  readonly access: DashboardAccess
  readonly location: Location
  /**
   * The decoded `:name` of the path. For a route under `/queues`, `target` is the queue, topic or group that it refers
   * to.
   */
  readonly name: string
  readonly target: Target | undefined
}

const READ = { method: 'GET', changes: false } as const

export class Dispatcher {
  readonly options: DashboardOptions
  readonly #gateway: Gateway
  readonly #queues: StoreQueues
  readonly #monitor: Monitor
  readonly #workflows = new SharedByKey((name) => new Workflow(name, { backend: this.options.backend }))
  readonly #route = routerOf(this.#endpoints().map((endpoint) => [endpoint.path, endpoint]))
  #closed: Promise<void> | undefined

  constructor(options: DashboardOptions) {
    this.options = options
    this.#gateway = new Gateway(options, options.hidePayloads)
    this.#queues = new StoreQueues({ ...options, ...this.#gateway.shared.options })
    this.#monitor = new Monitor(options.backend)
  }

  /** Handles one request. `original` is its URL path before a framework stripped the mount prefix. Never rejects. */
  async answer(request: Request, transport: Transport, original: string | undefined): Promise<void> {
    for (const [name, value] of Object.entries(SECURITY_HEADERS)) transport.setHeader(name, value)
    await this.#gateway.answer(transport, async (httpCall) => {
      const { allowHosts = [], basePath = '' } = this.options
      checkHost(transport, allowHosts)
      if (allowOrigin(httpCall)) return undefined
      return this.#dispatch(request, locationOf(request.url, original, basePath), httpCall)
    })
  }

  close(): Promise<void> {
    this.#closed ??= this.#gateway.close().then(async () => {
      await Promise.allSettled([this.#monitor.close(), this.#queues.close()])
    })
    return this.#closed
  }

  #endpoints(): Endpoint[] {
    const actions = ACTION_ROUTES.map((route) => ({
      ...route,
      changes: route.consumes || route.method === 'POST',
      answer: (call: RoutedCall) => this.#runAction(route, call),
    }))
    return [
      ...actions,
      ...ROUTES.map((route) => ({ ...route, answer: (call: RoutedCall) => this.#runRoute(route, call) })),
      { ...READ, path: '/metrics', action: 'metrics', answer: (call) => this.#sendMetrics(call) },
      { ...READ, path: '/', action: 'page', answer: sendFile },
      { ...READ, path: '/:name{[a-z-]+\\.[a-z]+}', action: 'page', answer: sendFile },
    ]
  }

  async #dispatch({ method, headers }: Request, location: Location, httpCall: HttpCall): Promise<object | undefined> {
    const { found: endpoint, name: decoded } = this.#route(location.path)
    if (!endpoint) throw unknownPath()
    // URLs normalise `.` and `..` away, so clients write those two names as `,.` and `,..`. In any other name, a comma
    // is encoded as `%2C`.
    const name = /^\/\w+\/,(\.\.?)\//.exec(location.path)?.[1] ?? decoded
    const { action, changes, path } = endpoint
    checkMethod(httpCall, action, endpoint)
    if (changes) checkSite(httpCall.transport, httpCall.shared.options.allowOrigins)
    const request = requestOf({ url: guardedUrlOf(location.url, endpoint), method, headers })
    const nameBelow = (prefix: string) => (path.startsWith(`${prefix}/:name`) ? name : undefined)
    const target = nameBelow('/queues') === undefined ? undefined : targetOf(name, groupOf(request))
    const [workflow, schedules] = [nameBelow('/workflows'), nameBelow('/schedules')]
    if (!target && name !== '') nameRule(name, 'the name in the path')
    const access = { request, action, changes, queue: target?.queue, group: target?.group, workflow, schedules }
    await this.#admit(access, endpoint, httpCall)
    if (action !== 'page') this.#queues.stayConnected()
    return endpoint.answer({ httpCall, access, location, name: target?.name ?? name, target })
  }

  async #admit(access: DashboardAccess, { action, changes, consumes }: Endpoint, { signal }: HttpCall): Promise<void> {
    const { readOnly, hidePayloads } = this.options
    await this.#authorize(access, signal)
    if (readOnly && changes) throw new Refusal('FORBIDDEN', `this server is read-only, and ${action} changes the store`)
    if (hidePayloads && consumes)
      throw new Refusal('FORBIDDEN', `this server hides payloads, and ${action} would show one`)
  }

  async #authorize(access: DashboardAccess, signal: AbortSignal): Promise<void> {
    const { authorize } = this.options
    const where = access.queue === undefined ? '' : ` on queue ${describeValue(access.queue)}`
    const why = access.partOf ? `, which this ${access.partOf} needs` : ''
    if ((await abortable(signal, Promise.resolve(authorize({ ...access })))) !== true)
      throw new Refusal('FORBIDDEN', `you may not use ${access.action}${where}${why}`)
    signal.throwIfAborted()
  }

  #runAction(route: ActionRoute, { httpCall, access, target }: RoutedCall): Promise<object | undefined> {
    const { action } = route
    const { queue, group } = target as Target
    const mustExist = access.request.headers.get('if-match') === '*'
    const find = () => this.#queues.find(target as Target, action, httpCall, mustExist)
    return this.#gateway.runAction(httpCall, route, { request: access.request, action, queue, group }, async () => find)
  }

  async #runRoute(route: Route, call: RoutedCall): Promise<object | undefined> {
    const { httpCall, access, name } = call
    const { signal } = httpCall
    const { backend, readOnly = false, hidePayloads = false } = this.options
    const args = (await readArguments(httpCall, access, route)) as never
    const queue = (other?: string) =>
      abortable(signal, this.#openQueue(other === undefined ? call : { ...call, target: targetOf(other, undefined) }))
    const authorize: RouteContext['authorize'] = (action, other) =>
      this.#authorize(furtherAccess(access, action, other), signal)
    const [monitor, workflows] = [this.#monitor, this.#workflows]
    const context = { backend, monitor, workflows, name, readOnly, hidePayloads, signal, queue, authorize, httpCall }
    if (route.streams) return this.#gateway.asWaiter(() => route.run(context, args))
    const running = route.run(context, args)
    // A write is never aborted, so that it gets its response even while the dashboard closes. Discard the dashboard's
    // cached data for the queue after a failure too, because the write may have taken effect.
    const invalidate = () => call.target && this.#monitor.invalidate(name)
    const body = await (route.changes ? running.finally(invalidate) : abortable(signal, running))
    return body && beginDocument(httpCall, 'application/json', formatJson(hidePayloads ? withoutQuotes(body) : body))
  }

  async #openQueue({ httpCall, access, target }: RoutedCall): Promise<Queue> {
    const { group } = target as Target
    const found = await this.#queues.find(target as Target, access.action, httpCall, access.changes)
    if (found instanceof Queue !== (group === undefined)) {
      const is = found instanceof Queue ? 'a queue, and has no groups' : 'a topic. Name one of its groups'
      throw new Refusal('NOT_FOUND', `${describeValue(found.name)} is ${is}`)
    }
    const queue = found instanceof Queue ? found : await this.#gateway.groups.find(found, group as string, false)
    await insideOf(queue).ready()
    return queue
  }

  async #sendMetrics({ httpCall }: RoutedCall): Promise<object | undefined> {
    const { contentType, text } = await abortable(httpCall.signal, metricsOf(this.#monitor))
    return beginDocument(httpCall, contentType, Buffer.from(text))
  }
}

/**
 * Builds the `DashboardAccess` for an additional permission check, as if the client had requested `action`. It rewrites
 * the URL too, because `authorize` may decide by URL.
 */
function furtherAccess(access: DashboardAccess, action: DashboardAction, other: string | undefined): DashboardAccess {
  const { queue, group } = other === undefined ? access : targetOf(other, undefined)
  const url = new URL(access.request.url)
  const name = other && encodeURIComponent(other).replace(/^\.\.?$/, ',$&')
  url.pathname = url.pathname.replace(/\/([^/]+)\/[^/]+\/?$/, (_, own) => `/${name ?? own}/${action}`)
  if (other !== undefined) url.searchParams.delete('group')
  const { method, headers } = access.request
  return { ...access, request: new Request(url, { method, headers }), action, queue, group, partOf: access.action }
}

async function sendFile({ httpCall, location, name }: RoutedCall): Promise<object | undefined> {
  const file = (await pageFiles())[`/${name}`]
  if (!file) throw unknownPath()
  // The browser may cache the file, but must revalidate its ETag each time. `private` keeps shared caches from
  // bypassing `authorize`.
  httpCall.transport.setHeader('cache-control', 'private, no-cache, no-transform')
  const body = name === '' ? withLinksFrom(location, file.body) : file.body
  return beginDocument(httpCall, file.contentType, Buffer.from(body))
}

function unknownPath(): Refusal {
  const hint = 'openapi.json lists the routes. If the dashboard is mounted under a path, it may need basePath'
  return new Refusal('NOT_FOUND', `the dashboard has no such route: ${hint}`)
}
