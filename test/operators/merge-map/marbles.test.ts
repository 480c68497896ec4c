import { collect, concatMap, drain, mergeMap, mergeMapSettled, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import { map } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { failsAfter, pipelined, takes } from '../../support/marbles/handlers.ts'
import { numbers, wait, worker } from '../../support/pipelines.ts'
import { claimedAt } from '../../support/stages/calls.ts'

describe('mergeMap and concatMap', () => {
  it('mergeMap emits results as they are ready', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue<number>('(abc)|', { a: 8, b: 4, c: 2 })
      const handled = pipe(
        queue.source(),
        mergeMap((d) => takes(d.payload)(d), 3),
      )
      expectObservable(handled).toBe('--c-b---(a|)')
    }))

  it('mergeMap with `ordered` emits results in the order of arrival, and holds a lane for each that waits', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue<number>('(abcd)|', { a: 9, b: 3, c: 1, d: 6 })
      const handled = pipe(
        queue.source(),
        mergeMap((d) => takes(d.payload)(d), 3, { ordered: true }),
      )
      expectObservable(handled).toBe('9ms (abc)-(d|)')
      expectSubscriptions(queue.claimsOf('c')).toBe('^!')
      expectSubscriptions(queue.claimsOf('d')).toBe('9ms ^-----!')
    }))

  it('mergeMap with `ordered` emits each value of the first handler at once, and leaves out a message that fails', () =>
    marbles(({ testQueue, expectObservable, cold }) => {
      const values: Record<string, string> = { a: '-1--2-|', b: '--#', c: '3-4-5------6|' }
      const queue = testQueue('(abc)')
      const handled = pipe(
        queue.source(),
        mergeMap(({ id }) => cold(values[id] as string), 3, { ordered: true }),
      )
      expectObservable(handled, '^ 20ms !').toBe('-1--2-(345)6')
    }))

  it('concatMap emits results in the order of arrival', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue<number>('(abc)|', { a: 8, b: 4, c: 2 })
      const handled = pipe(
        queue.source(),
        concatMap((d) => takes(d.payload)(d)),
      )
      expectObservable(handled).toBe('8ms a---b-(c|)')
    }))

  it.each([
    ['many values', '-x-y-|'],
    ['no value', '-----|'],
  ])('a handler with %s is acked at its end', (_name, values) =>
    marbles(({ testQueue, expectObservable, expectSubscriptions, cold }) => {
      const queue = testQueue('a|')
      const handled = pipe(
        queue.source(),
        mergeMap(() => cold(values), 1),
      )
      expectObservable(handled).toBe(values)
      expectSubscriptions(queue.claimsOf('a')).toBe('^----!')
    }),
  )

  it('a failure disturbs no other handler', () =>
    marbles(({ testQueue, expectObservable }) => {
      const unsubscribe = '^---------!'
      const results = '    -------(ac)'
      const requeues = '   -b'

      const queue = testQueue('(abc)')
      const handled = pipe(
        queue.source(),
        mergeMap((d) => (d.id === 'b' ? failsAfter(1)(d) : takes(7)(d)), 3),
      )

      expectObservable(handled, unsubscribe).toBe(results)
      expectObservable(queue.requeues).toBe(requeues)
    }))

  it('a handler that throws before it returns anything has failed', () =>
    marbles(({ testQueue, expectObservable }) => {
      const throws = () => {
        throw new Error('no')
      }
      const queue = testQueue('a')
      expectObservable(pipe(queue.source(), mergeMap(throws, 1)), '^--!').toBe('')
      expectObservable(queue.requeues).toBe('a')
    }))

  it('a failure without a policy comes back after a second, then two', () =>
    marbles(({ testQueue, expectSubscriptions }) => {
      const queue = testQueue('a', undefined, { maxDeliveries: 3 })
      pipe(queue.source(), mergeMap(failsAfter(1), 1)).subscribe()
      // The jitter shortens a delay by up to a fifth. The virtual clock always takes a tenth, so 1 s becomes 900 ms.
      expectSubscriptions(queue.claimsOf('a')).toBe(['^!', '901ms ^!', '2702ms ^!'])
    }))
})

describe('mergeMapSettled', () => {
  it('emits how each delivery ended when the store has confirmed it', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(ab)', undefined, { latencies: { settle: 's---r' } })
      const outcomes = pipe(
        queue.source(),
        mergeMapSettled((d) => (d.id === 'a' ? takes(2)(d) : failsAfter(2)(d)), 2),
        map(({ outcome, delivery }) => `${delivery.id} ${outcome}`),
      )
      expectObservable(outcomes, '^---------!').toBe('------(xy)', { x: 'a acked', y: 'b requeued' })
    }))

  it('emits a dead letter', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a|', undefined, { maxDeliveries: 1 })
      const outcomes = pipe(
        queue.source(),
        mergeMapSettled(failsAfter(1), 1),
        map(({ outcome }) => outcome),
      )
      expectObservable(outcomes).toBe('-(x|)', { x: 'dead-lettered' })
    }))
})

it('mergeMapSettled leaves out the fields that an end does not have', () =>
  marbles(async (helpers) => {
    const [end] = await collect(
      helpers
        .testQueue('a|')
        .source()
        .pipe(mergeMapSettled(() => {}, 1)),
    )
    expect(Object.keys(end)).toEqual(['outcome', 'delivery'])
  }))

it('a lane whose ordered result waits claims no message along with its ack', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4)
    const claimed = claimedAt(queue, 5)
    await drain(
      pipelined(queue)
        .source()
        .pipe(mergeMap(({ payload }) => wait(payload ? 1 : 9), 2, { ordered: true })),
    )
    expect(await claimed).toEqual([1])
  }))

it('a lane claims no message along with its ack while a loop is busy', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4)
    const claimed = claimedAt(queue, 5)
    for await (const _ of pipelined(queue)
      .source({ until: 'empty' })
      .pipe(mergeMap(worker(1), 1)))
      await wait(9)
    expect(await claimed).toEqual([0])
  }))
