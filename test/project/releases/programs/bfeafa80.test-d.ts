/** Types as a user of the release bfeafa80 wrote them, where later parameters and members could get in their way. */
import type { Queue, RepairOptions, RequeueReport } from 'millrace'
import { expectTypeOf, it } from 'vitest'

declare const orders: Queue<{ amount: number }>
declare const mails: Queue<string>
declare const refused: Queue<unknown>
declare const either: typeof orders | typeof mails

it('a repair may name the type of its input, which need not be the type of the queue', () => {
  const { deadLetters } = orders
  const repair = (input: { cents: string }) => ({ amount: input.cents })
  expectTypeOf(deadLetters.requeue('a', { repair })).toEqualTypeOf<Promise<boolean>>()
  expectTypeOf(deadLetters.requeue('a', { from: refused, repair })).toEqualTypeOf<Promise<RequeueReport>>()
})

it('a repair may check or cast its input', () => {
  void orders.deadLetters.requeue('a', { repair: (input) => (typeof input === 'string' ? input.trim() : input) })
  void orders.deadLetters.requeue('a', { repair: async (input) => ({ ...(input as object), amount: 1 }) })
  void mails.deadLetters.requeue('a', { repair: (input) => (input as { text: string }).text })
})

it('a program may keep the options of a repair, and pass them to any queue', () => {
  const options: RepairOptions = { repair: (input) => input }
  expectTypeOf(either.deadLetters.requeue('a', options)).toEqualTypeOf<Promise<boolean>>()
})

it('a program may send all letters back on a union of queues', () => {
  expectTypeOf(either.deadLetters.requeueAll()).toEqualTypeOf<Promise<number>>()
})
