import { concatMap, type Delivery, mergeMap, pipe, retryLater } from 'millrace'
import { marbles } from 'millrace/testing'
import { NEVER } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { failsAfter, frames, takes } from '../support/marbles/handlers.ts'

describe('messages are delivered', () => {
  it('in the order of arrival', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = '(abc)-d|'
      const results = ' ---a--b--c--(d|)'

      expectObservable(pipe(testQueue(arrivals).source(), concatMap(takes(3)))).toBe(results)
    }))

  it('by priority, lower numbers first', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = ' (abcd)|'
      const subscribe = '-^'
      const results = '  ----b--d--a--(c|)'

      const [low, high] = [{ priority: 5 }, { priority: 1 }]
      const queue = testQueue(arrivals, {
        a: { payload: 'a', ...low },
        b: { payload: 'b', ...high },
        c: { payload: 'c', ...low },
        d: { payload: 'd', ...high },
      })

      expectObservable(pipe(queue.source(), concatMap(takes(3))), subscribe).toBe(results)
    }))

  it('by waiting time and priority together, if the queue has ageing', () =>
    marbles(({ testQueue, expectObservable }) => {
      const entries = { a: { payload: 'a' }, b: { payload: 'b', priority: 1 }, c: { payload: 'c' } }
      const queue = testQueue('a--b-------c|', entries, { ageing: { stepMs: 5 } })
      // b has the sort key 3 + 5: less than that of c, which came at 11.
      expectObservable(pipe(queue.source(), concatMap(takes(12)))).toBe('12ms a 11ms b 11ms (c|)')
    }))
})

describe('a delayed message', () => {
  it('takes the place of a message that arrives at the end of its delay', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = ' (ab)-----c----|'
      const subscribe = '-^'
      const results = '  --------b------a------(c|)'

      const queue = testQueue(arrivals, { a: { payload: 'a', delayMs: 5 } })

      expectObservable(pipe(queue.source(), concatMap(takes(7))), subscribe).toBe(results)
    }))

  it('comes at the end of its delay to a waiting consumer', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = '(ab)-c|'
      const results = ' 11ms b 14ms c 4ms (a|)'

      const entry = (payload: string, delayMs: number) => ({ payload, delayMs })
      const queue = testQueue(arrivals, { a: entry('a', 30), b: entry('b', 10), c: entry('c', 20) })

      expectObservable(pipe(queue.source(), concatMap(takes(1)))).toBe(results)
    }))
})

describe('a message that comes back', () => {
  it('returns to its old place when it is requeued without a delay', () =>
    marbles(({ testQueue, expectObservable }) => {
      const work = async (delivery: Delivery<string>) => {
        if (delivery.id === 'a' && delivery.attempt === 1) return delivery.requeue()
        await frames(5)
        return delivery.id
      }
      const arrivals = '(abc)|'
      const results = ' x----a----b----(c|)'

      expectObservable(pipe(testQueue(arrivals).source(), concatMap(work))).toBe(results, {
        x: 'settled',
        a: 'a',
        b: 'b',
        c: 'c',
      })
    }))

  it('comes behind the messages that are ready after its retry delay', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = '(abc)|'
      const results = ' ------b----c----(a|)'

      const handled = pipe(
        testQueue(arrivals).source(),
        retryLater(() => 1),
        concatMap((d) => (d.id === 'a' && d.attempt === 1 ? failsAfter(1)(d) : takes(5)(d))),
      )

      expectObservable(handled).toBe(results)
    }))

  it('is first again after a cancel has released it', () =>
    marbles(({ testQueue, expectObservable }) => {
      const cancelled = '^---!'
      const next = '     -----^ 20ms !'
      const results = '  ----------a----b----c----d'

      const queue = testQueue('(abcd)')
      const stuck = pipe(
        queue.source(),
        mergeMap(() => NEVER, 2),
      )

      expectObservable(stuck, cancelled).toBe('')
      expectObservable(pipe(queue.source(), concatMap(takes(5))), next).toBe(results)
    }))
})

it('a queue that is paused keeps its messages, and goes on in order', () =>
  marbles(async ({ testQueue, expectObservable }) => {
    const queue = testQueue('(ab)')
    expectObservable(pipe(queue.source(), concatMap(takes(5))), '^ 40ms !').toBe('5ms a 19ms b')
    await frames(2)
    await queue.pause()
    await frames(18)
    await queue.resume()
  }))

it('a cancelled message is not delivered, and one that is handled ends with its signal', () =>
  marbles(async ({ testQueue, expectObservable, expectSubscriptions }) => {
    const unsubscribe = '^ 30ms !'
    const results = '    -------c'
    const claimOfA = '   ^-!'

    const queue = testQueue('(abc)')
    const handled = pipe(
      queue.source(),
      concatMap((d) => (d.id === 'a' ? NEVER : takes(5)(d))),
    )

    expectObservable(handled, unsubscribe).toBe(results)
    expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
    expectSubscriptions(queue.claimsOf('b')).toBe([])
    await frames(2)
    expect(await Promise.all([queue.cancel('a'), queue.cancel('b')])).toEqual(['cancelling', 'cancelled'])
  }))
