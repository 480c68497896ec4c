/**
 * The actions of clients. Each names its method, its arguments and its work.
 */
import { boolean, integer, name, oneOf } from '../contract/options.js'
import { enqueueOptions } from '../contract/rules.js'
import type { OpenQueue } from '../engine/store/open-queue.js'
import { ack, extend, fail, receive, release, requireClaimed } from './claims.js'
import type { Context, HttpCall } from './http-call.js'
import { anyJson, base64, type Signature, text } from './input/arguments.js'
import type { HttpAction } from './options.js'
import { checkPush, push } from './push.js'
import { deadLetters, explain, outcome, peek, STATES } from './reads.js'
import { openForStream, stream } from './stream.js'
import { decodeToken } from './wire.js'

export interface Action extends Signature {
  /** The request counts towards `maxWaiters`. */
  readonly waits?: boolean
  /** The request claims messages. So it makes its group if that is new, and HEAD may not stand for it. */
  readonly consumes?: boolean
  /** Runs before a queue object first writes to its store. So a request that it refuses makes no queue. */
  readonly check?: (open: OpenQueue<unknown>, args: never) => Promise<unknown>
  /** Runs around the opening of the queue, which waits for the store. */
  readonly whileOpening?: <R>(httpCall: HttpCall, open: () => Promise<R>) => Promise<R>
  /** Fulfils with the body of the response, unless it has written the response itself. */
  readonly run: (context: Context, args: never) => Promise<object | undefined>
}

const { signal: _, ...messageRules } = enqueueOptions
const timeoutMs = integer(0, 300_000)
const count = integer(1, 100)
const token = (value: unknown) => void decodeToken(value as string)
const ON_CLAIM = { method: 'POST', needs: ['token'], check: requireClaimed } as const

export const ACTIONS: Readonly<Record<HttpAction, Action>> = {
  push: {
    method: 'POST',
    rules: { payload: anyJson, payloadBase64: base64, ...messageRules },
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
