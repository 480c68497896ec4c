/**
 * The operator `oneAtATime`. `keys/key-sequencer.ts` runs one subscription.
 */

import type { Observable } from 'rxjs'
import { checkArguments, notAsync } from '../contract/arguments.js'
import type { Delivery } from '../contract/delivery.js'
import type { Flow } from '../contract/flow.js'
import { checkOptions, type Rules } from '../contract/options.js'
import { prefetchRule } from '../engine/lanes/prefetch.js'
import { type Key, KeyFinder, type KeyOptions } from './keys/key.js'
import { KeySequencer } from './keys/key-sequencer.js'
import { keyedOperator } from './keys/keyed-waits.js'

/** `K` is the result of `by`. */
export interface OneAtATimeOptions<T = unknown, K = string | number | undefined> extends KeyOptions<T, K> {
  /**
   * How many more messages or parts it takes than the lanes behind it request, to find other keys after a busy one. When they all wait,
   * it claims nothing until one goes on, so a long run of one key holds the other keys up. Default 100.
   *
   * A crash costs each waiting message an attempt. So it stops looking ahead while a message waits that has few attempts left.
   */
  readonly lookAhead?: number
}

const RULES = { by: notAsync, lookAhead: prefetchRule } satisfies Rules<OneAtATimeOptions>

/**
 * Lets a message or a part pass when the one before it with the same key has ended: its last handler is done, and the store has
 * confirmed the settlement of a whole message. Deliveries of other keys go on meanwhile. Pipelines that use the same operator share its keys.
 *
 * It keeps the order in which deliveries reach it, in this process. So the stages before it are `ordered` by default, back to the last
 * `route`, `broadcast` or `mapParts`. For an order across processes and attempts, give the queue `perKey: { concurrency: 1 }`.
 *
 * **A failure.** `retryInPlace` keeps the turn. A message that goes back for a later attempt, or becomes a dead letter, loses its turn, and
 * the next of its key goes on. To wait for that attempt could block the key for ever, because another process may get it.
 *
 * **A release.** When a message goes back to its old position, at a pause, a `RetryAfter` or an open circuit, say, the messages that wait
 * for it go back too, and so keep their order. Parts and the results of `mapParts` stay, because finished parts would be repeated.
 * A broker without `key` has no old position. So there a `RetryAfter` keeps the order only with `inPlace`.
 *
 * **A stop** gives the waiting messages back at once. For `drainMs`, those that a stage has begun go on in their order.
 * The source cannot have `autoAck`.
 *
 * @example
 * ```ts
 * pipe(events.source(), oneAtATime(), retryInPlace({ times: 5 }), mergeMap(apply, 16))
 * ```
 */
export function oneAtATime(
  options?: OneAtATimeOptions & { readonly by?: never },
): <T>(source: Observable<Delivery<T>>) => Flow<Delivery<T>>
/**
 * Keeps the order of the keys that `by` returns. `by` ties the operator to one type of payload.
 *
 * @example
 * ```ts
 * pipe(files.source(), flatMapPayload(rowsOf), oneAtATime({ by: (d) => d.payload.account }), mergeMap(book, 16))
 * ```
 */
export function oneAtATime<T>(
  options: OneAtATimeOptions<T, Key>,
): (source: Observable<Delivery<T>>) => Flow<Delivery<T>>
export function oneAtATime<T>(
  options: OneAtATimeOptions<T, Key> = {},
): (source: Observable<Delivery<T>>) => Flow<Delivery<unknown>> {
  checkArguments('oneAtATime({ by })', {}, options)
  const { by, lookAhead = 100 } = checkOptions(options, 'oneAtATime', RULES)
  const subject = { name: 'oneAtATime', kind: 'limit', operator: 'oneAtATime' } as const
  const plan = { subject, keys: new KeyFinder('oneAtATime', by), concurrency: 1, lookAhead, queues: new Map() }
  return keyedOperator('oneAtATime', (flow, scope) => new KeySequencer(plan, flow, scope))
}
