/** The result of `receive` may be `undefined` for the compiler, also without a `timeoutMs`. A narrower type would break these programs. */
import type { Delivery, Queue } from 'millrace'
import { expectTypeOf, it } from 'vitest'

declare const orders: Queue<{ amount: number }>
declare const mails: Queue<string>
declare const signal: AbortSignal

it('one variable may wait for the first message, and then take the ready ones', async () => {
  for (let mail = await mails.receive({ signal }); mail; mail = await mails.tryReceive({ signal })) await mail.ack()
  let text = await mails.take()
  while (text) text = await mails.take({ timeoutMs: 100 })
})

it('a fake may answer undefined', () => {
  expectTypeOf({ receive: async () => undefined }).toExtend<Pick<Queue<string>, 'receive'>>()
})

it('a program may receive from a union of queues', async () => {
  for (const queue of [orders, mails])
    expectTypeOf(await queue.receive({ signal })).toEqualTypeOf<
      Delivery<{ amount: number }> | Delivery<string> | undefined
    >()
})
