import type { Observable } from 'rxjs'
import { checkArguments } from '../contract/arguments.js'
import type { Delivery } from '../contract/delivery.js'
import type { Flow, Operator } from '../contract/flow.js'
import { checkOptions, has, integer, type Rules } from '../contract/options.js'
import type { Reader } from '../engine/async/reader.js'
import type { DeliveryHandle } from '../engine/claims/delivery.js'
import { asFlow, type BaseFlow, DerivedFlow } from '../engine/flow/flow.js'
import { Offers } from '../engine/rxjs/offers.js'
import type { Items } from '../engine/stages/items.js'
import { Rejoin } from '../engine/stages/rejoin.js'
import { split as splitMessage } from '../engine/stages/split.js'
import { beforeHandler, type Lane, stageOperator } from '../engine/stages/stage.js'
import { type CleanUpOption, type FlatMapPayloadOptions, splitRules } from './flat-map-payload.js'

/** The options of `flatMapPayload` hold for the split. */
export interface MapPartsOptions extends Omit<FlatMapPayloadOptions, 'ordered'> {
  /** How many results one message may have, because they stay in memory. With more, it becomes a dead letter. Default 100,000. */
  readonly maxResults?: number
}

/** The payload of a message whose parts are done. */
export interface MappedParts<T, R> {
  /** The payload as it was before the split. */
  readonly whole: T
  /** The payloads that have left the inner pipeline, in the order of the split. Empty if that pipeline ends with a handler. */
  readonly parts: R[]
  /** For each of `parts`, the index of the item that it comes from. An item that a filter has dropped has no entry. */
  readonly indexes: number[]
}

/** The payload in a value of the inner pipeline: a delivery, or a batch. */
type PayloadOf<V> = V extends Delivery<infer R> | readonly Delivery<infer R>[] ? R : never

const { ordered: _, ...unordered } = splitRules
const RULES = { ...unordered, maxResults: integer(1) } satisfies Rules<MapPartsOptions & CleanUpOption<never>>

/**
 * A stage that splits each message, sends the parts through a pipeline, and goes on with the whole message when its parts are done.
 *
 * `split` and the parts behave as in `flatMapPayload`. `through` builds one pipeline for the parts of all messages, so a batch in it may
 * hold parts of several. It may have stages, branches and further splits. If you need no results, end it with a handler.
 *
 * Messages go on in the order in which their parts end. A message without parts goes on at once. If a later step fails, the next attempt
 * repeats all parts. The flow claims at most twice as many messages as the inner pipeline can hold parts, besides those of the split.
 *
 * @example
 * ```ts
 * pipe(
 *   documents.source(),
 *   mapParts(pagesOf, (pages) => pipe(pages, mapPayload(summarise, { concurrency: 8 }))),
 *   mergeMap(({ payload }) => saveSummary(payload.whole, payload.parts.join('\n')), 4),
 * )
 * ```
 */
export function mapParts<T, P, V>(
  split: (payload: T, delivery: Delivery<T>) => Items<P> | PromiseLike<Items<P>>,
  through: Operator<Delivery<P>, V>,
  options: MapPartsOptions & CleanUpOption<T> = {},
): (source: Observable<Delivery<T>>) => Flow<Delivery<MappedParts<T, PayloadOf<V>>>> {
  checkArguments('mapParts(split, through, { concurrency })', { split, through }, options)
  const {
    name,
    concurrency = 1,
    prefetch = 0,
    timeoutMs,
    cleanUp,
    maxResults = 100_000,
  } = checkOptions(options, 'mapParts', RULES)

  function innerOf(flow: BaseFlow<Delivery<T>>, rejoin: Rejoin): BaseFlow<unknown> {
    const plan = { itemsOf: split, timeoutMs, cleanUp, begin: (whole: DeliveryHandle<T>) => rejoin.begin(whole) }
    const work = async (whole: DeliveryHandle<T>, lane: Lane): Promise<void> => {
      await splitMessage(whole, lane, plan)
      lane.timer?.enter('heldUp')
      await rejoin.whenRoom()
    }
    const inner = through(
      stageOperator<DeliveryHandle<T>, P>({ operator: 'mapParts', name, concurrency, ordered: false, prefetch, work })(
        flow,
      ),
    )
    has('a flow', 'subscribe')(inner, 'the result of mapParts.through')
    return asFlow(inner, flow.clock)
  }

  return (source) => {
    const flow = beforeHandler('mapParts', source)
    return new DerivedFlow(flow.clock, (scope) => {
      const { handover, source } = new Rejoin((rejoin) => innerOf(flow, rejoin), scope, maxResults)
      return new Offers(handover, scope, undefined, source.credit) as Reader<unknown> as Reader<never>
    })
  }
}
