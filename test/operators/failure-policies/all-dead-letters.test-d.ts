import { type ConsumeOptions, type DeadLetterOptions, deadLetter, mapPayload, pipe, type Queue } from 'millrace'
import { describe, expectTypeOf, it } from 'vitest'

declare const orders: Queue<{ id: number }>
declare const anything: Queue<unknown>
declare const bodies: Queue<Uint8Array>

describe('deadLetter', () => {
  it('takes all dead letters only into a queue that holds any payload, or bytes', () => {
    deadLetter({ to: anything, all: true })
    deadLetter({ to: bodies, all: true, when: (_, { attempt }) => attempt > 2 })
    void orders.work(() => {}, { deadLetter: { to: bodies, all: true } })
    // @ts-expect-error: a payload that has failed its schema is no order.
    deadLetter({ to: orders, all: true })
    // @ts-expect-error: the same holds for a worker.
    void orders.work(() => {}, { deadLetter: { to: orders, all: true } })
    // @ts-expect-error: `all` needs a queue.
    deadLetter({ all: true })
  })

  it('takes a queue of the stored type behind mapPayload, because it moves the stored payload', () => {
    pipe(orders.source(), mapPayload(String), deadLetter({ to: orders }))
  })

  it('shares the type of its options with consume', () => {
    type OfConsume = NonNullable<ConsumeOptions['deadLetter']>
    expectTypeOf<OfConsume>().toExtend<DeadLetterOptions<never>>()
    expectTypeOf<DeadLetterOptions<never>>().toExtend<OfConsume>()
  })
})
