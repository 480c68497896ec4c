/** The rarer kinds of stream that a handler may return, and when their work ends. */

import { Readable } from 'node:stream'
import {
  batch,
  collect,
  drain,
  flatMapPayload,
  HandlerTimeoutError,
  mapPayload,
  mergeMap,
  mergeMapSettled,
  retryInPlace,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, quiet, stopAt, wait } from '../../support/pipelines.ts'
import { failuresOf, never } from '../../support/stages/calls.ts'

it.each([
  ['a Node stream', () => Readable.from([1, 2])],
  ['an array iterator', () => [1, 2].values()],
  ["another library's Observable", () => ({ [rx.observable]: () => rx.of(1, 2) })],
  [
    'a function with an async iterator',
    () => Object.assign(() => {}, { [Symbol.asyncIterator]: () => [1, 2].values() }),
  ],
])('the values of %s are emitted, and then the message is acked', (_, handler) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    expect([await collect(queue.source({ until: 'empty' }).pipe(mergeMap(handler, 1))), seen.acks]).toEqual([
      [1, 2],
      ['0'],
    ])
  }),
)

it('an array with a field next is one value', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const page = Object.assign([1, 2], { next: 'page-2' })
    expect(await collect(queue.source({ until: 'empty' }).pipe(mergeMap(() => page, 1)))).toEqual([page])
  }))

it.each([
  [['0'], 50],
  [['0', '1'], 5],
])('the Observable of a batch ends after the cancel of %j in frame %i', (ids, frame) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const ends: number[] = []
    const save = () => rx.timer(50).pipe(rx.finalize(() => ends.push(helpers.scheduler.now())))
    for (const id of ids) void wait(5).then(() => queue.cancel(id))
    await drain(queue.source().pipe(batch({ size: 2, withinMs: 1 }), mergeMap(save, 1)))
    expect(ends).toEqual([frame])
  }),
)

it.each([
  ['a handler', (work) => [mergeMap(work, 1)]],
  ['a batch', (work) => [batch({ size: 2, withinMs: 1 }), mergeMap(work, 1)]],
  ['a stage', (work) => [mapPayload(work, { concurrency: 1 }), mergeMap(never, 1)]],
])('the Observable of %s ends at once if its function has stopped the flow', (_, stepsOf) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const stop = new AbortController()
    await run(queue.source().pipe(...stepsOf(() => stop.abort() ?? rx.NEVER)), { signal: stop.signal })
    expect([helpers.scheduler.now(), queue.inspect().stats.ready]).toEqual([0, 2])
  }),
)

it.each([{}, { resumable: true }])(
  'a generator that outlasts its time limit and the grace is closed, also during a retry in place: %j',
  (options) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const steps: string[] = []
      async function* work() {
        if (steps.push('begun') > 1) return await wait(1)
        yield await wait(30).then(() => 'late')
        steps.push('continued')
      }
      const handler = mergeMap(work, 1, { timeoutMs: 10, afterAbort: 'keep', ...options })
      const flow = queue.source({ until: 'empty', graceMs: 5 }).pipe(retryInPlace({ times: 1, baseMs: 100 }), handler)
      expect([await collect(flow, quiet), steps]).toEqual([[], ['begun', 'begun']])
    }),
)

it('a resumable generator that yields no cursor is closed at its second yield after a stop', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    async function* poll() {
      for (;;) yield void (await wait(10))
    }
    expect(await run(queue.source().pipe(mergeMap(poll, 1, { resumable: true })), { signal: stopAt(5) })).toMatchObject(
      { released: 1 },
    )
    expect(helpers.scheduler.now()).toBe(20)
  }))

it.each([
  ['whole messages', flatMapPayload(() => [1])],
  ['single deliveries', batch({ size: 1, withinMs: 1 })],
])('a resumable handler says that it needs %s, and releases the message at once', (text, upstream) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    await expect(drain(queue.source().pipe(upstream, mergeMap(never, 1, { resumable: true })))).rejects.toThrow(text)
    expect([helpers.scheduler.now(), queue.inspect().stats.ready]).toEqual([0, 1])
  }),
)

it.each([{}, { resumable: true }])('the time limit and the grace end a generator that hangs: %j', (options) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    async function* work() {
      yield await never()
    }
    const failures = await failuresOf(
      queue.source({ graceMs: 5 }).pipe(mergeMap(work, 1, { timeoutMs: 10, ...options })),
    )
    expect([failures[0].error, helpers.scheduler.now()]).toEqual([expect.any(HandlerTimeoutError), 15])
  }),
)

it.each([
  ['keep', [1, 2], ['0']],
  ['discard', [], []],
])('a generator that ends after the stop, with afterAbort: %s', (afterAbort, values, acks) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    async function* work() {
      await wait(10)
      yield* [1, 2]
    }
    expect([
      await collect(queue.source().pipe(mergeMap(work, 1, { afterAbort })), { signal: stopAt(5) }),
      seen.acks,
    ]).toEqual([values, acks])
  }),
)

it('a resumable generator that reads its signal completes if that has not aborted', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    function* work({ signal }) {
      signal.throwIfAborted()
      yield 1
    }
    expect(await drain(queue.source().pipe(mergeMap(work, 1, { resumable: true })))).toMatchObject({
      acked: 1,
      released: 0,
    })
  }))

it('the signal of a call with a time limit is the same at each read, and keeps its first reason', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const signals: AbortSignal[] = []
    const work = (each) => signals.push(each.signal, each.signal) && wait(20)
    await run(queue.source().pipe(mergeMap(work, 1, { timeoutMs: 10 })), { signal: stopAt(15), ...quiet })
    expect(signals[0]).toBe(signals[1])
    expect(signals[0].reason).toBeInstanceOf(HandlerTimeoutError)
  }))

it('a generator may pass one yield after a stop, however many it has passed before', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    async function* work() {
      yield* [1, 2]
      yield wait(10).then(() => 3)
    }
    expect([await collect(queue.source().pipe(mergeMap(work, 1)), { signal: stopAt(5) }), seen.acks]).toEqual([
      [1, 2, 3],
      ['0'],
    ])
  }))

it('a middleware sees the stop of an Observable as an abort, and the last value is kept', () =>
  marbles(async (helpers) => {
    const names: string[] = []
    const { queue } = await numbers(helpers, 1, {
      middleware: [{ work: (_, next) => next().catch(({ name }) => void names.push(name)) }],
    })
    const ends = await collect(queue.source().pipe(mergeMapSettled(() => rx.NEVER.pipe(rx.startWith('half')), 1)), {
      signal: stopAt(5),
    })
    expect([names, ends]).toMatchObject([['AbortError'], [{ outcome: 'released', value: 'half' }]])
  }))
