import {
  batch,
  collect,
  type Delivery,
  drain,
  flatMapPayload,
  handle,
  mergeMap,
  mergeMapSettled,
  pipe,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, wait } from '../../../support/pipelines.ts'
import { expectUnfinished } from '../../../support/unfinished.ts'

describe('what follows a handler', () => {
  const enrich = ({ payload }: Delivery<number>) => wait(1).then(() => payload)

  const saver = (ms: number) => {
    const saved: number[] = []
    return { saved, save: (rows: number | number[]) => wait(ms).then(() => saved.push(...[rows].flat())) }
  }
  type Results = rx.Observable<number>
  type Save = ReturnType<typeof saver>['save']
  const inBatches = (save: Save) => rx.pipe(rx.bufferTime<number>(20), rx.concatMap(save))
  const tails: [string, (results: Results, save: Save) => rx.Observable<unknown>][] = [
    ['bufferTime and concatMap', (results, save) => results.pipe(inBatches(save))],
    ['toArray', (results, save) => results.pipe(rx.toArray(), rx.concatMap(save))],
    ['an endless stream before the work', (results, save) => results.pipe(rx.mergeWith(rx.NEVER), inBatches(save))],
    ['an endless stream beside the work', (results, save) => rx.merge(rx.interval(7), results.pipe(inBatches(save)))],
    [
      'a second handler',
      (results, save) =>
        pipe(
          results,
          mergeMap(({ value }) => save(value), 8),
        ),
    ],
  ]
  const firstFor = (name: string) => (name === 'a second handler' ? mergeMapSettled : mergeMap)(enrich, 2)

  it.each(tails)('the signal of the sink lets %s finish', (name, tailOf) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 150)
      const { saved, save } = saver(25)
      const { acked } = await run(tailOf(pipe(queue.source(), firstFor(name)), save), { signal: stopAt(55) })
      expect([saved.length, seen.warnings]).toEqual([acked, []])
      expect(acked).toBeGreaterThan(0)
      expect(helpers.scheduler.now()).toBeLessThan(200)
    }),
  )

  it('the signal of the sink lets the operators behind handle finish', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 150)
      const { saved, save } = saver(25)
      const flow = queue.source().pipe(rx.mergeMap(handle(enrich), 2), inBatches(save))
      const { acked } = await run(flow, { signal: stopAt(55) })
      expect([saved.length, seen.warnings]).toEqual([acked, []])
    }))

  it('a stop warns if the grace ends first', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 10)
      const flow = pipe(queue.source(), mergeMap(enrich, 8), rx.concatMap(saver(100).save))
      await run(flow, { graceMs: 200, signal: stopAt(10) })
      expect([helpers.scheduler.now(), seen.warnings]).toEqual([210, ['MILLRACE_RESULTS_CUT']])
    }))

  describe.each(['source', 'source and the sink'])('in a script, the signal of the %s', (where) => {
    // These buffers emit empty arrays faster than the saves end, so they are at work until the grace is over, and warn.
    it.each(tails)('loses no result in %s, unless that waits for the completion', (name, tailOf) =>
      marbles(async (helpers) => {
        const { queue, seen } = await numbers(helpers, 150)
        const { saved, save } = saver(25)
        const signal = stopAt(55)
        const flow = tailOf(pipe(queue.source({ signal, until: 'idle' }), firstFor(name)), save)
        await expectUnfinished(run(flow, where === 'source' ? {} : { signal }))
        expect(saved.length < seen.acks.length).toBe(name === 'toArray')
        expect(seen.warnings).toEqual(name === 'a second handler' ? [] : ['MILLRACE_RESULTS_CUT'])
      }),
    )
  })

  describe.each(['sink', 'source', 'both'])('with the signal at the %s', (where) => {
    it.each<[string, (results: Results) => rx.Observable<unknown>]>([
      ['mergeWith', rx.mergeWith(rx.interval(3))],
      ['concatWith', rx.concatWith(rx.NEVER)],
      ['combineLatestWith', rx.combineLatestWith(rx.interval(3))],
      ['repeat', rx.repeat()],
      ['switchMap around the flow', (results) => new rx.BehaviorSubject(0).pipe(rx.switchMap(() => results))],
      ['an endless stream of endless streams', rx.mergeWith(rx.interval(3).pipe(rx.switchMap(() => rx.NEVER)))],
      ['map, filter and tap', rx.pipe(rx.map(String), rx.filter(Boolean), rx.tap(String))],
    ])('a flow with %s stops at once, and without a warning', (_, tailOf) =>
      marbles(async (helpers) => {
        const { queue, seen } = await numbers(helpers, 10)
        const signal = stopAt(10)
        const results = pipe(queue.source(where === 'sink' ? {} : { signal }), mergeMap(enrich, 8))
        await run(tailOf(results), where === 'source' ? {} : { signal })
        expect([helpers.scheduler.now(), seen.warnings]).toEqual([10, []])
      }),
    )
  })

  it.each<(typeof tails)[0]>([
    ['observeOn', (results, save) => results.pipe(rx.observeOn(rx.asyncScheduler, 30), inBatches(save))],
    [
      'groupBy',
      (results, save) =>
        results.pipe(
          rx.groupBy((n) => n % 2),
          rx.mergeMap(inBatches(save)),
        ),
    ],
    ['share', (results, save) => results.pipe(rx.share(), inBatches(save))],
  ])('the signal of the sink lets %s finish, and so does that of the source', (_, tailOf) =>
    marbles(async (helpers) => {
      const [bySink, bySource] = [await numbers(helpers, 150), await numbers(helpers, 150)]
      const { saved, save } = saver(25)
      const { acked } = await run(tailOf(pipe(bySink.queue.source(), mergeMap(enrich, 2)), save), {
        signal: stopAt(55),
      })
      expect([saved.length, bySink.seen.warnings]).toEqual([acked, []])
      await run(tailOf(pipe(bySource.queue.source({ signal: stopAt(55) }), mergeMap(enrich, 2)), save))
      expect([saved.length, bySource.seen.warnings]).toEqual([2 * acked, []])
    }),
  )

  it('an endless stream does not delay a stop that comes after the end of the source', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 3)
      const flow = pipe(queue.source({ until: 'empty' }), mergeMap(enrich, 8), rx.mergeWith(rx.NEVER), rx.count())
      expect([await collect(flow, { signal: stopAt(55) }), helpers.scheduler.now(), seen.warnings]).toEqual([
        [3],
        55,
        [],
      ])
    }))

  it('a stop lets each branch behind share finish, beside an endless stream', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 150)
      const { saved, save } = saver(25)
      const shared = pipe(queue.source(), mergeMap(enrich, 8), rx.share())
      const { acked } = await run(rx.merge(shared, shared.pipe(inBatches(save)), rx.NEVER), { signal: stopAt(55) })
      expect([saved.length, seen.warnings]).toEqual([acked, []])
      expect(helpers.scheduler.now()).toBeLessThan(200)
    }))

  it('a stop without a grace emits the end of each message that was acked', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 3, { latencies: { settle: '-s-r' } })
      const settled = mergeMapSettled(() => wait(1), 1, { ordered: true })
      const ends = await collect(
        pipe(
          queue.source({ signal: stopAt(2), graceMs: 0 }),
          flatMapPayload((n) => [n]),
          settled,
        ),
      )
      expect([ends.map(({ outcome }) => outcome), seen.acks]).toEqual([['acked'], ['0']])
    }))

  it('the signal of one source ends the flows that are merged with it, and warns of their results', () =>
    marbles(async (helpers) => {
      const [one, other] = [await numbers(helpers, 0), await numbers(helpers, 150)]
      const [idle, busy] = [one.queue.source({ signal: stopAt(55) }), other.queue.source()].map(mergeMap(enrich, 2))
      await expect(rx.lastValueFrom(rx.merge(idle, busy.pipe(rx.toArray())))).rejects.toMatchObject({
        name: 'AbortError',
      })
      expect([helpers.scheduler.now(), other.seen.warnings]).toEqual([55, ['MILLRACE_RESULTS_CUT']])
    }))

  it('a catchError still gets the error of the signal, and the flow warns of the results that it cuts', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 150)
      const caught = rx.catchError((error) => rx.of(error.name))
      const flow = pipe(queue.source({ signal: stopAt(55) }), mergeMap(enrich, 8), inBatches(saver(25).save), caught)
      expect([await rx.lastValueFrom(flow), seen.warnings]).toEqual(['AbortError', ['MILLRACE_RESULTS_CUT']])
    }))

  it.each([
    ['work', rx.concatMap(() => wait(100)), ['MILLRACE_RESULTS_CUT']],
    ['a delay', rx.delay(100), []],
  ])('takeUntil cuts %s', (_, tail, warnings) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 10)
      await run(pipe(queue.source(), mergeMap(enrich, 8), tail, rx.takeUntil(rx.timer(20))))
      expect(seen.warnings).toEqual(warnings)
    }),
  )

  it('switchMap cancels an inner pipe without a warning', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 10)
      const preview = (row: number) => pipe(rx.of(row), rx.concatMap(saver(100).save))
      await drain(pipe(queue.source(), mergeMap(enrich, 1), rx.switchMap(preview)))
      expect(seen.warnings).toEqual([])
    }))

  it('an unsubscribe does not take the work before handle for results', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 100)
      const slowly = rx.mergeMap((delivery) => wait(7).then(() => delivery))
      await run(
        pipe(queue.source({ credit: 9 }), slowly, rx.mergeMap(handle(() => wait(9))), rx.takeUntil(rx.timer(20))),
      )
      expect(seen.warnings).toEqual([])
    }))

  it('a stop completes the operators behind repeat', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 10)
      const flow = pipe(queue.source(), mergeMap(enrich, 8), rx.repeat(), rx.count())
      expect(await collect(flow, { signal: stopAt(10) })).toEqual([10])
      expect([helpers.scheduler.now(), seen.warnings]).toEqual([10, []])
    }))

  it('killSignal ends that wait', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 10)
      const flow = pipe(
        queue.source(),
        mergeMap(enrich, 8),
        rx.concatMap(() => rx.timer(100)),
      )
      await run(flow, { signal: stopAt(10), killSignal: stopAt(30) })
      expect([helpers.scheduler.now(), seen.warnings]).toEqual([30, ['MILLRACE_RESULTS_CUT']])
    }))

  type Source = rx.Observable<Delivery<number>>
  const second = () => wait(1)
  it.each<[string, (source: Source) => rx.Observable<unknown>, boolean]>([
    ['handle twice', (source) => pipe(source, rx.mergeMap(handle(enrich)), rx.mergeMap(handle(second))), true],
    [
      'handle on a timer beside it',
      (source) => rx.merge(source.pipe(rx.mergeMap(handle(enrich))), rx.timer(1).pipe(rx.mergeMap(handle(second)))),
      false,
    ],
    [
      'an array of promises',
      (source) =>
        pipe(
          source,
          batch({ size: 2, withinMs: 1 }),
          mergeMap((all) => all.map(enrich), 1),
        ),
      false,
    ],
    ['mergeMapSettled first', (source) => pipe(source, mergeMapSettled(enrich, 2), mergeMap(second, 2)), false],
    [
      'an empty buffer for the only handler',
      (source) => pipe(source, rx.bufferTime(2), rx.concatMap(handle(() => wait(5)))),
      false,
    ],
    ['RxJS alone', (source) => pipe(source, mergeMap(enrich, 2), rx.map(String), rx.toArray()), false],
    ['RxJS before the handler', (source) => pipe(source, rx.tap(String), mergeMap(enrich, 2)), false],
  ])('the warning with %s', (_, flowOf, warns) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 4)
      await drain(flowOf(queue.source()))
      expect(seen.warnings).toEqual(warns ? ['MILLRACE_ACKS_EARLY'] : [])
    }),
  )
})
