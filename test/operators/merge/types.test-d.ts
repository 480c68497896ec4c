import { type Delivery, type Flow, merge, mergeMap, pipe, type QueueSource } from 'millrace'
import { expectTypeOf, it } from 'vitest'

declare const orders: QueueSource<{ sku: string }>
declare const refunds: QueueSource<{ amount: number }>

it('merge gives the handler the payload types of all queues', () => {
  pipe(
    merge([[orders, { weight: 2 }], [refunds]]),
    mergeMap(({ payload }) => {
      expectTypeOf(payload).toEqualTypeOf<{ sku: string } | { amount: number }>()
    }, 1),
  )
})

it('merge takes sources with and without options side by side', () => {
  type Both = Flow<Delivery<{ sku: string }> | Delivery<{ amount: number }>>
  expectTypeOf(merge([orders, refunds])).toEqualTypeOf<Both>()
  expectTypeOf(merge([[orders, { weight: 2 }], refunds], { signal: AbortSignal.abort() })).toEqualTypeOf<Both>()
})

it('merge takes priorities and ageing', () => {
  const both = merge([orders, [refunds, { priority: 5 }]], { ageing: { stepMs: 1_000 } })
  expectTypeOf(both).toEqualTypeOf<Flow<Delivery<{ sku: string }> | Delivery<{ amount: number }>>>()
  // @ts-expect-error: ageing needs a step
  merge([orders], { ageing: {} })
})
