/** Holds the table of the manual's page on RxJS to what each operator does before the handler. */
import { readFileSync } from 'node:fs'
import * as millrace from 'millrace'
import { type Delivery, handle, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait } from '../../../support/pipelines.ts'

type Source = rx.Observable<Delivery<number>>
type Work = (value: unknown) => Promise<void>
/** A pipeline as a user of RxJS would write it. It should work on the numbers 0 to 5, and ack them. */
type Habit = (source: Source, work: Work) => rx.Observable<unknown>

const before =
  (operator: rx.OperatorFunction<Delivery<number>, unknown>): Habit =>
  (source, work) =>
    pipe(source, operator, mergeMap(work, 2))
const isEven = ({ payload }: Delivery<number>) => payload % 2 === 0
const slowOnce = (work: Work) => (delivery: Delivery<number>) =>
  delivery.deliveryCount === 1 ? wait(50) : work(delivery)

const HABITS: Record<string, Habit> = {
  tap: before(rx.tap(String)),
  delay: before(rx.delay(3)),
  observeOn: before(rx.observeOn(rx.asyncScheduler)),
  finalize: before(rx.finalize(String)),
  take: before(rx.take(6)),
  takeWhile: before(rx.takeWhile(({ payload }) => payload < 5, true)),
  takeUntil: before(rx.takeUntil(rx.timer(100))),
  merge: before((source) => rx.merge(source, rx.NEVER)),
  mergeWith: before(rx.mergeWith(rx.NEVER)),
  groupBy: (source, work) => source.pipe(rx.groupBy(isEven), rx.mergeMap(rx.concatMap(handle(work)))),
  map: before(rx.map(({ payload }) => payload)),
  scan: before(rx.scan((sum, { payload }) => sum + payload, 0)),
  mergeMap: before(rx.mergeMap(async ({ payload }) => payload)),
  concatMap: before(rx.concatMap(({ payload }) => [payload, payload])),
  filter: before(rx.filter(isEven)),
  distinct: before(rx.distinct(isEven)),
  skip: before(rx.skip(1)),
  partition: before((source) => rx.merge(...rx.partition(source, isEven))),
  debounceTime: before(rx.debounceTime(5)),
  throttleTime: before(rx.throttleTime(5)),
  exhaustMap: (source, work) => source.pipe(rx.exhaustMap(handle(work))),
  switchMap: (source, work) => source.pipe(rx.switchMap(handle(work))),
  bufferTime: before(
    rx.pipe(
      rx.bufferTime(1_000),
      rx.filter(({ length }) => length > 0),
    ),
  ),
  bufferCount: before(rx.bufferCount(3)),
  toArray: before(rx.toArray()),
  share: (source, work) =>
    source.pipe(rx.share(), (all) => rx.merge(...upTo(2).map(() => pipe(all, mergeMap(work, 2))))),
  timeout: (source, work) => {
    const limited = handle((delivery: Delivery<number>) => rx.defer(() => slowOnce(work)(delivery)))
    return source.pipe(
      rx.concatMap((delivery) =>
        limited(delivery).pipe(
          rx.timeout(10),
          rx.catchError(() => rx.EMPTY),
        ),
      ),
    )
  },
}

const CURES = { share: 'Use broadcast', bufferCount: 'Use batch', toArray: 'Use batch' }

const page = readFileSync(new URL('../../../../docs/manual/rxjs.md', import.meta.url), 'utf8')
const namesIn = (cell: string) => [...cell.matchAll(/`(\w+)`/g)].map(([, name]) => name)
const rows = [...page.matchAll(/^\| (`.*?) \| (.*?) \|(.*)\|$/gm)]
const verdicts = rows.flatMap(([, names, verdict]) => namesIn(names).map((name) => [name, verdict] as const))

function play(habit: Habit) {
  const result = { acked: 0, warnings: [] as string[] }
  const playing = marbles(async ({ testQueue }) => {
    const queue = testQueue<number>('', undefined, { onWarning: ({ message }) => result.warnings.push(message) })
    await queue.enqueueAll(upTo(6).map((payload) => ({ payload })))
    const flow = habit(queue.source(), () => wait(2).then(() => {}))
    result.acked = (await run(flow, { signal: stopAt(70_000), graceMs: 0 })).acked
  })
  return playing.then(() => result)
}

describe('the table of the operators of RxJS', () => {
  it.each(verdicts.filter(([name]) => !['retry', 'catchError'].includes(name)))('%s %s', async (name, verdict) => {
    if (verdict.includes('PipelineError'))
      return expect(play(HABITS[name])).rejects.toThrow(CURES[name] ?? /Import .* mapPayload/)
    const { acked, warnings } = await play(HABITS[name])
    if (verdict.startsWith('works')) expect([acked, warnings]).toEqual([6, []])
    else expect(warnings).not.toEqual([])
  })

  it('retry and catchError never see the failure of a handler', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const errors: unknown[] = []
      const failing = mergeMap(() => Promise.reject(new Error('down')), 1)
      const watched = rx.tap({ error: (error) => errors.push(error) })
      const { requeued } = await run(pipe(queue.source({ until: 'empty' }), failing, watched), quiet)
      expect([requeued, errors]).toEqual([1, []])
    }))

  it('has a row for each habit, and recommends only what Millrace has', () => {
    expect(verdicts.map(([name]) => name)).toEqual([...Object.keys(HABITS), 'retry', 'catchError'])
    const recommended = rows.flatMap(([, , , instead]) => namesIn(instead))
    expect([...new Set(recommended.filter((name) => !(name in millrace)))]).toEqual(['rate', 'timeoutMs'])
  })

  it.each([
    ['debounceTime', /^(?!.*Import).*use the filter of millrace/],
    ['partition', /docs\/manual\/rxjs\.md/],
    ['timeout', /^(?!.*switchMap).*timeoutMs/],
  ])('the warning for %s names what to take, or the table', async (name, advice) => {
    expect((await play(HABITS[name])).warnings[0]).toMatch(advice)
  })

  it('a copy of a delivery with another payload ends the flow, and the error names mapPayload', async () => {
    await expect(play(before(rx.map((delivery) => ({ ...delivery, payload: 0 }))))).rejects.toThrow(/use mapPayload/)
  })
})

describe('a takeUntil after 5 ms', () => {
  const cancel = <T>(source: rx.Observable<T>) => source.pipe(rx.takeUntil(rx.timer(5)))
  const work = mergeMap(() => rx.timer(20), 2)
  const ignoreSignal = mergeMap(() => wait(20), 2)
  const batch = millrace.batch({ size: 3, withinMs: 100 })

  it.each<[string, number, number, (source: Source) => rx.Observable<unknown>]>([
    ['downstream of the handler', 2, 5, (source) => pipe(source, work, cancel)],
    ['upstream of the handler', 0, 20, (source) => pipe(source, cancel, work)],
    ['with a handler that ignores its signal', 0, 20, (source) => pipe(source, ignoreSignal, cancel)],
    ['with bufferTime', 2, 10_005, (source) => pipe(source, rx.bufferTime(100), work, cancel)],
    ['with batch', 2, 5, (source) => pipe(source, batch, work, cancel)],
  ])('%s releases %i of two messages, and has stopped after %i ms', (_, ready, stoppedMs, flowOf) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const source = queue.source()
      const beganAt = rx.asyncScheduler.now()
      await rx.lastValueFrom(flowOf(source).pipe(rx.count()))
      await source.stop()
      expect(rx.asyncScheduler.now() - beganAt).toBe(stoppedMs)
      expect(await queue.stats()).toMatchObject({ ready, claimed: 0, delayed: 0 })
    }),
  )
})
