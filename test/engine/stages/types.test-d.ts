import {
  type BatchOptions,
  batch,
  broadcast,
  type Delivery,
  type FlatMapPayloadOptions,
  type Flow,
  flatMapPayload,
  type MappedParts,
  mapBatch,
  mapParts,
  mapPayload,
  mergeMap,
  pipe,
  type QueueSource,
  route,
} from 'millrace'
import { of } from 'rxjs'
import { expectTypeOf, it } from 'vitest'

type Event = { kind: 'click' | 'order'; id: number }
declare const files: QueueSource<Event[]>

it('infers the payloads through all stages and branches', () => {
  const flow = pipe(
    files,
    flatMapPayload((events) => events),
    mapPayload(async (event) => ({ ...event, name: 'tea' }), { concurrency: 8 }),
    route(({ payload }) => payload.kind, {
      click: (clicks) =>
        pipe(
          clicks,
          batch({ size: 5, withinMs: 1 }),
          mergeMap((all) => all.length, 2),
        ),
      order: broadcast([mergeMap(({ payload }) => payload.name, 4), mergeMap(({ payload }) => payload.id > 0, 1)]),
    }),
  )
  expectTypeOf(flow).toEqualTypeOf<Flow<number | string | boolean>>()
})

it('takes the value of an Observable in a stage with lanes', () => {
  const stage = mapPayload((events: Event[]) => of(events.length), { concurrency: 1 })
  expectTypeOf(pipe(files, stage)).toEqualTypeOf<Flow<Delivery<number>>>()
})

it('takes the items of an async generator', () => {
  const split = flatMapPayload(async function* (events: Event[]) {
    yield* events
  })
  expectTypeOf(pipe(files, split)).toEqualTypeOf<Flow<Delivery<Event>>>()
})

it('refuses a missing branch, lanes without a number, and an Observable of parts', () => {
  const events = pipe(
    files,
    flatMapPayload((all) => all),
  )
  const onlyClicks = { click: mergeMap(() => {}, 1) }
  // @ts-expect-error: an order has no branch.
  route(({ payload }: Delivery<Event>) => payload.kind, onlyClicks)
  // @ts-expect-error: a text is not a number of lanes.
  pipe(events, mapPayload(String, { concurrency: '8' }))
  // @ts-expect-error: an Observable cannot wait for room.
  flatMapPayload(() => of(1))
})

it('infers the payloads of cleanUp and bytesOf', () => {
  const flow = pipe(
    files,
    flatMapPayload((events) => events, { cleanUp: (events) => expectTypeOf(events).toEqualTypeOf<Event[]>() }),
    batch({
      size: 5,
      withinMs: 1,
      bytes: 100,
      bytesOf: ({ payload }) => payload.id,
      by: ({ payload }) => payload.kind,
    }),
  )
  expectTypeOf(flow).toEqualTypeOf<Flow<Delivery<Event>[]>>()
})

it('shares the options of a batch between types of payload, if they have no `by`', () => {
  const ofTexts: Omit<BatchOptions<string>, 'by'> = { size: 1, withinMs: 1 }
  const ofAny: Omit<BatchOptions, 'by'> = ofTexts
  expectTypeOf(pipe(files, batch(ofTexts))).toEqualTypeOf<Flow<Delivery<Event[]>[]>>()
  expectTypeOf(pipe(files, batch({ ...ofAny, by: ({ payload }) => payload.length }))).toEqualTypeOf<
    Flow<Delivery<Event[]>[]>
  >()
})

it('keeps the payloads with options that name no type of payload', () => {
  const splitting: FlatMapPayloadOptions = { concurrency: 2 }
  const batching: Omit<BatchOptions, 'by'> = { size: 5, withinMs: 1 }
  const flow = pipe(
    files,
    flatMapPayload((events) => events, splitting),
    batch(batching),
  )
  expectTypeOf(flow).toEqualTypeOf<Flow<Delivery<Event>[]>>()
})

it('infers the payloads through mapParts and mapBatch', () => {
  const withResults = pipe(
    files,
    mapParts(
      (events) => events,
      (events) =>
        pipe(
          events,
          batch({ size: 5, withinMs: 1 }),
          mapBatch(async (all) => all.map(({ id }) => id), { concurrency: 1 }),
        ),
    ),
  )
  expectTypeOf(withResults).toEqualTypeOf<Flow<Delivery<MappedParts<Event[], number>>>>()
  const withHandler = pipe(
    files,
    mapParts(
      (events) => events,
      (events) =>
        pipe(
          events,
          mergeMap(({ payload }) => payload.id, 2),
        ),
    ),
  )
  expectTypeOf(withHandler).toEqualTypeOf<Flow<Delivery<MappedParts<Event[], never>>>>()
  // @ts-expect-error mapBatch needs batches
  mapBatch((all: Event[][]) => all, { concurrency: 1 })(files)
})
