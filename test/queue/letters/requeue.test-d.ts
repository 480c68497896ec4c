import type { Queue, RequeueReport } from 'millrace'
import { expectTypeOf, it } from 'vitest'

interface Mail {
  readonly tenant: string
  readonly to: string
}
interface Order {
  readonly tenant: string
  readonly amount: number
}
declare const mails: Queue<Mail>
declare const orders: Queue<Order>
declare const refused: Queue<unknown>

it('requeueAll can be called on a union of queues', async () => {
  for (const { deadLetters } of [mails, orders]) {
    expectTypeOf(await deadLetters.requeueAll()).toEqualTypeOf<number>()
    await deadLetters.requeueAll(({ payload }) => {
      expectTypeOf(payload).toEqualTypeOf<Mail | Order | undefined>()
      return payload?.tenant === 'acme'
    })
    expectTypeOf(await deadLetters.requeue('a')).toEqualTypeOf<boolean>()
  }
})

it('the filter of one queue has its payload, also in a generic function', async () => {
  await orders.deadLetters.requeueAll(({ payload }) => payload?.amount === 25)
  // @ts-expect-error: an order has no such field
  await orders.deadLetters.requeueAll(({ payload }) => payload?.to === 'ada')
  const requeueIf = <T>(queue: Queue<T>, isChosen: (payload: T | undefined) => boolean) =>
    queue.deadLetters.requeueAll(({ payload }) => isChosen(payload))
  expectTypeOf(requeueIf(orders, Boolean)).toEqualTypeOf<Promise<number>>()
})

it('a repair declares the type of the stored input', async () => {
  const repair = (order: { euros: number }) => ({ ...order, tenant: 'acme' })
  expectTypeOf(await orders.deadLetters.requeue('a', { repair })).toEqualTypeOf<boolean>()
  expectTypeOf(await orders.deadLetters.requeue('a', { from: refused, repair })).toEqualTypeOf<RequeueReport>()
})

it('a repair may also declare the payload of its queue, or cast its input', async () => {
  await orders.deadLetters.requeue('a', { repair: (order: Order) => ({ ...order, amount: 25 }) })
  // An earlier version of the program may have stored another type.
  await orders.deadLetters.requeue('a', { repair: (order) => ({ amount: (order as { euros: number }).euros }) })
})
