import { concatMap, type Delivery, type Flow, mergeMap, type QueueSource } from 'millrace'
import { firstValueFrom, lastValueFrom, NEVER, type Observable, take, takeUntil } from 'rxjs'
import { expectTypeOf, it } from 'vitest'

declare const source: QueueSource<string>
declare function ship(order: Delivery<string>): Promise<void>

it('an RxJS operator can follow a handler that returns nothing, inside a generic call', () => {
  expectTypeOf(lastValueFrom(source.pipe(mergeMap(ship, 2), take(3)))).toEqualTypeOf<Promise<void>>()
  expectTypeOf(firstValueFrom(source.pipe(concatMap(ship), takeUntil(NEVER)))).toEqualTypeOf<Promise<void>>()
})

it('a declared type still guides the handler, and toPromise keeps its type', () => {
  const flow: Flow<{ state: 'shipped' }> = source.pipe(
    take(1),
    mergeMap(() => ({ state: 'shipped' }), 1),
  )
  expectTypeOf(flow.toPromise()).toEqualTypeOf<Promise<{ state: 'shipped' } | undefined>>()
})

it('a flow that a program makes by hand needs only the toPromise of RxJS', () => {
  type Made<T> = Observable<T> & Pick<Flow<T>, 'pipe' | typeof Symbol.asyncIterator>
  const asFlow = <T>(made: Made<T>): Flow<T> => made
  expectTypeOf(asFlow<string>).returns.toExtend<Observable<string>>()
})
