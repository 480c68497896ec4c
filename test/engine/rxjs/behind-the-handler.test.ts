import {
  batch,
  broadcast,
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
import { numbers, stopAt, wait } from '../../support/pipelines.js'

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
    ['a second handler', (results, save) => pipe(results, mergeMap(save, 8))],
  ]
  const unusual = (warnings: string[]) => warnings.filter((code) => code !== 'MILLRACE_ACKS_EARLY')

  it.each(tails)('the signal of the sink lets %s finish', { tags: 'slow' }, (_, tailOf) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 150)
      const { saved, save } = saver(25)
      const { acked } = await run(tailOf(pipe(queue.source(), mergeMap(enrich, 2)), save), { signal: stopAt(55) })
      expect([saved.length, unusual(seen.warnings)]).toEqual([acked, []])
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
    it.each(tails)('warns if and only if it loses results in %s', { tags: 'slow' }, (name, tailOf) =>
      marbles(async (helpers) => {
        const { queue, seen } = await numbers(helpers, 150)
        const { saved, save } = saver(25)
        const signal = stopAt(55)
        const flow = tailOf(pipe(queue.source({ signal, until: 'idle' }), mergeMap(enrich, 2)), save)
        const { acked } = await run(flow, where === 'source' ? {} : { signal })
        const expected = name === 'a second handler' ? [false, []] : [true, ['MILLRACE_RESULTS_CUT']]
        expect([saved.length < acked, unusual(seen.warnings)]).toEqual(expected)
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
  ])('the signal of the sink lets %s finish, and so does that of the source', { tags: 'slow' }, (_, tailOf) =>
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

  it('an unsubscribe does not take the work before handle for results', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 100)
      const slowly = rx.mergeMap((delivery) => wait(7).then(() => delivery))
      await run(
        pipe(queue.source({ credit: 9 }), slowly, rx.mergeMap(handle(() => wait(9))), rx.takeUntil(rx.timer(20))),
      )
      expect(seen.warnings).toEqual([])
    }))

  it('a second handler warns before the first ack, and names the stage', () =>
    marbles(async ({ testQueue }) => {
      const warned: unknown[] = []
      const queue = testQueue('a|', undefined, {
        onWarning: ({ message }) => warned.push(queue.inspect().stats.ackedTotal, message),
      })
      await run(
        pipe(
          queue.source(),
          mergeMap(() => wait(1), 1),
          mergeMap(() => {}, 1),
        ),
      )
      expect(warned).toEqual([0, expect.stringContaining('mapPayload(work, { concurrency })')])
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
    ['a second handler', (source) => pipe(source, mergeMap(enrich, 2), mergeMap(second, 2)), true],
    ['one behind RxJS', (source) => pipe(source, mergeMap(enrich, 2), rx.map(String), mergeMap(second, 2)), true],
    ['handle twice', (source) => pipe(source, rx.mergeMap(handle(enrich)), rx.mergeMap(handle(second))), true],
    [
      'a batch',
      (source) =>
        pipe(
          source,
          mergeMap((d) => d, 2),
          batch({ size: 2, withinMs: 1 }),
          mergeMap(second, 1),
        ),
      true,
    ],
    [
      'share',
      (source) =>
        pipe(source, rx.share(), (all) => rx.merge(...[1, 2].map(() => all.pipe(rx.mergeMap(handle(enrich)))))),
      true,
    ],
    [
      'share into stages',
      (source) =>
        pipe(source, rx.share(), (all) =>
          rx.merge(
            ...[1, 2].map(() =>
              pipe(
                all,
                flatMapPayload((n) => [n]),
                mergeMap(enrich, 1),
              ),
            ),
          ),
        ),
      true,
    ],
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
    [
      'a promise of an Observable',
      (source) =>
        pipe(
          source,
          mergeMap(async () => rx.timer(1), 1),
        ),
      true,
    ],
    ['mergeMapSettled first', (source) => pipe(source, mergeMapSettled(enrich, 2), mergeMap(second, 2)), false],
    [
      'mergeMapSettled in only one branch',
      (source) => pipe(source, broadcast([mergeMapSettled(enrich, 2), mergeMap(enrich, 2)]), mergeMap(second, 2)),
      true,
    ],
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
