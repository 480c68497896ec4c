/** An operator that is written with `new Observable` belongs to its pipeline. An independent pipeline inside an Observable does not. */
import { collect, type Delivery, drain, filter, handle, mapPayload, merge, mergeMap, pipe, route, run } from 'millrace'
import { cancelSweep, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, wait, worker } from '../../../support/pipelines.ts'

type Own = <T>(source: rx.Observable<T>) => rx.Observable<T>
type Rows = rx.Observable<Delivery<number>>
type Work = (row: Delivery<number>) => Promise<unknown>

const forwardTo = <T>(output: rx.Observer<T>): rx.Observer<T> => ({
  next: (value) => output.next(value),
  error: (error) => output.error(error),
  complete: () => output.complete(),
})
const passOn: Own = (source) => new rx.Observable((output) => source.subscribe(forwardTo(output)))
const withTeardown: Own = (source) =>
  new rx.Observable((output) => {
    const { next, error, complete } = forwardTo(output)
    const input = source.subscribe(next, error, complete)
    return () => input.unsubscribe()
  })
const late: Own = (source) =>
  new rx.Observable((output) => void Promise.resolve().then(() => output.add(source.subscribe(forwardTo(output)))))
const delayed: Own = (source) =>
  new rx.Observable((output) =>
    source.subscribe({
      ...forwardTo(output),
      next: (value) => void wait(3).then(() => output.next(value)),
      complete: () => void wait(4).then(() => output.complete()),
    }),
  )
const same = () => mapPayload((row: number) => row)

const PLACES: [string, (rows: Rows, own: Own, work: Work) => rx.Observable<unknown>][] = [
  ['upstream of the handler', (rows, own, work) => pipe(rows, own, mergeMap(work, 4))],
  ['downstream of the handler', (rows, own, work) => rows.pipe(mergeMap(work, 4), own)],
  ['among RxJS operators', (rows, own, work) => rows.pipe(rx.tap(String), own, own, rx.tap(String), mergeMap(work, 4))],
  ['upstream of handle', (rows, own, work) => rows.pipe(own, rx.mergeMap(handle(work), 4))],
  ['between two shares', (rows, own, work) => rows.pipe(rx.share(), own, rx.share(), mergeMap(work, 4))],
  ['in a composed operator', (rows, own, work) => rows.pipe(rx.pipe(same(), own, mergeMap(work, 4), own))],
  [
    'in a branch',
    (rows, own, work) =>
      pipe(
        rows,
        route(() => 'all', { all: rx.pipe(own, mergeMap(work, 4), own) }),
      ),
  ],
  ['in the second part of concat', (rows, own, work) => rx.concat(rx.timer(0), pipe(rows, mergeMap(work, 4), own))],
  ['called on the source', (rows, own, work) => mergeMap(work, 4)(own(own(rows)))],
  ['called upstream of takeUntil', (rows, own, work) => own(rows).pipe(rx.takeUntil(rx.NEVER), mergeMap(work, 4))],
  ['called upstream of share', (rows, own, work) => own(rows).pipe(rx.share(), mergeMap(work, 4))],
  ['called on a pipeline', (rows, own, work) => own(pipe(own(rows), mergeMap(work, 4), own))],
  ['called on a wrapped call', (rows, own, work) => pipe(own(pipe(own(rows), rx.share())), mergeMap(work, 4))],
  [
    'called in defer',
    (rows, own, work) =>
      pipe(
        rx.defer(() => own(rows)),
        mergeMap(work, 4),
      ),
  ],
  ['called in merge', (rows, own, work) => pipe(merge([rx.merge(own(rows), pipe(rx.EMPTY))]), mergeMap(work, 4))],
]

