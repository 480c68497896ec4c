/** The rarer kinds of stream that a handler may return, and when their work ends. */

import { Readable } from 'node:stream'
import { batch, collect, drain, flatMapPayload, mapPayload, mergeMap, retryInPlace, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { never } from '../../stages/calls.js'
import { numbers, quiet, stopAt, wait } from '../../stages/kit.js'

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
