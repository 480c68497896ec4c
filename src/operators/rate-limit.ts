/**
 * The operator `rateLimit`. `rate-limit/rate-limiter.ts` paces one subscription, and `engine/work/tolls.ts` the calls of the step behind it.
 */

import type { Observable } from 'rxjs'
import { checkArguments, notAsync } from '../contract/arguments.js'
import { PipelineError } from '../contract/errors.js'
import type { Flow } from '../contract/flow.js'
import { checkOptions, duration, integer, name as nameRule, type Rules } from '../contract/options.js'
import { asFlow, DerivedFlow } from '../engine/flow/flow.js'
import { Offers } from '../engine/rxjs/offers.js'
import { RateWindow } from '../engine/work/rate-window.js'
import { RateLimiter } from './rate-limit/rate-limiter.js'
import type { DeliveriesBeforeTheHandler } from './transform.js'

export interface RateLimitOptions<V = DeliveriesBeforeTheHandler> {
  /** How many deliveries or batches may pass in any `perMs`. With `cost`: how much they may cost together. */
  readonly limit: number
  /** The length of the window, in milliseconds. */
  readonly perMs: number
  /** Names this limit in the reports of `onReport`. */
  readonly name?: string
  /**
   * Says what a delivery or a batch counts for, such as its tokens: a finite number of 0 or more. If it throws or returns anything else, the
   * delivery has failed, or each member of the batch. A value that costs more than `limit` gets a window to itself, and a longer pause
   * follows. Default: each counts 1.
   */
  readonly cost?: (value: V) => number
}

const RULES = {
  limit: integer(1),
  perMs: duration(1),
  cost: notAsync,
  name: nameRule,
} satisfies Rules<RateLimitOptions>

/**
 * Paces deliveries or batches evenly, so that the next stage or handler begins at most `limit` calls in any `perMs`. The limit holds in
 * this process: for all processes together, give the queue a `rate`. Pipelines that use the same operator share one limit, and take turns.
 *
 * **What counts.** Each call of the next stage or handler counts, also one that `retryInPlace`, a `RetryAfter` or the search of a failed
 * batch repeats. A call that must wait for the limit waits in its lane, and its `timeoutMs` begins afterwards. Behind `batch` the operator
 * counts batches, and before `batch` their members. Before `broadcast` it counts only the copy that begins first, so put it into the branch
 * that makes the calls. For two limits, such as calls and tokens, put two operators in a row.
 *
 * **Claims.** It delays the claims, so messages wait in their queue. It claims about two round trips ahead, and never more messages than
 * the lanes behind it request. Under `drain`, and at the start, one message or batch may wait for a whole pause.
 *
 * **A stop** does not wait for a pause. For `drainMs`, the messages and parts that a stage has begun go on at the same pace.
 *
 * @example
 * ```ts
 * pipe(mails.source(), rateLimit({ limit: 14, perMs: 1_000 }), mergeMap(send, 8))
 * ```
 */
export function rateLimit(
  options: RateLimitOptions & { readonly cost?: never },
): <V extends DeliveriesBeforeTheHandler>(source: Observable<V>) => Flow<V>
/**
 * Paces deliveries or batches by their cost. `cost` ties the operator to one type of value.
 *
 * @example
 * ```ts
 * pipe(texts.source(), rateLimit({ limit: 90_000, perMs: 60_000, cost: (d) => d.payload.length }), mergeMap(translate, 8))
 * ```
 */
export function rateLimit<V extends DeliveriesBeforeTheHandler>(
  options: RateLimitOptions<V>,
): (source: Observable<V>) => Flow<V>
export function rateLimit<V>(options: RateLimitOptions<V>): (source: Observable<V>) => Flow<V> {
  checkArguments('rateLimit({ limit, perMs })', {}, options)
  const { limit, perMs, cost, name } = checkOptions(options, 'rateLimit', RULES, { required: ['limit', 'perMs'] })
  const subject = { name: name ?? 'rateLimit', kind: 'limit', operator: 'rateLimit' } as const
  const rate = {
    subject,
    passes: new RateWindow(limit, perMs, 'even'),
    calls: new RateWindow(limit, perMs, 'any'),
    cost,
  }
  return (source) => {
    const flow = asFlow(source)
    if (flow.isHandled)
      throw new PipelineError(
        'rateLimit() stands after the handler, where it limits no call: move it before the handler',
      )
    return new DerivedFlow(flow.clock, (scope) => {
      const limiter = new RateLimiter(flow, scope, rate)
      return new Offers(limiter, scope, undefined, limiter.credit)
    })
  }
}