function keepsThePromises(build: (rows: Rows, work: Work) => rx.Observable<unknown>): void {
  it('keeps the backpressure, and lets handlers finish for drainMs', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 40)
      const flow = build(queue.source(), ({ signal }) => wait(10).then(() => signal.throwIfAborted()))
      const { acked } = await run(flow, { signal: stopAt(15), drainMs: 100 })
      expect([acked, queue.inspect().stats.claimed, helpers.scheduler.now(), seen.warnings]).toEqual([8, 0, 20, []])
      expect(seen.mostClaims).toBeLessThanOrEqual(5)
    }))

  it('reports failures, and lets drain end', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 6)
      const failed: string[] = []
      const flow = build(queue.source(), async ({ id }) => void expect(id).not.toBe('2'))
      const { acked } = await drain(flow, { onFailure: ({ id }) => failed.push(id) })
      expect([acked, failed, (await drain(flow)).acked]).toEqual([5, ['2'], 0])
    }))
}

describe.each(Object.entries({ passOn, withTeardown }))('the operator %s', (_, own) => {
  describe.each(PLACES)('%s', (_, build) => keepsThePromises((rows, work) => build(rows, own, work)))
})

describe.each<[string, Own]>([
  ['subscribes later', late],
  [
    'pipes its source first',
    (source) => new rx.Observable((to) => source.pipe(rx.tap(String)).subscribe(forwardTo(to))),
  ],
  ['is the connect of RxJS', (source) => rx.connect((shared) => shared)(source)],
])('an operator that %s', (_, own) => keepsThePromises((rows, work) => pipe(rows, own, mergeMap(work, 4), own)))

it('a side stream that an Observable wraps stays out of the sink', () =>
  marbles(async (helpers) => {
    const [rows, settings] = [await numbers(helpers, 3), await numbers(helpers, 1)]
    const latest = passOn(settings.queue.source({ autoAck: true })).pipe(rx.startWith(0))
    const flow = rows.queue.source().pipe(
      rx.withLatestFrom(latest, (row) => row),
      mapPayload(String, { concurrency: 1 }),
      mergeMap(worker(1), 1),
    )
    expect(await drain(flow)).toMatchObject({ acked: 3 })
  }))

describe.each<[string, (rows: () => Rows) => Rows]>([
  ['defer', (rows) => rx.defer(rows)],
  ['switchMap', (rows) => rx.timer(1).pipe(rx.switchMap(rows))],
  ['the second part of concat', (rows) => rx.concat(rx.timer(1).pipe(rx.ignoreElements()), rows())],
])('an operator on a source inside %s', (_, wrap) => {
  it.each<[string, number, Own, string[]]>([
    ['warns if its direct call leaves claims at the stop', 40, passOn, ['MILLRACE_ERROR']],
    ['does not warn if the source is idle', 0, passOn, []],
    ['does not warn if pipe has applied it', 40, (rows) => pipe(rows, passOn), []],
  ])('%s', (_, count, apply, warnings) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, count)
      const rows = wrap(() => apply(queue.source()))
      await run(pipe(rows, mergeMap(worker(10), 4)), { signal: stopAt(15), drainMs: 100 })
      await wait(10)
      expect([seen.warnings, queue.inspect().stats.claimed]).toEqual([warnings, 0])
    }),
  )
})

it('a composed operator loses no message at any instant of a stop', () => {
  const parseNumbers = (source: rx.Observable<Delivery<string>>) =>
    pipe(
      source,
      mapPayload(Number),
      filter(({ payload }) => Number.isFinite(payload), { otherwise: 'ack' }),
    )
  return cancelSweep({
    arrivals: '1b-3',
    frames: 8,
    scenario: (source) => pipe(source, parseNumbers, mergeMap(worker(2), 2)),
  })
})

it('an operator that forgets its teardown leaves no consumer behind', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 40)
    const leaky: Own = (source) => new rx.Observable((output) => void source.subscribe(forwardTo(output)))
    await run(pipe(queue.source(), mergeMap(worker(10), 1), leaky, rx.takeUntil(rx.timer(15))))
    await wait(100)
    expect(seen.acks).toEqual(['0', '1'])
  }))

