/** Whose read of a signal makes a return after the abort count for nothing. */
import { once } from 'node:events'
import { batch, batchSignal, drain, filter, handle, mapBatch, mergeMap, pipe, run, toQueue } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { numbers, quiet, stopAt, wait } from '../../support/pipelines.ts'

const READERS = {
  filter: filter(({ signal }) => !signal.aborted, { otherwise: 'requeue' }),
  'an async filter': filter(async ({ signal }) => !signal.aborted, { otherwise: 'requeue' }),
  'rx.tap': rx.tap(({ signal }) => signal.aborted),
  'a listener that rx.tap adds': rx.tap((order) => order.signal.addEventListener('abort', () => order.signal.reason)),
}

const delay = (signal) => wait(100).then(() => signal.throwIfAborted())
const pay = () => wait(100)
const HANDLERS = {
  mergeMap: (orders, signal) => run(pipe(orders, mergeMap(pay, 1)), { signal }),
  handle: (orders, signal) => run(pipe(orders, rx.concatMap(handle(pay))), { signal }),
  'a batch': (orders, signal) => run(pipe(orders, batch({ size: 1, withinMs: 1 }), mergeMap(pay, 1)), { signal }),
  toQueue: (orders, signal, { testQueue }) => toQueue(orders, testQueue(''), pay, { signal }),
}

describe.each(Object.entries(READERS))('after a read by %s', (_, reader) => {
  it.each(Object.entries(HANDLERS))('a payment in %s that ignores its signal counts at a stop', (_, work) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      expect(await work(pipe(queue.source(), reader), stopAt(50), helpers)).toMatchObject({ released: 0 })
      expect(queue.inspect().stats.ready).toBe(0)
    }),
  )

  it('a handler that reads its signal only after the abort runs again', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const poll = (order) => wait(100).then(() => order.signal.aborted)
      const flow = pipe(queue.source(), reader, mergeMap(poll, 1))
      expect(await run(flow, { signal: stopAt(50) })).toMatchObject({ acked: 0, released: 1 })
    }))

  it('a stage with batchSignal keeps its results when one member is cancelled', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const lookUp = vi.fn((rows, deliveries) => delay(batchSignal(deliveries)).then(() => rows))
      void wait(50).then(() => queue.cancel('0'))
      const lookingUp = [batch({ size: 2, withinMs: 1 }), mapBatch(lookUp, { concurrency: 1 })]
      await drain(pipe(queue.source(), reader, ...lookingUp, mergeMap(pay, 1)), quiet)
      expect(lookUp).toHaveBeenCalledOnce()
    }))
})

it('a handler runs again if a middleware has read the signal for it', () =>
  marbles(async (helpers) => {
    let ambient: AbortSignal
    const work = ({ deliveries }, next) => {
      ambient = deliveries[0].signal
      return next()
    }
    const { queue } = await numbers(helpers, 1, { middleware: [{ work }] })
    expect(await queue.work(() => once(ambient, 'abort'), { signal: stopAt(50) })).toMatchObject({ released: 1 })
  }))
