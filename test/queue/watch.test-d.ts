import type { Flow, MessageStatus, Queue } from 'millrace'
import { messageEvents } from 'millrace/http'
import type { Task } from 'millrace/workflow'
import { expectTypeOf, it } from 'vitest'

declare const request: Request
declare const orders: Queue<{ amount: number }>
declare const mails: Queue<string>
declare const charge: Task<string, number>
declare const parsed: Queue<Date, string>
declare const either: typeof orders | typeof mails

it('watch has the types of get', () => {
  expectTypeOf(mails.watch('a')).toEqualTypeOf<Flow<MessageStatus<string>>>()
  expectTypeOf(charge.watch('a')).toEqualTypeOf<Flow<MessageStatus<string, number>>>()
})

it('watch and messageEvents take a union of queues', async () => {
  for await (const { payload } of either.watch('a'))
    expectTypeOf(payload).toEqualTypeOf<string | { amount: number } | undefined>()
  for (const queue of [either, charge, parsed]) void messageEvents(queue, 'a', request)
})

it('a queue still widens and casts as it did without watch', () => {
  const wide: Queue<unknown>[] = [orders, mails, charge, either]
  const tasks: Task<unknown, unknown>[] = [charge]
  void [tasks, wide[0] as Queue<string>, orders as Queue<never>, either as Queue<never>, charge as Queue<string>]
})
