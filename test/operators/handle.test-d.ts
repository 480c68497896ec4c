import { batch, type Flow, handle, pipe, type QueueSource } from 'millrace'
import * as rx from 'rxjs'
import { describe, expectTypeOf, it } from 'vitest'

declare const source: QueueSource<string>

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
    expectTypeOf(lengths).toExtend<rx.Observable<number>>()
    expectTypeOf(sizes).toEqualTypeOf<Flow<number>>()
  })
})
