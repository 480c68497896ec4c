/** Each stage and handler, as a whole pipeline that calls `work` for each message. */
import {
  batch,
  flatMapPayload,
  mapBatch,
  mapParts,
  mapPayload,
  mergeMap,
  mergeMapSettled,
  type StepOptions,
} from 'millrace'
import * as rx from 'rxjs'

export const acks = mergeMap(() => {}, 1)
const listing = (work) => async (_, delivery) => [await work(delivery)]

export const STEPS: Record<string, (work, options: StepOptions) => rx.OperatorFunction<unknown, unknown>> = {
  mergeMap,
  mergeMapSettled,
  mapPayload: (work, options) => rx.pipe(mapPayload(listing(work), options), acks),
  mapBatch: (work, options) => rx.pipe(batch({ size: 1, withinMs: 0 }), mapBatch(listing(work), options), acks),
  flatMapPayload: (work, options) => rx.pipe(flatMapPayload(listing(work), options), acks),
  mapParts: (work, options) => rx.pipe(mapParts(listing(work), acks, options), acks),
}
