/** The results of a stage: when they leave, how a report shows their wait, and when they are cleaned up. */
import {
  batch,
  concatMap,
  drain,
  flatMapPayload,
  mapBatch,
  mapParts,
  mapPayload,
  mergeMap,
  route,
  run,
  through,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { numbers, quiet, stopAt, wait } from '../../support/pipelines.ts'
import { claimedAt, never, recorder, untilAborted } from '../../support/stages/calls.ts'

/** Message `n` takes `ms[n]`. With a negative duration its call then fails. */
const takes =
  (...ms: number[]) =>
  (n: number) =>
    wait(Math.abs(ms[n])).then(() => (ms[n] < 0 ? Promise.reject('down') : n))
const batchesOf = (size: number) => batch({ size, withinMs: 100 })
const hangs = concatMap(untilAborted)

describe('the report of the first 100 ms', () => {
  async function reportOf(helpers, count: number, ...steps) {
    const [{ queue }, onReport] = [await numbers(helpers, count), vi.fn()]
    await run(queue.source().pipe(...steps), { signal: stopAt(101), reportEveryMs: 100, onReport, ...quiet })
    return onReport.mock.calls[0][0]
  }

  it.each([
    ['an earlier call', true, takes(200, 20, 20), 0.4, 0.4],
    ['the handler', false, takes(200, 20, 20), 0.3, 0],
    ['the handler, after an earlier call has failed', true, takes(-10, 20, 20), 0.35, 0],
  ])('shows a result that waits for %s', (_, ordered, call, heldUp, ordering) =>
    marbles(async (helpers) => {
      const { steps, details } = await reportOf(helpers, 3, mapPayload(call, { concurrency: 2, ordered }), hangs)
      expect([steps[1], details[1]]).toMatchObject([{ name: 'mapPayload', lanes: 2, heldUp }, { ordering }])
    }),
  )

  it.each([
    ['mapBatch', [mapBatch((all) => wait(10).then(() => all), {}), hangs], 0.8, 20],
    ['concatMap', [concatMap(recorder(10))], 0, 40],
  ])('counts each member of the batches that %s has finished', (name, steps, heldUp, perSecond) =>
    marbles(async (helpers) => {
      const report = await reportOf(helpers, 4, batchesOf(2), ...steps)
      expect(report.steps[1]).toMatchObject({ name, working: 0.2, heldUp, perSecond })
    }),
  )

  it('shows that a stage feeds each branch', () =>
    marbles(async (helpers) => {
      const { details } = await reportOf(
        helpers,
        1,
        mapPayload(String, {}),
        route(() => 'a', { a: hangs, b: hangs }),
      )
      expect(details.map(({ feeds }) => feeds)).toEqual([[1], [2, 3], [], []])
    }))
})

it.each([
  ['the last result of a drain', { until: 'empty' }, '0,1,2@15'],
  ['its whole time if more messages may come', {}, '0,1,2@105'],
])('a batch downstream of a stage waits for %s', (_, options, call) =>
  marbles(async (helpers) => {
    const [{ queue }, save] = [await numbers(helpers, 3), recorder()]
    const flow = queue
      .source(options)
      .pipe(mapPayload(takes(5, 10, 15), { concurrency: 4 }), batchesOf(9), concatMap(save))
    await run(flow, { signal: stopAt(200) })
    expect(save.calls).toEqual([call])
  }),
)

describe.each([
  ['mapPayload', (call) => mapPayload((_, each) => call(each), {})],
  [
    'through',
    (call) =>
      through(async function* (all) {
        for await (const each of all) yield call(each).then(() => each)
      }),
  ],
])('while the handler is paused, %s', (_, stageOf) => {
  it.each([
    ['a result', 0, ['0@0']],
    ['a message whose claim was on its way, without a call', 5, []],
  ])('releases %s', (_, reply, calls) =>
    marbles(async (helpers) => {
      const [{ queue }, call] = [await numbers(helpers, 1, { latencies: { claim: { reply } } }), recorder(5)]
      const [claimed, lanes] = [claimedAt(queue, 4, 6), helpers.cold('a-b', { a: 1, b: 0 })]
      await run(queue.source().pipe(stageOf(call), mergeMap(never, lanes)), { signal: stopAt(20) })
      expect([await claimed, call.calls]).toEqual([[1, 0], calls])
    }),
  )

  it('keeps the parts of a message', () =>
    marbles(async (helpers) => {
      const [{ queue }, call] = [await numbers(helpers, 1), recorder(5)]
      const save = mergeMap(recorder(), helpers.cold('a-b 20ms a', { a: 1, b: 0 }))
      const { acked, released } = await drain(
        queue.source().pipe(
          flatMapPayload(() => [1, 2]),
          stageOf(call),
          save,
        ),
      )
      expect([acked, released, call.calls.length]).toEqual([1, 0, 2])
    }))
})

it('after a cancel, mapBatch runs again without the members that it has settled', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const call = recorder((members) => Promise.all([members[2]?.ack(), wait(10)]))
    void wait(5).then(() => queue.cancel('0'))
    await drain(
      queue.source().pipe(
        batchesOf(3),
        mapBatch((all, members) => call(members).then(() => all), {}),
        concatMap(recorder()),
      ),
    )
    expect(call.calls).toEqual(['0,1,2@0', '1@10'])
  }))

