import { type Delivery, type Flow, mergeMap, mergeMapSettled, pipe, type QueueSource, type Settled } from 'millrace'
import { of } from 'rxjs'
import { describe, expectTypeOf, it } from 'vitest'

declare const source: QueueSource<string>

async function* crawl({ payload }: Delivery<string>) {
  yield payload
  return 7
}

it('an async handler that returns an Observable or a generator has their values as its results', () => {
  expectTypeOf(
    pipe(
      source,
      mergeMap(async () => of(1), 1),
    ),
  ).toEqualTypeOf<Flow<number>>()
  expectTypeOf(
    pipe(
      source,
      mergeMap(async (delivery) => crawl(delivery), 1),
    ),
  ).toEqualTypeOf<Flow<string>>()
  expectTypeOf(
    pipe(
      source,
      mergeMap(async () => [1], 1),
    ),
  ).toEqualTypeOf<Flow<number[]>>()
})

describe('the value of mergeMapSettled', () => {
  it('is what a resumable generator returns, and not its cursor', () => {
    const named = pipe(source, mergeMapSettled(crawl, 1, { resumable: true }))
    expectTypeOf(named).toEqualTypeOf<Flow<Settled<string, number>>>()
    const inline = pipe(
      source,
      mergeMapSettled(
        function* ({ payload }) {
          yield payload
          return payload.length
        },
        1,
        { resumable: true },
      ),
    )
    expectTypeOf(inline).toEqualTypeOf<Flow<Settled<string, number>>>()
  })

  it('is the last yield of another generator', () => {
    const plain = pipe(source, mergeMapSettled(crawl, 1))
    const switchedOff = pipe(source, mergeMapSettled(crawl, 1, { resumable: false }))
    expectTypeOf(plain).toEqualTypeOf<Flow<Settled<string, string>>>()
    expectTypeOf(switchedOff).toEqualTypeOf<Flow<Settled<string, string>>>()
  })

  it('is the last cursor of a resumable Observable', () => {
    const flow = pipe(
      source,
      mergeMapSettled((d) => of(d.payload), 1, { resumable: true }),
    )
    expectTypeOf(flow).toEqualTypeOf<Flow<Settled<string, string>>>()
  })
})
