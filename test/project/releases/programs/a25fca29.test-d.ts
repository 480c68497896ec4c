/** Types as a user of the release a25fca29 wrote them, where the options and the forms of later stages could get in their way. */
import {
  BatchError,
  broadcast,
  type Delivery,
  type FlatMapPayloadOptions,
  type Flow,
  flatMapPayload,
  type MapPayloadOptions,
  mapPayload,
  merge,
  mergeMap,
  pipe,
  type Queue,
  RetryAfter,
  route,
  toQueue,
} from 'millrace'
import { type Observable, of } from 'rxjs'
import { expectTypeOf, it } from 'vitest'

declare const numbers: Queue<number>
declare const words: Queue<string>
declare const deliveries: readonly Delivery<number>[]
declare const signal: AbortSignal

it('a stage takes an Observable for its result, and a plain mapPayload for a value', () => {
  const staged = mapPayload((n: number) => of(String(n)), { concurrency: 2 })
  expectTypeOf(pipe(numbers.source(), staged)).toEqualTypeOf<Flow<Delivery<string>>>()
  const plain = mapPayload((n: number) => of(n))
  expectTypeOf(pipe(numbers.source(), plain)).toEqualTypeOf<Flow<Delivery<Observable<number>>>>()
})

it('a split takes a list, a generator and a promise of either', () => {
  async function* lines(n: number): AsyncGenerator<string> {
    yield String(n)
  }
  const splits = [
    flatMapPayload((n: number) => [String(n)]),
    flatMapPayload(async (n: number) => new Set([String(n)])),
    flatMapPayload(lines, { concurrency: 2, ordered: true }),
  ]
  for (const split of splits) expectTypeOf(pipe(numbers.source(), split)).toEqualTypeOf<Flow<Delivery<string>>>()
})

it('a program may extend the options of a stage', () => {
  interface Step extends MapPayloadOptions {
    readonly label: string
  }
  interface Split extends FlatMapPayloadOptions {
    readonly separator: string
  }
  const step: Step = { label: 'resize', concurrency: 2, ordered: true, timeoutMs: 1 }
  const split: Split = { separator: ',' }
  expectTypeOf(step.concurrency).toEqualTypeOf<number>()
  expectTypeOf(split.concurrency).toEqualTypeOf<number | undefined>()
})

it('branches give the union of their results, and route needs a branch for each name', () => {
  const even = mergeMap(async ({ payload }: Delivery<number>) => payload, 1)
  const odd = mergeMap(async ({ payload }: Delivery<number>) => String(payload), 1)
  const parity = ({ payload }: Delivery<number>): 'even' | 'odd' => (payload % 2 ? 'odd' : 'even')
  expectTypeOf(pipe(numbers.source(), route(parity, { even, odd }))).toEqualTypeOf<Flow<number | string>>()
  expectTypeOf(pipe(numbers.source(), broadcast([even, odd]))).toEqualTypeOf<Flow<number | string>>()
  // @ts-expect-error The branch `odd` is missing.
  route(parity, { even })
})

it('merge takes plain sources, and toQueue its options without a map', () => {
  const merged = merge([numbers.source(), [numbers.source(), { weight: 2 }]], { signal })
  expectTypeOf(merged).toEqualTypeOf<Flow<Delivery<number>>>()
  void toQueue(merged, numbers, { signal })
  void toQueue(merged, words, ({ payload }) => String(payload), { signal })
  // @ts-expect-error The target takes other payloads.
  void toQueue(merged, words, { signal })
})

it('the errors of a handler take their options', () => {
  const options: ErrorOptions = { cause: new Error('busy') }
  expectTypeOf(new RetryAfter(1_000, options)).toEqualTypeOf<RetryAfter>()
  expectTypeOf(new BatchError(options.cause, { failed: deliveries }).failed).toEqualTypeOf<
    readonly Delivery<unknown>[] | undefined
  >()
})
