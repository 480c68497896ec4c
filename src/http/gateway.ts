/**
 * The request handling that `serve()` and `dashboard()` share. It creates an `HttpCall` for each request, runs actions,
 * enforces `maxWaiters`, and aborts all requests on close.
 *
 * Each request has one abort signal, which covers both a client disconnect and a server close. The cheapest checks run
 * first, and the store is accessed last, so a refused request changes nothing.
 */
import { EventEmitter } from 'node:events'
import { abortable } from 'abort-controller-x'
import { describeValue, InvalidOptionError } from '../contract/errors/errors.ts'
import { callable, integer, type Rule, type Rules } from '../contract/validation/check-options.ts'
import { onAbort } from '../engine/async/signals.ts'
import type { Queue } from '../queue.ts'
import { Topic } from '../topic.ts'
import type { ActionRoute } from './actions.ts'
import { Budget } from './budget.ts'
import { Refusal } from './errors.ts'
import { type Context, HttpCall, type Shared } from './http-call.ts'
import { readArguments } from './input/arguments.ts'
import type { HttpAccess, HttpLimits } from './options.ts'
import { GroupFinder, insideOf } from './queues.ts'
import type { Transport } from './transport/transport.ts'

/** Handles a request. Resolves to the response body, or to `undefined` if it has written the response itself. */
type Work = (httpCall: HttpCall) => Promise<object | undefined>

/**
 * Finds a queue or a topic in two phases. Only the second phase may wait for the store, because a stream starts its
 * response during that phase.
 */
type Find = () => Promise<() => Promise<Queue | Topic>>

const MIB = 1_048_576
export const DAY_MS = 86_400_000

const origins: Rule = (value, field) => {
  const isOrigin = (each: string) => each === '*' || (URL.canParse(each) && /^[^A-Z/]+\/\/[^A-Z/]+$/.test(each))
  if (!Array.isArray(value) || !value.every(isOrigin))
    throw new InvalidOptionError(field, value, "an array of origins such as 'https://app.example', without a path")
}

export const LIMIT_RULES = {
  authorizeBatch: callable,
  maxBodyBytes: integer(1),
  maxBufferedBytes: integer(1),
  maxWaiters: integer(1),
  maxQueues: integer(1),
  bodyTimeoutMs: integer(1, DAY_MS),
  heartbeatMs: integer(1, 3_600_000),
  allowOrigins: origins,
} satisfies Rules<HttpLimits>

function withDefaults(options: HttpLimits): Required<HttpLimits> {
  const { maxBodyBytes = MIB, maxBufferedBytes = 64 * Math.max(maxBodyBytes, MIB) } = options
  const { maxWaiters = 1_000, maxQueues = 10_000, authorizeBatch = () => true } = options
  const { bodyTimeoutMs = 30_000, heartbeatMs = 15_000, allowOrigins = [] } = options
  return {
    maxBodyBytes,
    maxBufferedBytes,
    maxWaiters,
    maxQueues,
    bodyTimeoutMs,
    heartbeatMs,
    allowOrigins,
    authorizeBatch,
  }
}

export class Gateway {
  readonly shared: Shared
  readonly groups = new GroupFinder()
  readonly #answers = new Map<AbortController, Promise<void>>()
  #waiters = 0
  #isClosed = false

  constructor(limits: HttpLimits, hidePayloads = false) {
    const options = withDefaults(limits)
    const [incoming, outgoing] = [new Budget(options.maxBufferedBytes), new Budget(options.maxBufferedBytes)]
    this.shared = { options, hidePayloads, incoming, outgoing, settled: new EventEmitter() }
  }

  /**
   * Responds to one request with the result or the error of `work`. Resolves when the request has released all its
   * resources.
   */
  answer(transport: Transport, work: Work): Promise<void> {
    const cancel = new AbortController()
    if (this.#isClosed) cancel.abort()
    const forget = onAbort(transport.signal, () => cancel.abort())
    const answer = new HttpCall(transport, cancel.signal, this.shared).run(work).finally(() => {
      forget()
      this.#answers.delete(cancel)
    })
    this.#answers.set(cancel, answer)
    return answer
  }

  /** Runs an action that `authorize` has allowed. */
  async runAction(httpCall: HttpCall, route: ActionRoute, access: HttpAccess, find: Find): Promise<object | undefined> {
    const { signal } = httpCall
    signal.throwIfAborted()
    const args = (await readArguments(httpCall, access, route)) as never
    if (route.countOf) await this.#admitBatch(access, route.countOf(args), signal)
    const run = async (): Promise<object | undefined> => {
      // If the request is aborted, stop waiting for the lookup of the queue. The action below is always awaited,
      // because it may have asked the store for a claim, and must receive that claim in order to release it.
      const findInStore = await abortable(signal, find())
      const open = async () => this.#open(await findInStore(), route, access, args, httpCall)
      const context = await abortable(signal, route.whileOpening?.(httpCall, open) ?? open())
      signal.throwIfAborted()
      return route.run(context, args)
    }
    return route.waits ? this.asWaiter(run) : run()
  }

  /**
   * Runs a long-lived request, such as a long poll or a stream. Rejects immediately if `maxWaiters` such requests are
   * already open.
   */
  async asWaiter<T>(run: () => Promise<T>, maxWaiters = this.shared.options.maxWaiters): Promise<T> {
    if (this.#waiters >= maxWaiters)
      throw new Refusal(
        'TOO_MANY_WAITERS',
        `maxWaiters is ${maxWaiters}, and that many requests are waiting: try again later`,
      )
    this.#waiters += 1
    try {
      return await run()
    } finally {
      this.#waiters -= 1
    }
  }

  /** Aborts all requests, and refuses later ones. Resolves when all have been responded to. */
  async close(): Promise<void> {
    this.#isClosed = true
    for (const cancel of this.#answers.keys()) cancel.abort()
    await Promise.allSettled(this.#answers.values())
  }

  async #admitBatch(access: HttpAccess, count: number, signal: AbortSignal): Promise<void> {
    const { authorizeBatch } = this.shared.options
    signal.throwIfAborted()
    if ((await abortable(signal, Promise.resolve(authorizeBatch({ ...access, count })))) === true) return
    const { action, queue } = access
    throw new Refusal('FORBIDDEN', `you may not ${action} a batch of ${count} on queue ${describeValue(queue)}`)
  }

  /**
   * Resolves the request's group if `found` is a topic, and waits until the queue is open in the store. A route with
   * `opensQueue` opens the queue itself, so this does not wait for it.
   */
  async #open(
    found: Queue | Topic,
    route: ActionRoute,
    { group }: HttpAccess,
    args: never,
    httpCall: HttpCall,
  ): Promise<Context> {
    const { action, consumes = false, check, opensQueue } = route
    httpCall.warnings = insideOf(found).warnings
    const isForGroup = found instanceof Topic && action !== 'push'
    if (isForGroup === (group === undefined))
      throw new Refusal(
        'INVALID_OPTION',
        `query.group must be ${isForGroup ? 'given for a topic' : 'left out for a queue and for a push'}`,
      )
    const queue = group === undefined ? found : await this.groups.find(found as Topic, group, consumes)
    const open = insideOf(queue)
    const context = { queue: queue as Queue, open, httpCall }
    if (opensQueue) return context
    if (!open.isReady) await check?.(open, args)
    httpCall.signal.throwIfAborted()
    await open.ready()
    return context
  }
}
