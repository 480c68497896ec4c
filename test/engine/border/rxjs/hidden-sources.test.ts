/** A direct call of a user's operator can hide a source from its sink. No claim of that source outlives the sink. */
import { mapPayload, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, wait, worker } from '../../../support/pipelines.ts'

const SLOW_STORE = { latencies: { settle: [{ request: 30 }] } }
const passOn = (source) =>
  new rx.Observable((output) =>
    source.subscribe({
      next: (value) => output.next(value),
      error: (error) => output.error(error),
      complete: () => output.complete(),
    }),
  )
const later = (build) => rx.timer(1).pipe(rx.switchMap(build))
const handler = mergeMap(worker(10), 4)

describe.each([
  [
    'defer',
    (rows) =>
      pipe(
        rx.defer(() => passOn(rows())),
        handler,
      ),
  ],
  [
    'switchMap',
    (rows) =>
      pipe(
        later(() => passOn(rows())),
        handler,
      ),
  ],
  [
    'concat',
    (rows) =>
      pipe(
        rx.concat(
          later(() => rx.EMPTY),
          passOn(rows()),
        ),
        handler,
      ),
  ],
  ['mergeWith', (rows) => rows().pipe(rx.mergeWith(passOn(rows())), handler)],
  ['switchMap with its handler', (rows) => later(() => passOn(rows().pipe(handler)))],
  [
    'switchMap with a stage',
    (rows) =>
      pipe(
        later(() => passOn(rows().pipe(mapPayload(String, { concurrency: 2 })))),
        handler,
      ),
  ],
  [
    'switchMap with an RxJS operator and its handler',
    (rows) => later(() => passOn(rows().pipe(rx.tap(String), handler))),
  ],
  [
    'another hidden pipeline',
    (rows) =>
      later(() =>
        passOn(
          pipe(
            later(() => passOn(rows())),
            handler,
          ),
        ),
      ),
  ],
  ['a late share', (rows) => later(() => rows().pipe(handler, rx.share()))],
])('a source inside %s has no claim left', (_, build) => {
  it.each([
    ['a stop', (flow) => run(flow, { signal: stopAt(5) })],
    ['a kill', (flow) => run(flow, { killSignal: stopAt(5) })],
    ['takeUntil', (flow) => run(flow.pipe(rx.takeUntil(rx.timer(5))))],
    ['an error', (flow) => expect(run(flow.pipe(rx.timeout(5)))).rejects.toThrow('Timeout')],
  ])('after %s', (_, play) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 12, SLOW_STORE)
      await play(build(() => queue.source()))
      expect([seen.mostClaims > 0, queue.inspect().stats.claimed]).toEqual([true, 0])
    }),
  )
})

it.each([
  ['graceMs', () => ({ signal: stopAt(5), graceMs: 15 })],
  ['killSignal', () => ({ killSignal: stopAt(20) })],
  ['later killSignal', () => ({ signal: stopAt(5), killSignal: stopAt(20) })],
])('the %s of the sink bounds the wait for a hidden handler', (_, options) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    await run(
      later(() => passOn(queue.source().pipe(mergeMap(worker(500), 1)))),
      options(),
    )
    expect([helpers.scheduler.now(), queue.inspect().stats.claimed]).toEqual([20, 0])
  }),
)

it('a sink neither stops nor awaits a shared source that has another subscriber', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 12)
    const shared = queue.source({ until: 'empty' }).pipe(handler, rx.share())
    shared.subscribe()
    await run(shared, { signal: stopAt(5) })
    expect(helpers.scheduler.now()).toBe(5)
    await wait(30)
    expect(seen.acks).toHaveLength(12)
  }))

it.each([
  ['alone', (rows) => rows],
  ['with an RxJS operator', rx.tap(String)],
])('a sink neither cuts nor awaits an earlier worker that its finalize ends: %s', (_, operator) =>
  marbles(async (helpers) => {
    const [main, side] = [await numbers(helpers, 1), await numbers(helpers, 1)]
    const sideWorker = pipe(side.queue.source({ drainMs: 900 }), operator, mergeMap(worker(500), 1)).subscribe()
    const endsSideWorker = rx.finalize(() => sideWorker.unsubscribe())
    await run(main.queue.source().pipe(handler, endsSideWorker), { signal: stopAt(20), drainMs: 50, graceMs: 0 })
    expect(helpers.scheduler.now()).toBe(20)
    await wait(500)
    expect(side.seen.acks).toHaveLength(1)
  }),
)

it('does not warn if the program itself has cut the hidden source at the stop', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 12)
    const signal = stopAt(5)
    const hidden = later(() => passOn(queue.source({ drainMs: 50 }).pipe(handler)))
    await run(hidden.pipe(rx.takeUntil(rx.fromEvent(signal, 'abort'))), { signal })
    expect(seen.warnings).toEqual([])
  }))
