/**
 * The table of HTTP actions for producers and workers, such as `push`, `receive` and `ack`. Each entry has the HTTP
 * method, the argument rules and the implementation. `serve()` and `dashboard()` both serve these routes.
 */
import { boolean, integer, name, oneOf } from '../contract/validation/check-options.ts'
import { enqueueOptions } from '../contract/validation/known-options.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { checkPushBatch, pushBatch } from './batch/push.ts'
import { receiveBatch } from './batch/receive.ts'
import { forEachClaim } from './batch/settle.ts'
import { ack, extend, fail, receive, release, requireClaimed } from './claims.ts'
import type { Context, HttpCall } from './http-call.ts'
import { anyJson, type Batch, base64, type Signature, text } from './input/arguments.ts'
import { MAX_BATCH_MESSAGES } from './input/json.ts'
import type { HttpAction } from './options.ts'
import { checkPush, instant, push } from './push.ts'
import { deadLetters, explain, outcome, peek, STATES } from './reads.ts'
import { openForStream, stream } from './stream.ts'
import { decodeToken } from './wire.ts'

interface Action extends Signature {
  /** The request counts towards `maxWaiters`. */
  readonly waits?: boolean
  /**
   * The request claims messages. Such a request may create a missing group of an ephemeral topic. The HEAD method is
   * refused, because its response could not deliver the messages.
   */
  readonly consumes?: boolean
  /** For a batch action: returns the number of messages that the request can affect, for `authorizeBatch`. */
  readonly countOf?: (args: never) => number
  /**
   * Validates the request before the queue object first writes to the store, so that a refused request does not create
   * a queue.
   */
  readonly check?: (open: OpenQueue<unknown>, args: never) => Promise<unknown>
  /** If `true`, `run` validates its messages and opens the queue itself, instead of the gateway. */
  readonly opensQueue?: boolean
  /**
   * Wraps the opening of the queue, which may wait for the store. `stream` uses it to start its response in the
   * meantime.
   */
  readonly whileOpening?: <R>(httpCall: HttpCall, open: () => Promise<R>) => Promise<R>
  /** Performs the action. Resolves to the response body, or to `undefined` if it has written the response itself. */
  readonly run: (context: Context, args: never) => Promise<object | undefined>
}

export interface ActionRoute extends Action {
  readonly path: string
  /**
   * The action name that `authorize` receives. A batch route uses the name of its single action, so that one rule
   * covers both.
   */
  readonly action: HttpAction
}

const { signal: _, ...messageRules } = enqueueOptions
const timeoutMs = integer(0, 300_000)
const count = integer(1, 100)
const token = (value: unknown, field: string) => void decodeToken(value as string, field)
const ON_CLAIM = { method: 'POST', needs: ['token'], check: requireClaimed } as const

export const ACTIONS: Readonly<Record<HttpAction, Action>> = {
  push: {
    method: 'POST',
    rules: { payload: anyJson, payloadBase64: base64, ...messageRules, runAt: instant },
    needs: ['payload', 'payloadBase64'],
    check: checkPush,
    run: push,
  },
  receive: { method: 'POST', rules: { timeoutMs }, waits: true, consumes: true, run: receive },
  stream: {
    method: 'GET',
    rules: { credit: count, autoAck: boolean },
    waits: true,
    consumes: true,
    whileOpening: openForStream,
    run: stream,
  },
  ack: { ...ON_CLAIM, rules: { token, result: anyJson }, run: ack },
  fail: { ...ON_CLAIM, rules: { token, reason: text, cursor: anyJson }, run: fail },
  release: { ...ON_CLAIM, rules: { token, cursor: anyJson }, run: release },
  extend: { ...ON_CLAIM, rules: { token, leaseMs: integer(1, 3_600_000), cursor: anyJson }, run: extend },
  stats: { method: 'GET', rules: {}, run: ({ queue }) => queue.stats() },
  peek: { method: 'GET', rules: { state: oneOf(...STATES), limit: count }, run: peek },
  'dead-letters': { method: 'GET', rules: { limit: count }, run: deadLetters },
  explain: { method: 'GET', rules: { id: name }, needs: ['id'], run: explain },
  outcome: { method: 'GET', rules: { id: name, timeoutMs }, needs: ['id'], waits: true, run: outcome },
}

const ON_MESSAGES = { takesBatch: true, countOf: ({ messages }: Batch<unknown>): number => messages.length }
const ON_CLAIMS = { ...ON_MESSAGES, opensQueue: true }

const BATCHES: Readonly<Partial<Record<HttpAction, Action>>> = {
  push: { ...ACTIONS.push, ...ON_MESSAGES, check: checkPushBatch, run: pushBatch },
  receive: {
    ...ACTIONS.receive,
    rules: { limit: integer(1, MAX_BATCH_MESSAGES), timeoutMs },
    needs: ['limit'],
    countOf: ({ limit }: { readonly limit: number }): number => limit,
    run: receiveBatch,
  },
  ack: { ...ACTIONS.ack, ...ON_CLAIMS, run: forEachClaim(ack) },
  fail: { ...ACTIONS.fail, ...ON_CLAIMS, run: forEachClaim(fail) },
  release: { ...ACTIONS.release, ...ON_CLAIMS, run: forEachClaim(release) },
  extend: { ...ACTIONS.extend, ...ON_CLAIMS, run: forEachClaim(extend) },
}

export const ACTION_ROUTES = [...routesOf('/queues/:name', ACTIONS), ...routesOf('/queues/:name/batch', BATCHES)]

function routesOf(folder: string, actions: typeof BATCHES): ActionRoute[] {
  return Object.entries(actions).map(([action, each]) => ({
    ...each,
    action: action as HttpAction,
    path: `${folder}/${action}`,
  }))
}
