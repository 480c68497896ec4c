/** The result of a handler: whether it counts, and where it is stored. */
import { getEventListeners } from 'node:events'
import { runInNewContext } from 'node:vm'
import { batch, collect, drain, mapBatch, mapParts, merge, mergeMap, mergeMapSettled, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { numbers, quiet, stopAt, wait } from '../../support/pipelines.ts'
import { recorder } from '../../support/stages/calls.ts'

const batchOf = (size: number) => batch({ size, withinMs: 1 })
const EMPTY = { until: 'empty' } as const
const passing = { work: (_, next) => next() }

describe('a returned error', () => {
  it.each([
    ['an Error', new Error('no')],
    ['an Error of another realm', runInNewContext('new Error("no")')],
    ['a DOMException', new DOMException('no')],
  ])('fails its member if it is %s', (_, error) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
      const flow = queue.source().pipe(
        batchOf(1),
        mergeMap(() => [error], 1),
      )
      expect(await drain(flow)).toMatchObject({ acked: 0, deadLettered: 1 })
    }),
  )

  const hostile = new Proxy({}, { getPrototypeOf: () => JSON.parse('{') })
  it.each([
    ['the list of a single message', [], () => [new Error('no')]],
    ['a list that is longer than its batch', [batchOf(1)], () => [new Error('no'), 1]],
    ['the null of a batch', [batchOf(1)], () => null],
    ["a member's proxy that refuses instanceof", [batchOf(1), mapBatch(() => [hostile], { concurrency: 1 })], () => {}],
    ['an Observable after an ack by hand', [], ({ ack }) => ack().then(() => rx.of(1))],
  ])('fails no message in %s', (_, upstream, work) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
      expect(await drain(queue.source().pipe(...upstream, mergeMap(work, 1)))).toMatchObject({ acked: 1 })
    }),
  )
})

describe('after the abort', () => {
  const late = ({ signal }) => wait(10).then(() => signal.aborted)

  it.each([
    ['0', 2],
    ['1', 1],
  ])('of member %s, a batch that has read the signal of member 0 gets %i calls', (id, calls) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      let count = 0
      void wait(5).then(() => queue.cancel(id))
      await drain(
        queue.source().pipe(
          batchOf(2),
          mergeMap(([first]) => late(first).then(() => (count += 1)), 1),
        ),
      )
      expect(count).toBe(calls)
    }),
  )

  it('a discarded result is released without an error', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const flow = queue.source().pipe(mergeMapSettled(late, 1, { afterAbort: 'discard' }))
      const [{ outcome, value, error }] = await collect(flow, { signal: stopAt(5) })
      expect([outcome, value, error]).toEqual(['released', true, undefined])
    }))
})

describe('a plain value', () => {
  it.each([
    ['a page with a method next', { next: () => ({ done: true }) }],
    ['an array without promises', [1, 2]],
  ])('is emitted as it is: %s', (_, value) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { middleware: [passing] })
      const [emitted] = await collect(queue.source(EMPTY).pipe(mergeMap(() => value, 1)))
      expect(emitted).toBe(value)
    }),
  )

  it('completes a resumable handler', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      expect(await collect(queue.source(EMPTY).pipe(mergeMap(() => 7, 1, { resumable: true })))).toEqual([7])
    }))
})

describe('a stream', () => {
  it('is acked without a wait for the promises in its last value', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      await drain(queue.source().pipe(mergeMap(() => rx.of([wait(50)]), 1)))
      expect([seen.acks, helpers.scheduler.now()]).toEqual([['0'], 0])
    }))

  it('that ends at once leaves no listener on the signal', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const [signal] = await collect(queue.source(EMPTY).pipe(mergeMap(({ signal }) => rx.of(signal), 1)))
      expect(getEventListeners(signal, 'abort')).toEqual([])
    }))

  it.each([{}, { timeoutMs: 50 }])('of a batch leaves no listener on an aborted signal: %j', (options) =>
    marbles(async (helpers) => {
      const [{ queue }, signals] = [await numbers(helpers, 2), []]
      const watch = rx.tap(({ signal }) => signals.push(signal))
      await run(
        queue.source().pipe(
          watch,
          batchOf(2),
          mergeMap(() => rx.NEVER, 1, options),
        ),
        { signal: stopAt(5) },
      )
      expect(signals.map((signal) => getEventListeners(signal, 'abort'))).toEqual([[], []])
      expect(helpers.scheduler.now()).toBe(5)
    }),
  )

  it('of cursors lets the event loop run once in 100 ms', () =>
    marbles(async (helpers) => {
      const [{ queue }, steps] = [await numbers(helpers, 1), []]
      async function* work() {
        for (const ms of [99, 1, 99, 1]) {
          await wait(ms)
          const timer = rx.timer(0).subscribe()
          yield ms
          steps.push(timer.closed)
        }
      }
      await drain(queue.source().pipe(mergeMap(work, 1, { resumable: true })))
      expect(steps).toEqual([false, true, false, true])
    }))
})

