/** Types as a user of the release a66dfeb3 wrote them, where later parameters and members could get in their way. */
import type { DeadLetter, DeliveryRetryDelay, MessagePage, Queue, RequeueReport } from 'millrace'
import { expectTypeOf, it } from 'vitest'

declare const orders: Queue<{ amount: number }>
declare const mails: Queue<string>
declare const refused: Queue<unknown>

it('a program may send letters back, with or without a repair', () => {
  const { deadLetters } = orders
  expectTypeOf(deadLetters.requeue('a', { payload: { amount: 1 } })).toEqualTypeOf<Promise<boolean>>()
  expectTypeOf(deadLetters.requeue('a', { from: refused, payload: null })).toEqualTypeOf<Promise<RequeueReport>>()
  const sending = deadLetters.requeueAll({ from: refused, filter: ({ payload }) => payload?.amount === 1 })
  expectTypeOf(sending).toEqualTypeOf<Promise<RequeueReport>>()
})

it('a program may switch over all reasons why a letter stays', () => {
  expectTypeOf<RequeueReport['left'][number]['why']>().toEqualTypeOf<
    'claimed' | 'full' | 'id-taken' | 'not-a-message' | 'payload'
  >()
})

it('a program may keep a page of letters, and pass null as its first cursor', () => {
  expectTypeOf(mails.peekPage({ state: 'dead', after: null })).toEqualTypeOf<Promise<MessagePage<string, 'dead'>>>()
  expectTypeOf<MessagePage<string, 'dead'>['items']>().toEqualTypeOf<DeadLetter<string>[]>()
})

it('a retry function may read its delivery', () => {
  const retry: DeliveryRetryDelay = (attempt, _error, delivery) => (delivery ? attempt : 0)
  void mails.work(() => {}, { retry })
})
