import {
  batch,
  type Delivery,
  type Flow,
  mergeMap,
  pipe,
  type QueueSource,
  type RateLimitOptions,
  rateLimit,
} from 'millrace'
import { expectTypeOf, it } from 'vitest'

declare const texts: QueueSource<string>
declare const withoutCost: Omit<RateLimitOptions, 'cost'>
const pairs = batch({ size: 2, withinMs: 1 })

it('one limit fits deliveries and batches of any payload', () => {
  const limit = rateLimit({ limit: 1, perMs: 1 })
  expectTypeOf(pipe(texts, limit)).toEqualTypeOf<Flow<Delivery<string>>>()
  expectTypeOf(pipe(texts, pairs, limit)).toEqualTypeOf<Flow<Delivery<string>[]>>()
  expectTypeOf(pipe(texts, rateLimit(withoutCost))).toEqualTypeOf<Flow<Delivery<string>>>()
  // @ts-expect-error: the results of a handler are no deliveries
  pipe(texts, mergeMap(String, 1), limit)
})

it('infers the value of a cost', () => {
  const one = pipe(texts, rateLimit({ limit: 1, perMs: 1, cost: ({ payload }) => payload.length }))
  const many = pipe(texts, pairs, rateLimit({ limit: 1, perMs: 1, cost: (all) => all.length }))
  expectTypeOf(one).toEqualTypeOf<Flow<Delivery<string>>>()
  expectTypeOf(many).toEqualTypeOf<Flow<Delivery<string>[]>>()
  // @ts-expect-error: a cost cannot be async
  rateLimit({ limit: 1, perMs: 1, cost: async () => 1 })
})

it('infers the value of a key', () => {
  const one = pipe(texts, rateLimit({ limit: 1, perMs: 1, by: ({ payload }) => [payload.length, 'a'] }))
  const many = pipe(texts, pairs, rateLimit({ limit: 1, perMs: 1, by: (all) => all[0]?.payload.length }))
  expectTypeOf(one).toEqualTypeOf<Flow<Delivery<string>>>()
  expectTypeOf(many).toEqualTypeOf<Flow<Delivery<string>[]>>()
})