describe('the stored result', () => {
  const history = { history: { keepMs: 1_000 } }
  const replacing = { middleware: [{ work: (_, next) => next().then(() => 'replaced') }] }
  it.each([
    ['of a message with a history', history, [mergeMap(() => 7, 1)], 7],
    ['of a batch with a history', history, [batchOf(1), mergeMap(() => 7, 1)], undefined],
    ['without a history', {}, [mergeMap(() => 7, 1)], undefined],
    [
      'of a text inside a middleware',
      { middleware: [passing] },
      [mergeMap(() => 'ok', 1, { storeResult: true })],
      'ok',
    ],
    [
      'of promises that a middleware replaces',
      replacing,
      [mergeMap(() => [wait(1)], 1, { storeResult: true })],
      'replaced',
    ],
  ])('%s', (_, options, steps, result) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, options)
      await drain(queue.source().pipe(...steps))
      expect(await queue.outcome('0')).toMatchObject({ state: 'done', result })
    }),
  )

  it('of a part does not depend on a history', () =>
    marbles(async (helpers) => {
      const payloadsWith = async (options) => {
        const { queue } = await numbers(helpers, 1, options)
        return collect(
          queue.source(EMPTY).pipe(
            mapParts(
              () => [1],
              mergeMap(() => 7, 1),
            ),
            mergeMap(({ payload }) => payload, 1),
          ),
        )
      }
      expect(await payloadsWith(history)).toEqual(await payloadsWith({}))
    }))
})

describe('inside middleware', () => {
  it.each([
    ['calls next', passing, 'a,b@0'],
    ['skips its message', { work() {} }, 'b@0'],
  ])('a batch passes that of its second queue once, if that of the first %s', (_, first, call) =>
    marbles(async ({ testQueue }) => {
      const [work, save] = [vi.fn(passing.work), recorder()]
      const queues = [testQueue('a|', {}, { middleware: [first] }), testQueue('b|', {}, { middleware: [{ work }] })]
      await run(merge(queues.map((queue) => queue.source())).pipe(batchOf(2), mergeMap(save, 1)))
      expect([save.calls, work.mock.calls.length]).toEqual([[call], 1])
    }),
  )

  it('a handler may return a function, and its signal does not abort afterwards', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { middleware: [passing] })
      const [isAborted] = await collect(
        queue.source(EMPTY).pipe(
          mergeMap(
            ({ signal }) =>
              () =>
                signal.aborted,
            1,
          ),
        ),
      )
      expect(isAborted()).toBe(false)
    }))

  it.each([
    [true, ['0@10']],
    [false, []],
  ])('that outlasts the time limit, autoAck: %s leads to the calls %j', (autoAck, calls) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { middleware: [{ work: (_, next) => wait(10).then(() => next()) }] })
      const save = recorder()
      await drain(queue.source({ autoAck }).pipe(mergeMap(save, 1, { timeoutMs: 5 })), quiet)
      expect(save.calls).toEqual(calls)
    }),
  )

  it('the run of a step without a name has no such field', () =>
    marbles(async (helpers) => {
      const work = vi.fn(passing.work)
      const { queue } = await numbers(helpers, 1, { middleware: [{ work }] })
      await drain(queue.source().pipe(mergeMap(() => {}, 1)))
      expect(work.mock.calls[0][0]).not.toHaveProperty('name')
    }))
})
