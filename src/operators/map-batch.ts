import type { Observable } from 'rxjs'
import { checkArguments } from '../contract/arguments.js'
import { BatchError } from '../contract/batch-error.js'
import type { Delivery } from '../contract/delivery.js'
import { describeValue, InvalidOptionError, PipelineError } from '../contract/errors.js'
import type { Flow } from '../contract/flow.js'
import { checkOptions } from '../contract/options.js'
import { type DeliveryHandle, deliveriesOf } from '../engine/claims/delivery.js'
import { type Lane, type Leaving, stageOperator } from '../engine/stages/stage.js'
import { StageWork } from '../engine/stages/stage-work.js'
import type { Deliveries } from '../engine/work/recovery.js'
import { allOf, hasPromises } from '../engine/work/results.js'
import { type MapPayloadOptions, stageRules } from './map-payload.js'

/** The options of `mapPayload`. `concurrency` and `prefetch` count batches, and `timeoutMs` holds for one call. */
export interface MapBatchOptions extends MapPayloadOptions {}

/**
 * A stage behind `batch`, with one call for each batch. `map` returns one result for each payload, in their order. Each delivery then
 * goes on alone, with its result as the payload. Meanwhile the lane makes its next call, so the stage holds up to two batches for each lane.
 *
 * If `map` fails, it runs again with fewer members, as the handler of a batch does, and a `BatchError` shortens that search. To fail
 * only one member, call `fail` on its delivery: its result is then ignored. A wrong number of results fails all members.
 *
 * @example
 * ```ts
 * pipe(texts.source(), batch({ size: 64, withinMs: 50 }), mapBatch((all) => embed(all), { concurrency: 4 }), mergeMap(save, 8))
 * ```
 */
export function mapBatch<T, R>(
  map: (payloads: T[], deliveries: Delivery<T>[]) => readonly R[] | PromiseLike<readonly R[]>,
  options: MapBatchOptions,
): (source: Observable<readonly Delivery<T>[]>) => Flow<Delivery<Awaited<R>>> {
  checkArguments('mapBatch(map, { concurrency })', { map }, options)
  const { name, concurrency, ordered, timeoutMs, prefetch = 0 } = checkOptions(options, 'mapBatch', stageRules) ?? {}
  if (concurrency === undefined) throw new InvalidOptionError('mapBatch.concurrency', undefined, 'given')
  const work = async (members: Delivery<T>[]): Promise<readonly unknown[]> => {
    const payloads = members.map(({ payload }) => payload)
    // The function may change its arrays.
    const returned = await map(payloads, [...members])
    const results = hasPromises(returned) ? await allOf(returned) : returned
    if (Array.isArray(results) && results.length === members.length) return results
    const found = Array.isArray(results) ? `${results.length} results` : describeValue(results)
    throw new BatchError(
      new PipelineError(
        `the function of mapBatch() must return one result for each of ${members.length} payloads, but has returned ${found}`,
      ),
    )
  }
  const mapInLane = async (batch: readonly DeliveryHandle<T>[], lane: Lane): Promise<Leaving> => {
    const members = batch.flatMap((delivery) => lane.enter(delivery) ?? [])
    if (members.length === 0) return []
    const byClaim = new Map(batch.map((delivery) => [delivery.held, delivery]))
    const leaving: (Promise<void> | undefined)[] = []
    const onResult = (results: readonly unknown[], called: Deliveries): void => {
      for (const [index, { held, settled }] of called.entries()) {
        if (settled) continue
        held.stage()
        leaving.push(lane.put((byClaim.get(held) as DeliveryHandle<T>).with(results[index])))
      }
    }
    await new StageWork<Delivery<T>[], readonly unknown[]>(members, { timeoutMs, work, onResult }, lane).run(members)
    return leaving
  }
  return stageOperator({
    operator: 'mapBatch',
    name,
    concurrency,
    ordered,
    prefetch,
    check: assertBatch,
    work: mapInLane,
  })
}

function assertBatch(value: unknown): void {
  if (Array.isArray(value) && deliveriesOf(value).length === value.length) return
  const found = Array.isArray(value) || deliveriesOf(value).length === 0 ? describeValue(value) : 'one delivery'
  throw new PipelineError(`mapBatch() takes batches, but its source has emitted ${found}. Put batch() before it`)
}
