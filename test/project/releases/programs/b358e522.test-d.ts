/** Types as a user of the release b358e522 wrote them, where later options, parameters and members could get in their way. */
import {
  type BulkheadOptions,
  broadcast,
  bulkhead,
  type CircuitBreakerOptions,
  type ConsumeOptions,
  checkpoint,
  type Delivery,
  type Flow,
  flatMapPayload,
  gracefulShutdown,
  type KeyedRateLimitOptions,
  type MappedParts,
  mapParts,
  mapPayload,
  mergeMap,
  pipe,
  type Queue,
  type RetryInPlaceOptions,
  rateLimit,
  run,
  type SetAsideOptions,
  type SinkOptions,
  type StepOptions,
  through,
  toQueue,
} from 'millrace'
import { expectTypeOf, it } from 'vitest'

interface Row {
  readonly sku: string
}
declare const files: Queue<string>
declare const badRows: Queue<Row>
declare function rowsOf(path: string): AsyncIterable<Row>

it('a resumable split infers its rows, also beside checkpoints, and its options get that type', () => {
  async function* pages(path: string) {
    yield* rowsOf(path)
    yield checkpoint({ page: 2 })
  }
  const setAside: SetAsideOptions<Row> = { to: badRows, max: 5, when: async (error, { id }) => id === String(error) }
  const split = flatMapPayload(pages, { resumable: { by: ({ sku }) => sku }, setAside })
  expectTypeOf(pipe(files.source(), split)).toEqualTypeOf<Flow<Delivery<Row>>>()
})

it('the functions of a split may have further parameters of their own', () => {
  const read = (path: string, _: Delivery<string>, separator = ',') => path.split(separator)
  const idOf = (cell: string, prefix = 'cell') => prefix + cell
  const cells = flatMapPayload(read, { resumable: { by: idOf } })
  expectTypeOf(pipe(files.source(), cells)).toEqualTypeOf<Flow<Delivery<string>>>()
})

it('a program may write the payload of mapParts, as a test of its last step does', () => {
  const summarise = ({ whole, parts }: MappedParts<string, number>) => `${whole}: ${parts.length}`
  summarise({ whole: 'a.csv', parts: [1], indexes: [0] })
  const lengths = mapParts(
    rowsOf,
    mapPayload(({ sku }: Row) => sku.length),
  )
  expectTypeOf(pipe(files.source(), lengths, mapPayload(summarise))).toEqualTypeOf<Flow<Delivery<string>>>()
})

it('a program may keep its options in typed objects, and read their fields', () => {
  const step: StepOptions = { name: 'save', concurrency: 4, timeoutMs: 5_000 }
  const lanes: BulkheadOptions<string> = { concurrency: 2, by: ({ key, payload }) => [key, payload] }
  const limit: KeyedRateLimitOptions<Delivery<string>> = { limit: 2, perMs: 1_000, by: ({ key }) => key }
  const save = mergeMap(({ payload }: Delivery<string>) => payload.length, step)
  expectTypeOf(pipe(files.source(), bulkhead(lanes), rateLimit(limit), save)).toEqualTypeOf<Flow<number>>()
  expectTypeOf(lanes.concurrency * limit.perMs).toEqualTypeOf<number>()
  expectTypeOf<RetryInPlaceOptions['times']>().toEqualTypeOf<number>()
  expectTypeOf<CircuitBreakerOptions['failures']>().toEqualTypeOf<number>()
})

it('a program may spread the options of gracefulShutdown, or replace them in a test', () => {
  const never = new AbortController().signal
  const inTest: ReturnType<typeof gracefulShutdown> = { signal: never, killSignal: never, drainMs: 0 }
  const options: SinkOptions = { ...gracefulShutdown({ drainMs: 1 }), ...inTest, publishReports: true }
  expectTypeOf(run(files.source(), options)).resolves.toHaveProperty('released')
})

it('through and a resumable broadcast infer their values', () => {
  const once = through(async function* (all: AsyncIterable<Delivery<string>>) {
    yield* all
  })
  const branches = broadcast([mergeMap(({ payload }: Delivery<string>) => payload.length, 1)], { resumable: ['count'] })
  expectTypeOf(pipe(files.source(), once, branches)).toEqualTypeOf<Flow<number>>()
})

it('a program may give the shutdown options of its workers to toQueue too', () => {
  const options: ConsumeOptions = gracefulShutdown()
  expectTypeOf(toQueue(files.source(), files, options)).resolves.toHaveProperty('released')
})
