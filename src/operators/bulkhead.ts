/**
 * The operator `bulkhead`. `keys/key-isolator.ts` runs one subscription.
 */
import type { Observable } from 'rxjs'
import { checkArguments, notAsync } from '../contract/arguments.js'
import type { Delivery } from '../contract/delivery.js'
import type { Flow } from '../contract/flow.js'
import { checkOptions, integer, type Rules } from '../contract/options.js'
import { prefetchRule } from '../engine/lanes/prefetch.js'
import { KeyFinder, type KeyOptions } from './keys/key.js'
import { KeyIsolator } from './keys/key-isolator.js'
import { keyedOperator } from './keys/keyed-waits.js'

export interface BulkheadOptions<T = unknown> extends KeyOptions<T> {
  /** How many messages or parts of one key may be in flight downstream. Each member of a batch counts. */
  readonly concurrency: number
  /**
   * How many messages may wait here, whole or with some of their parts, while it looks for other keys. Each further one takes the place of
   * a lane, so a longer backlog of one key blocks the others. 0 to 10,000. Default 1,000.
   *
   * A crash costs each waiting message an attempt. So a waiting message also takes the place of a lane if it has lost a lease before, or
   * if its queue has a `maxDeliveries` below 3.
   */
  readonly lookAhead?: number
  /**
   * When the waiting payloads have more bytes than this, it requests no more. Open requests may still bring one for each lane. A split
   * pauses when its waiting parts have a 64th of these bytes. Default 32 MiB.
   */
  readonly lookAheadBytes?: number
}

export const DEFAULT_BOUNDS = { lookAhead: 1_000, lookAheadBytes: 32 * 2 ** 20 }

const RULES = {
  concurrency: integer(1),
  by: notAsync,
  lookAhead: prefetchRule,
  lookAheadBytes: integer(1),
} satisfies Rules<BulkheadOptions>

/**
 * Keeps one key from taking all lanes: at most `concurrency` of its messages or parts are in flight downstream, until they are settled.
 * Its other deliveries wait here, and those of other keys pass them.
 *
 * ```text
 * bulkhead({ concurrency: 1 }), mergeMap(save, 2). a, b and c have one key, and x has another
 * queue   abcx
 * key 1   a===b===c===
 * key 2   ---x===
 * ```
 *
 * The bound holds in this process, also for a key that is alone. Pipelines that use the same operator share it. For a bound on whole
 * messages in all processes, give the queue a `perKey.concurrency`.
 *
 * **Splits.** When 64 parts of a message wait, or `concurrency` if that is more, only the split of that message pauses. It keeps its lane.
 * In a pipeline with a bulkhead, the open splits of a stage take turns.
 *
 * **Order.** The deliveries of a key pass in the order of their arrival. Unlike `oneAtATime`, it restores no order after a release.
 *
 * **A failure** frees the delivery's place. `retryInPlace` keeps that place, and so does a `RetryAfter` that waits in its lane.
 *
 * **A stop** releases the waiting messages at once. For `drainMs`, parts and the results of stages go on. The source cannot have `autoAck`.
 *
 * @example
 * ```ts
 * pipe(files.source(), flatMapPayload(rowsOf, { concurrency: 8 }), bulkhead({ concurrency: 4 }), mergeMap(save, 16))
 * ```
 */
export function bulkhead(
  options: BulkheadOptions & { readonly by?: never },
): <T>(source: Observable<Delivery<T>>) => Flow<Delivery<T>>
/**
 * Bounds each key that `by` returns. `by` ties the operator to one type of payload. A `RetryAfter` still cools the `key` of the message.
 *
 * @example
 * ```ts
 * pipe(pages.source(), bulkhead({ concurrency: 2, by: (d) => d.payload.host }), mergeMap(crawl, 32))
 * ```
 */
export function bulkhead<T>(options: BulkheadOptions<T>): (source: Observable<Delivery<T>>) => Flow<Delivery<T>>
export function bulkhead<T>(options: BulkheadOptions<T>): (source: Observable<Delivery<T>>) => Flow<Delivery<unknown>> {
  checkArguments('bulkhead({ concurrency })', {}, options)
  checkOptions(options, 'bulkhead', RULES, { required: ['concurrency'] })
  const {
    concurrency,
    by,
    lookAhead = DEFAULT_BOUNDS.lookAhead,
    lookAheadBytes = DEFAULT_BOUNDS.lookAheadBytes,
  } = options
  const subject = { name: 'bulkhead', kind: 'limit', operator: 'bulkhead' } as const
  const plan = {
    subject,
    keys: new KeyFinder('bulkhead', by),
    concurrency,
    lookAhead,
    lookAheadBytes,
    queues: new Map(),
  }
  return keyedOperator('bulkhead', (flow, scope) => new KeyIsolator(plan, flow, scope))
}
