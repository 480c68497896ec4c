import { batch, type Flow, handle, mergeMap, pipe, type QueueSource } from 'millrace'
import * as rx from 'rxjs'
import { describe, expectTypeOf, it } from 'vitest'

declare const source: QueueSource<string>

describe('the pipe of a source', () => {
  it('returns a flow behind our operators, and an Observable behind those of RxJS', () => {
    const lengths = source.pipe(mergeMap(({ payload }) => payload.length, 2))
    expectTypeOf(lengths).toEqualTypeOf<Flow<number>>()
    expectTypeOf(lengths.pipe(rx.map(String), rx.take(1))).toEqualTypeOf<rx.Observable<string>>()
    const mixed = source.pipe(
      rx.tap(() => {}),
      mergeMap(({ payload }) => payload, 2),
    )
    expectTypeOf(mixed).toEqualTypeOf<Flow<string>>()
  })
})

describe('handle', () => {
  it('infers the delivery and the result', () => {
    const lengths = source.pipe(
      rx.mergeMap(
        handle(async ({ payload }) => payload.length),
        4,
      ),
    )
    const sizes = pipe(
      source,
      batch({ size: 2, withinMs: 1 }),
      rx.concatMap(handle((members) => rx.of(members.length))),
    )
    expectTypeOf(lengths).toEqualTypeOf<rx.Observable<number>>()
    expectTypeOf(sizes).toEqualTypeOf<Flow<number>>()
  })
})
