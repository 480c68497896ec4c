/** The limit of deliveries of a test queue that plays a broker. */
import { collect, type Delivery, deadLetter, mergeMap, pipe, RetryAfter, retryLater } from 'millrace'
import { marbles } from 'millrace/testing'
import { NEVER } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { crash, failsAfter, takes } from '../support/marbles/handlers.ts'

const broker = { onWarning: () => {} }
const later = retryLater({ baseMs: 3, factor: 1, jitter: 0 })

describe('a test broker with a deliveryLimit', () => {
  it('is refused before the first delivery, if the program names no place for the message', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('a|', undefined, { broker, deliveryLimit: { deliveries: 3 } })
      await expect(collect(pipe(queue.source(), mergeMap(takes(1), 1)))).rejects.toThrow(
        /after 3 deliveries.*allowsLoss/,
      )
      expect(queue.claimsOf('a')).toEqual([])
    }))

  it('deletes a message that fails on its last delivery', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a', undefined, { broker, deliveryLimit: { deliveries: 3, allowsLoss: true } })
      expectObservable(pipe(queue.source(), later, mergeMap(failsAfter(1), 1)), '^ 5s !').toBe('')
      expectObservable(queue.deleted).toBe('---------a')
      expectObservable(queue.dead).toBe('')
    }))

  it('makes a dead letter instead with keepsMessage', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a', undefined, { broker, deliveryLimit: { deliveries: 2, keepsMessage: true } })
      expectObservable(pipe(queue.source(), later, mergeMap(failsAfter(1), 1)), '^ 5s !').toBe('')
      expectObservable(queue.dead).toBe('-----a')
      expectObservable(queue.deleted).toBe('')
    }))

  it('counts the deliveries that a stop has ended', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a', undefined, { broker, deliveryLimit: { deliveries: 2, allowsLoss: true } })
      const hanging = () =>
        pipe(
          queue.source(),
          mergeMap(() => NEVER, 1),
        )
      expectObservable(hanging(), '^-!').toBe('')
      expectObservable(hanging(), '200ms ^-!').toBe('')
      expectObservable(queue.deleted).toBe('202ms a')
    }))

  it('counts the deliveries that a crash has ended', () =>
    marbles(async ({ testQueue, expectObservable }) => {
      const queue = testQueue('a', undefined, { broker, deliveryLimit: { deliveries: 2, allowsLoss: true } })
      void crash(queue, 1)
      expectObservable(pipe(queue.source(), mergeMap(takes(1), 1)), '30ms ^ 5s !').toBe('')
      expectObservable(queue.deleted).toBe('30ms a')
    }))

  it('lets deadLetter move a message before it is deleted', () =>
    marbles(async ({ testQueue, expectObservable, flush }) => {
      const [queue, refused] = [testQueue('a', undefined, { broker, deliveryLimit: { deliveries: 3 } }), testQueue('')]
      const flow = pipe(queue.source(), later, deadLetter({ to: refused }), mergeMap(failsAfter(1), 1))
      expectObservable(flow, '^ 5s !').toBe('')
      expectObservable(queue.deleted).toBe('')
      await flush()
      expect(refused.inspect().stats.ready).toBe(1)
    }))

  it('loses no message to 21 answers of "try later"', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('a|', undefined, { broker, deliveryLimit: { deliveries: 20, allowsLoss: true } })
      let waits = 0
      const work = ({ id }: Delivery<string>) => (++waits <= 21 ? Promise.reject(new RetryAfter(10)) : id)
      expect(await collect(pipe(queue.source(), mergeMap(work, 1)))).toEqual(['a'])
    }))

  it('refuses a wrong limit, and a limit without a broker', () =>
    marbles(({ testQueue }) => {
      const make = (options: object) => () => testQueue('', undefined, options)
      expect(make({ broker, deliveryLimit: { deliveries: 0 } })).toThrow('testQueue.deliveryLimit.deliveries')
      expect(make({ deliveryLimit: { deliveries: 3 } })).toThrow('testQueue.broker')
    }))
})
