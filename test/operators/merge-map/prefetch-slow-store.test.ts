/** Prefetch with a slow store, and after crashes. */
import { consume, type Delivery, drain, mergeMap, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { crash, frames, pipelined, takes } from '../../support/marbles/handlers.ts'

describe('prefetch', () => {
  it('lets a lane wait neither for a claim nor for an ack', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abcdefg)', undefined, { latencies: { claim: '-sr', settle: '-sr' } })
      expectObservable(pipe(queue.source(), mergeMap(takes(2), 1, { prefetch: 3 })), '30ms !').toBe('----a-b-c-d-e-f-g')
    }))

  it('keeps its bound with two claims on their way', () =>
    marbles(async ({ testQueue }) => {
      const latencies = { claim: '-sr', settle: '-sr' }
      const queue = pipelined(testQueue('(abcdefghijklmnopqrstuvwxyz)', undefined, { latencies }))
      const held: number[] = []
      queue.onStep(() => held.push(queue.inspect().stats.claimed))
      const summary = await drain(pipe(queue.source(), mergeMap(takes(3), 2, { prefetch: 8 })))
      expect([summary, Math.max(...held)]).toMatchObject([{ acked: 26, released: 0 }, 10])
    }))

  it.each([1, 2])('lets no message wait that has lost %i leases, and goes on after such messages', (crashes) =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('', undefined, { onWarning() {} })
      const add = (ids: string, priority: number) =>
        queue.enqueueAll([...ids].map((id) => ({ id, payload: id, priority })))
      await add('XYcdefg', 1)
      await crash(queue, 2, crashes)
      await add('ab', 0)
      const log: string[] = []
      async function work({ id }: Delivery<string>): Promise<void> {
        await frames(2)
        const others: string[] = []
        for await (const other of queue.peek({ state: 'claimed' })) if (other.id !== id) others.push(other.id)
        log.push(`${id}:${others.sort().join('')}`)
      }
      await consume(queue.source({ until: 'empty' }), work, { prefetch: 3 })
      expect(log.filter((line) => /[XY]/.test(line))).toEqual(['X:', 'Y:'])
      expect(log).toContain('c:def')
    }),
  )
})