it('with returnsErrors: false, an error from mapBatch is a result like any other', () =>
  marbles(async (helpers) => {
    const [{ queue, seen }, save, cleanUp, error] = [await numbers(helpers, 1), recorder(), vi.fn(), new Error('odd')]
    await drain(
      queue.source().pipe(
        batchesOf(1),
        mapBatch(() => [error], { cleanUp, returnsErrors: false }),
        concatMap(save),
      ),
    )
    expect([save.calls, cleanUp.mock.calls]).toEqual([['Error: odd@0'], [[error]]])
    expect(seen).toMatchObject({ acks: ['0'], warnings: [] })
  }))

it('an Observable that a stage returns after the stop gets no subscriber', () =>
  marbles(async (helpers) => {
    const [{ queue }, onSubscribe] = [await numbers(helpers, 1), vi.fn()]
    const late = mapPayload(() => wait(10).then(() => new rx.Observable(onSubscribe)), {})
    await run(queue.source().pipe(late, hangs), { signal: stopAt(5) })
    expect([onSubscribe.mock.calls, helpers.scheduler.now()]).toEqual([[], 10])
  }))

describe('the clean-up of a result', () => {
  const passOn = through(async function* (all) {
    yield* all
  })
  const endsLate = mapPayload(takes(30), { timeoutMs: 10, cleanUp: () => noteCleanUp() })
  let cleanedAt: number[]
  const noteCleanUp = () => cleanedAt.push(rx.asyncScheduler.now())
  const makeFile = mapPayload(rx.identity, { cleanUp: noteCleanUp })
  const slowCleanUp = (options) => mapPayload(rx.identity, { cleanUp: () => wait(50), ...options })
  const save = concatMap(() => {})

  it.each([
    ['follows that of a later result', [makeFile, slowCleanUp({}), save], [50]],
    ['waits for that one only for timeoutMs and the grace', [makeFile, slowCleanUp({ timeoutMs: 10 }), save], [15]],
    ['runs for a late result, although the others are gone', [makeFile, endsLate, save], [15, 30]],
    [
      'waits for a handler that has acked early, downstream of a generator',
      [makeFile, passOn, mergeMap((each) => each.ack().then(() => wait(10)), 2)],
      [10],
    ],
    [
      'waits for all parts that were cut from it, if mapParts works on each',
      [
        flatMapPayload(() => [0]),
        makeFile,
        flatMapPayload(() => [1, 2]),
        mapParts(() => [3], rx.identity),
        concatMap(() => wait(10)),
      ],
      [20],
    ],
  ])('%s', (_, steps, expected) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      cleanedAt = []
      await run(queue.source({ graceMs: 5 }).pipe(...steps), { signal: stopAt(99), ...quiet })
      expect(cleanedAt).toEqual(expected)
    }),
  )
})
