/** Types as a user of the release 57a0385 wrote them, where a form of 6f59bc4 could get in their way. */
import {
  type BatchOptions,
  batch,
  consume,
  type DeadLetterOptions,
  type Delivery,
  deadLetter,
  type Flow,
  mapPayload,
  pipe,
  type Queue,
  type SharedSettings,
  type TopicSourceOptions,
} from 'millrace'
import { expectTypeOf, it } from 'vitest'

interface Order {
  readonly cents: number
}
declare const orders: Queue<Order>

it('when of deadLetter gets an unknown payload, unless a type is named', () => {
  deadLetter({ when: (_error, { payload }) => expectTypeOf(payload).toBeUnknown() })
  const when = async (_error: unknown, { attempt }: Delivery<unknown>) => attempt > 1
  pipe(orders.source(), mapPayload(String), deadLetter({ to: orders, when }))
})

it('consume takes a rule for any payload', async () => {
  const rule: DeadLetterOptions<Order> = { to: orders, when: () => true }
  await consume(orders.source(), String, { deadLetter: rule })
  await consume(orders.source(), String, {
    deadLetter: { to: orders, when: (_error, { payload }) => expectTypeOf(payload).toBeUnknown() },
  })
})

it('by of batch knows the payload', () => {
  const options: BatchOptions<Order> = { size: 1, withinMs: 1 }
  const flows = [
    pipe(orders.source(), batch({ size: 1, withinMs: 1, by: ({ payload }) => payload.cents })),
    pipe(orders.source(), batch<Order>({ size: 1, withinMs: 1 })),
    pipe(orders.source(), batch(options)),
  ]
  expectTypeOf(flows).toEqualTypeOf<Flow<Delivery<Order>[]>[]>()
})

it('a driver reads maxClaimed, and a topic demands its group', () => {
  expectTypeOf<SharedSettings['limits']['maxClaimed']>().toEqualTypeOf<number | null>()
  expectTypeOf<Pick<TopicSourceOptions, 'group'>>().toEqualTypeOf<{ readonly group: string }>()
})
