import { batch, bulkhead, type Delivery, type Flow, oneAtATime, pipe, type QueueSource } from 'millrace'
import { expectTypeOf, it } from 'vitest'

type Step = { user: string }
declare const steps: QueueSource<Step>

it('keeps the payload, and infers it for by', () => {
  const byKey = oneAtATime()
  expectTypeOf(pipe(steps, byKey)).toEqualTypeOf<Flow<Delivery<Step>>>()
  expectTypeOf(pipe(steps, oneAtATime({ by: ({ payload }) => payload.user }))).toEqualTypeOf<Flow<Delivery<Step>>>()
  // @ts-expect-error: a key cannot be async
  oneAtATime({ by: async () => 'ada' })
  // @ts-expect-error: a batch has no key
  pipe(steps, batch({ size: 2, withinMs: 1 }), byKey)
})

it('so does bulkhead', () => {
  const [byKey, concurrency] = [bulkhead({ concurrency: 2 }), 2]
  expectTypeOf(pipe(steps, byKey)).toEqualTypeOf<Flow<Delivery<Step>>>()
  expectTypeOf(pipe(steps, bulkhead({ concurrency, by: (d) => [d.key, d.payload.user] }))).toEqualTypeOf<
    Flow<Delivery<Step>>
  >()
})