it('a stop waits for the results that an operator holds', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 40)
    const flow = pipe(
      queue.source(),
      mergeMap(({ id }) => wait(10).then(() => id), 1),
      delayed,
    )
    expect(await collect(flow, { signal: stopAt(15), drainMs: 100 })).toEqual(['0', '1'])
  }))

it('an operator that delays deliveries loses none at any instant of a stop', () =>
  cancelSweep({
    arrivals: 'ab-c',
    frames: 8,
    scenario: (source, { signal }) => run(passOn(pipe(source, delayed, mergeMap(worker(2), 2))), { signal }),
  }))

it('a source that an Observable builds and acks by hand still delivers one message at a time', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 9)
    const acked = new rx.Observable((output) => {
      const next = (row: Delivery<number>) =>
        wait(1)
          .then(() => row.ack())
          .then(() => output.next(row.id))
      return queue.source({ until: 'empty' }).subscribe({ ...forwardTo(output), next })
    })
    await run(
      pipe(
        acked,
        mergeMap(() => {}, 4),
      ),
    )
    expect([seen.acks.length, seen.mostClaims, seen.warnings]).toEqual([9, 1, []])
  }))

describe('an independent pipeline outlives drain, and is not in its summary', () => {
  const observer = { next() {}, error() {}, complete() {} }
  const startWith =
    (side: rx.Observable<unknown>): Own =>
    (source) =>
      new rx.Observable((output) => {
        side.subscribe(observer)
        const input = source.subscribe(forwardTo(output))
        return () => input.unsubscribe()
      })
  const beside = (rows: Rows, start: () => unknown): Rows =>
    rx.merge(
      rows,
      new rx.Observable<never>((output) => {
        start()
        void wait(1).then(() => output.complete())
        return () => {}
      }),
    )

  it.each<[string, (rows: Rows, side: rx.Observable<unknown>, buildSide: () => rx.Observable<unknown>) => Rows]>([
    ['in defer', (rows, side) => rx.defer(() => side.subscribe(observer) && rows)],
    ['in defer with share', (rows, side) => rx.defer(() => side.subscribe(observer) && rows).pipe(rx.share())],
    [
      'in a defer beside the source',
      (rows, side) => rx.merge(rows, rx.defer(() => side.subscribe(observer) && rx.timer(1)).pipe(rx.ignoreElements())),
    ],
    ['in tap', (rows, side) => pipe(rows, rx.tap({ subscribe: () => side.subscribe(observer) }))],
    ['at a value', (rows, side) => rx.merge(rows, rx.of(1).pipe(rx.filter(() => !side.subscribe(observer)))) as Rows],
    [
      'beside the source',
      (rows, side) => new rx.Observable((output) => side.subscribe(observer) && rows.subscribe(output)),
    ],
    ['in an operator of pipe', (rows, side) => pipe(rows, startWith(side))],
    ['in an operator that is called', (rows, side) => startWith(side)(rows)],
    ['in an Observable that builds it', (rows, _, buildSide) => beside(rows, () => buildSide().subscribe(observer))],
    ['in an Observable that ignores its end', (rows, side) => beside(rows, () => side.subscribe(String))],
  ])('%s', (_, build) =>
    marbles(async (helpers) => {
      const [main, other] = [await numbers(helpers, 3), await numbers(helpers, 2)]
      const source = other.queue.source()
      const buildSide = () => pipe(source, mergeMap(worker(1), 1))
      const { acked } = await drain(pipe(build(main.queue.source(), buildSide(), buildSide), mergeMap(worker(5), 1)))
      await other.queue.enqueue(2)
      await wait(5)
      expect([acked, other.seen.acks.length]).toEqual([3, 3])
      await source.stop()
    }),
  )
})

it('pipe accepts publishReplay and refCount in one call', () =>
  marbles(({ testQueue, expectObservable }) => {
    const results = pipe(
      testQueue('-a-b|').source(),
      mergeMap(({ payload }) => payload, 1),
    )
    expectObservable(results.pipe(rx.publishReplay(1), rx.refCount())).toBe('-a-b|')
  }))
