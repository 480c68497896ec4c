/** Types as a user of the release 6f59bc4 wrote them. */
import {
  batch,
  type DeadLetterOptions,
  type Delivery,
  deadLetter,
  type Flow,
  type Limits,
  type Processed,
  pipe,
  process,
  type Queue,
  type QueueDriver,
  type QueueStats,
  type Reply,
  refused,
  replied,
} from 'millrace'
import { type AsyncMarbleHelpers, asyncMarbles } from 'millrace/testing'
import { expectTypeOf, it } from 'vitest'
import './6f59bc4.test.js'

interface Order {
  readonly cents: number
}
declare const orders: Queue<Order>
declare const names: Queue<string>
declare const driver: QueueDriver

it('process emits a Processed', () => {
  const ends = pipe(
    orders.source(),
    process(({ payload }) => payload.cents, 1),
  )
  expectTypeOf(ends).toEqualTypeOf<Flow<Processed<Order, number>>>()
})

it('when of deadLetter knows the payload', () => {
  deadLetter({ to: orders, when: (_error, { payload }) => expectTypeOf(payload).toEqualTypeOf<Order>() })
  deadLetter<Order>({ when: (_error, { payload }) => expectTypeOf(payload).toEqualTypeOf<Order>() })
  deadLetter({ when: (_error, delivery: Delivery<Order>) => delivery.payload.cents > 0 })
  const rule: DeadLetterOptions<Order> = { when: (_error, { payload }) => payload.cents > 0 }
  pipe(orders.source(), deadLetter(rule), deadLetter<Order>())
})

it('a stored batch serves any payload', () => {
  const inTens = batch({ size: 10, withinMs: 100 })
  expectTypeOf(pipe(orders.source(), inTens)).toEqualTypeOf<Flow<Delivery<Order>[]>>()
  expectTypeOf(pipe(names.source(), inTens)).toEqualTypeOf<Flow<Delivery<string>[]>>()
})

it('a verb of a driver answers with a Reply', () => {
  const stats = (): Reply<QueueStats> => driver.stats()
  const wrapped = { ...driver, stats, pause: () => replied(undefined), resume: () => refused(new Error('down')) }
  expectTypeOf(wrapped).toExtend<QueueDriver>()
})

it('asyncMarbles gives AsyncMarbleHelpers', () => {
  expectTypeOf(asyncMarbles((helpers: AsyncMarbleHelpers) => helpers.flush())).toEqualTypeOf<Promise<void>>()
})

it('limits need no maxClaimed', () => {
  expectTypeOf({ maxLength: 5, maxBytes: null, maxPayloadBytes: 1_024, whenFull: 'reject' } as const).toExtend<Limits>()
})
