/** Types as a user of the release 45f73e93 wrote them, where later options, parameters and kinds of items could get in their way. */
import {
  type BatchOptions,
  batch,
  broadcast,
  type Delivery,
  type Enqueued,
  type EnqueueOptions,
  type Flow,
  type ForwardTarget,
  flatMapPayload,
  type MapPartsOptions,
  type MappedParts,
  mapBatch,
  mapParts,
  mapPayload,
  mergeMap,
  type OneAtATimeOptions,
  oneAtATime,
  pipe,
  type Queue,
  rateLimit,
  type ToQueueOptions,
  toQueue,
} from 'millrace'
import { expectTypeOf, it } from 'vitest'

declare const words: Queue<string>
declare const word: Delivery<string>
declare function query<Row = { id: number }>(sql: string): Promise<Row[]>

it('a split keeps the type of its items, also of generic ones and of those with a cursor', () => {
  const flatten = <T>(lists: Flow<Delivery<T[]>>): Flow<Delivery<T>> => flatMapPayload((list: T[]) => list)(lists)
  const letters = mapPayload((word: string) => [...word])
  expectTypeOf(pipe(words.source(), letters, flatten)).toEqualTypeOf<Flow<Delivery<string>>>()
  const pages = flatMapPayload((cursor: string) => [{ cursor }], { cleanUp: (cursor) => cursor.length })
  expectTypeOf(pipe(words.source(), pages)).toEqualTypeOf<Flow<Delivery<{ cursor: string }>>>()
})

it('mapParts gives the whole and the results, and a program may extend its options', () => {
  interface Chunking extends MapPartsOptions {
    readonly separator: string
  }
  const options: Chunking = { separator: ' ', maxResults: 10 }
  const measure = mapPayload((part: string) => part.length)
  const lengths = mapParts((text: string) => text.split(options.separator), measure, options)
  expectTypeOf(pipe(words.source(), lengths)).toEqualTypeOf<Flow<Delivery<MappedParts<string, number>>>>()
})

it('mapBatch passes errors on as results, and its function may have a third parameter of its own', () => {
  const parse = (texts: string[], _: Delivery<string>[], radix = 10): (number | Error)[] =>
    texts.map((text) => Number.parseInt(text, radix) || new Error(text))
  const parsed = pipe(words.source(), batch({ size: 2, withinMs: 1 }), mapBatch(parse, { concurrency: 1 }))
  expectTypeOf(parsed).toEqualTypeOf<Flow<Delivery<number | Error>>>()
})

it('rateLimit and oneAtATime infer their deliveries, and broadcast needs no options', () => {
  const lengths = pipe(
    words.source(),
    rateLimit({ limit: 10, perMs: 1_000, cost: ({ payload }) => payload.length }),
    oneAtATime({ by: ({ payload }) => payload[0] }),
    broadcast([mergeMap(({ payload }: Delivery<string>) => payload.length, 1)]),
  )
  expectTypeOf(lengths).toEqualTypeOf<Flow<number>>()
})

it('a program may wrap enqueue, and name the types of the arguments of toQueue', () => {
  const enqueue = (word: string, options?: EnqueueOptions): Promise<Enqueued> => words.enqueue(word, options)
  const target: ForwardTarget<string> = words
  const options: ToQueueOptions = { afterAbort: 'keep', whenStopped: 'cut' }
  expectTypeOf(toQueue(words.source(), [target, words], options)).resolves.toHaveProperty('stopped')
  expectTypeOf(enqueue).toExtend<Queue<string>['enqueue']>()
})

it('a split may return the rows of a generic function, whose type argument has a default', () => {
  const rows = flatMapPayload((sql: string) => query(sql))
  expectTypeOf(pipe(words.source(), rows)).toEqualTypeOf<Flow<Delivery<{ id: number }>>>()
  const tables = mapParts(
    (sql: string) => query(sql),
    (parts) => parts,
  )
  expectTypeOf(pipe(words.source(), tables)).toEqualTypeOf<Flow<Delivery<MappedParts<string, { id: number }>>>>()
})

it('a program may call the function by of its options', () => {
  const orderKey = ({ by }: OneAtATimeOptions<string>) => by?.(word)
  const batchKey = async ({ by }: BatchOptions<string>) => by?.(word)
  expectTypeOf(orderKey).returns.toEqualTypeOf<string | number | undefined>()
  expectTypeOf(batchKey).returns.resolves.toEqualTypeOf<string | number | undefined>()
})

it('a wrapper takes its types from an operator', () => {
  const handling: typeof mergeMap = (handler, n, options) => mergeMap(handler, n, { ...options, timeoutMs: 9 })
  const mapping: typeof mapBatch = (map, options) => mapBatch(map, options)
  expectTypeOf(handling(({ payload }: Delivery<string>) => payload.length, 2)).returns.toEqualTypeOf<Flow<number>>()
  expectTypeOf<Parameters<typeof mapping>[1]['concurrency']>().toEqualTypeOf<number>()
})
