/** All calls and events that can meet a delivery in one frame, in every order. */
import type { Delivery, Settlement } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'
import { tick } from '../../support/wait.ts'

const CANCELS = ['abort', 'unsubscribe', 'stop'] as const
const SETTLEMENTS = ['ack', 'requeue'] as const
type Act = (typeof CANCELS)[number] | (typeof SETTLEMENTS)[number]

function permutations<T>(items: readonly T[]): T[][] {
  if (items.length < 2) return [[...items]]
  return items.flatMap((item, index) =>
    permutations(items.filter((_, other) => other !== index)).map((rest) => [item, ...rest]),
  )
}

const ORDERS = permutations<Act>([...SETTLEMENTS, ...CANCELS])

/** Claims one message and does all of this in one frame. Returns the answers, and the attempt that the next consumer gets. */
async function play(order: readonly Act[], settle: string, pause: () => Promise<void> | undefined) {
  const answers: Partial<Record<Act, Settlement>> = {}
  const acks: string[] = []
  let nextAttempt: number | undefined
  await marbles(async ({ testQueue, scheduler }) => {
    const queue = testQueue('a', undefined, { latencies: { settle } })
    queue.acks.subscribe((id) => acks.push(id))
    const controller = new AbortController()
    const source = queue.source({ signal: controller.signal, graceMs: 0 })
    const deliveries: Delivery<string>[] = []
    const subscription = source.subscribe({ next: (delivery) => deliveries.push(delivery), error: () => {} })
    await frames(3)
    const delivery = deliveries[0] as Delivery<string>
    const settleBy = async (act: 'ack' | 'requeue') => {
      answers[act] = await delivery[act]()
    }
    const acts: Record<Act, () => unknown> = {
      ack: () => settleBy('ack'),
      requeue: () => settleBy('requeue'),
      abort: () => controller.abort(),
      unsubscribe: () => subscription.unsubscribe(),
      stop: () => source.stop(),
    }
    for (const act of order) {
      acts[act]()
      await pause()
    }
    expect(scheduler.frame).toBe(3)
    await frames(50)
    expect(queue.inspect().stats.claimed).toBe(0)
    const next = await queue.tryReceive()
    nextAttempt = next?.attempt
    await next?.ack()
  })
  expect(acks).toEqual(['a'])
  return { answers, nextAttempt }
}

const ACKED = { answers: { ack: 'settled', requeue: 'already-settled' }, nextAttempt: undefined }
const REQUEUED = { answers: { ack: 'already-settled', requeue: 'settled' }, nextAttempt: 2 }
const CANCELLED = { answers: { ack: 'stale', requeue: 'stale' }, nextAttempt: 1 }

describe.each([
  ['at once', 'r'],
  ['late', '-s-r'],
])('with a store that answers %s', (_name, settle) => {
  it('the first call decides, whatever follows in its frame', async () => {
    for (const order of ORDERS) {
      const expected = order[0] === 'ack' ? ACKED : order[0] === 'requeue' ? REQUEUED : CANCELLED
      expect(await play(order, settle, tick), order.join(', ')).toEqual(expected)
    }
  })

  it('one call decides when all happen at once', async () => {
    for (const order of ORDERS) {
      expect([ACKED, REQUEUED, CANCELLED], order.join(', ')).toContainEqual(await play(order, settle, () => undefined))
    }
  })
})
