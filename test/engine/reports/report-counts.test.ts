/** A report counts how the calls of each step end, and says which step feeds which. */
import {
  BatchError,
  batch,
  broadcast,
  circuitBreaker,
  drawReport,
  type FlowReport,
  flatMapPayload,
  mapBatch,
  mapParts,
  mapPayload,
  merge,
  mergeMap,
  mergeMapSettled,
  oneAtATime,
  pipe,
  RetryAfter,
  rateLimit,
  retryInPlace,
  retryLater,
  route,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { judge } from '../../../src/engine/reports/judgement.ts'
import { sumFigures } from '../../../src/engine/reports/sum.ts'
import { numbers, quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import { untilAborted } from '../../support/stages/calls.ts'

const stage = (name: string, work = (n) => n) => mapPayload(work, { concurrency: 1, name })
const handler = (name: string, work = (_) => wait(1), options = {}) => mergeMap(work, 1, { name, ...options })
const rows = (itemsOf = () => upTo(3)) => flatMapPayload(itemsOf, { name: 'rows' })
const fours = () => batch({ size: 4, withinMs: 10 })

/** Throws at one of its calls. */
function throwing(error: unknown, at = 1) {
  let calls = 0
  return (value) => wait(1).then(() => (++calls === at ? Promise.reject(error) : value))
}

async function firstSecondOf(flow): Promise<Required<FlowReport>> {
  const reports: Required<FlowReport>[] = []
  await run(flow, { signal: stopAt(1_000), graceMs: 0, onReport: (each) => reports.push(each), ...quiet })
  return reports[0]
}

it.each([
  [
    'a retry of the message',
    () => [stage('a'), stage('b', throwing('no')), handler('c')],
    { source: [4, 1, 0, 1], a: [5, 0, 0, 1], b: [4, 1, 0, 1], c: [4, 0, 0, 0] },
  ],
  [
    'a retry in place',
    () => [stage('a'), retryInPlace({ times: 1 }), handler('b', throwing('no'))],
    { a: [4, 0, 0, 0], b: [4, 1, 0, 1] },
  ],
  ['a RetryAfter', () => [handler('a', throwing(new RetryAfter(50)))], { source: [4, 0, 0, 1], a: [4, 0, 1, 1] }],
  [
    'a RetryAfter of a part',
    () => [rows(), handler('a', throwing(new RetryAfter(50), 2))],
    { rows: [4, 0, 0, 0], a: [12, 0, 1, 1] },
  ],
  [
    'a failed part, which is no failure of its split',
    () => [rows(), handler('a', throwing('no', 2))],
    { rows: [expect.any(Number), 0, 0, 1], a: [13, 1, 0, 2] },
  ],
  [
    'a split that fails after its first item',
    () => [
      rows(async function* (n, { attempt }) {
        yield n
        if (attempt === 1) throw new Error('no')
      }),
      handler('a'),
    ],
    { rows: [4, 4, 0, 4] },
  ],
  ['a failed batch', () => [fours(), handler('a', throwing('no'))], { source: [4, 0, 0, 0], a: [4, 1, 0, 4] }],
  [
    'a BatchError',
    () => [
      fours(),
      handler('a', (all) => all.length === 4 && Promise.reject(new BatchError('no', { failed: all.slice(2) }))),
    ],
    { a: [4, 2, 0, 4] },
  ],
  [
    'dead letters that the handler makes',
    () => [handler('a', (delivery) => delivery.deadLetter('no'))],
    { a: [0, 4, 0, 0] },
  ],
  [
    'a failure outside the steps',
    () => [mapPayload(throwing('no')), handler('a')],
    { source: [4, 1, 0, 1], a: [4, 0, 0, 0] },
  ],
])('counts successes, failures, refusals and repeats with %s', (_, operatorsOf, expected) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4)
    const { steps, details } = await firstSecondOf(queue.source().pipe(retryLater({ baseMs: 100 }), ...operatorsOf()))
    const counts = details.map((each, index) => [
      index ? steps[index].name : 'source',
      [each.succeeded, each.failed, each.refused, each.repeated],
    ])
    expect(Object.fromEntries(counts)).toMatchObject(expected)
  }),
)

it('gives the size of the batches', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 6)
    const { details } = await firstSecondOf(
      pipe(
        queue.source(),
        fours(),
        mapBatch((all) => all, { concurrency: 1 }),
        handler('save'),
      ),
    )
    expect(details.slice(1)).toMatchObject([
      { calls: 2, batchSize: 3, fill: 0.75 },
      { calls: 6, batchSize: 1 },
    ])
  }))

it.each([
  [
    'a route whose branches join again',
    () => [
      stage('a'),
      route(() => 'b', { b: stage('b'), c: (flow) => flow.pipe(stage('c'), stage('d')), skip: (flow) => flow }),
      handler('e'),
    ],
    'a a b+c+e e d e',
  ],
  [
    'a broadcast inside a route',
    () => [
      route(() => 'a', {
        a: handler('a'),
        both: broadcast([
          handler('b'),
          (flow) =>
            flow.pipe(
              rx.tap(() => {}),
              handler('c'),
            ),
        ]),
      }),
    ],
    'a+b+c a+b+c',
  ],
  [
    'mapParts and a limit',
    () => [mapParts(() => [1], stage('a')), rateLimit({ limit: 9, perMs: 9 }), handler('b')],
    'mapParts mapParts a rateLimit b',
  ],
])('says which step feeds which, with two sources and %s', (_, operatorsOf, expected) =>
  marbles(async (helpers) => {
    const sources = [await numbers(helpers, 1), await numbers(helpers, 1)].map(({ queue }) => queue.source())
    const { steps, details } = await firstSecondOf(merge(sources).pipe(...operatorsOf()))
    const fed = details.map(({ feeds }) => feeds.map((index) => steps[index].name).join('+'))
    expect(fed.join(' ').trim()).toBe(expected)
  }),
)

it('is plain JSON, and the sum of several workers can be judged', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 200)
    const failing = () => wait(99).then(() => Promise.reject(new Error('401')))
    const workers = [mergeMap(() => wait(99), 3), mergeMap(failing, 1)]
    const reports = await Promise.all(workers.map((work) => firstSecondOf(pipe(queue.source(), work))))
    expect(JSON.parse(JSON.stringify(reports))).toStrictEqual(reports)
    expect(judge(sumFigures([reports[0]]))).toEqual(reports[0])
    const { steps, bottleneck } = judge(sumFigures(reports))
    expect(steps).toMatchObject([{ lanes: 1 }, { lanes: 4, perSecond: 40, working: 1 }])
    expect(bottleneck.sentence).toBe('"handler" has failed in 10 of 40 attempts, most recently with Error: 401.')
  }))

it('the sum takes its last error from a worker whose calls have failed in this report', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const report = await firstSecondOf(pipe(queue.source(), handler('a', throwing(new Error('new')))))
    const stale = { ...report, details: report.details.map((step) => ({ ...step, failed: 0, lastError: 'old' })) }
    expect(sumFigures([stale, report]).details[1].lastError).toBe('Error: new')
  }))

it('idle workers do not hide that one worker uses up a rateLimit', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const rows = flatMapPayload(() => new Array(100).keys(), { concurrency: 2 })
    const work = () =>
      firstSecondOf(
        pipe(
          queue.source(),
          rows,
          rateLimit({ limit: 10, perMs: 1_000 }),
          mergeMap(() => {}, 4),
        ),
      )
    const { bottleneck } = judge(sumFigures(await Promise.all([work(), work(), work()])))
    expect(bottleneck.step?.name).toBe('rateLimit')
  }))

it.each([
  [
    'each error that mapBatch returns',
    () => [
      fours(),
      mapBatch(() => [0, 1, 2, new Error('no')], { concurrency: 1, name: 'a', returnsErrors: true }),
      handler('b'),
    ],
    { succeeded: 3, failed: 1, perSecond: 4 },
  ],
  ['the calls of a second handler', () => [mergeMapSettled(() => {}, 4), handler('a')], { succeeded: 4, failed: 0 }],
  [
    'no success for a split that fails after an item',
    () => [flatMapPayload((n) => [n, Promise.reject('no')], { name: 'a' }), handler('b', () => wait(9))],
    { succeeded: 0, failed: 4 },
  ],
  [
    'each member that passes a limit with keys',
    () => [fours(), rateLimit({ name: 'a', limit: 9, perMs: 9, by: () => 1 }), handler('b')],
    { perSecond: 4 },
  ],
  [
    'each member that passes a limit',
    () => [fours(), rateLimit({ name: 'a', limit: 9, perMs: 9 }), handler('b')],
    { perSecond: 4 },
  ],
])('counts %s', (_, stepsOf, expected) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4)
    const { steps, details } = await firstSecondOf(
      queue.source().pipe(
        retryLater(() => 9_000),
        ...stepsOf(),
      ),
    )
    const index = steps.findIndex(({ name }) => name === 'a')
    expect({ ...steps[index], ...details[index] }).toMatchObject(expected)
  }),
)

it('a closed circuit limits nothing, and counts the messages that pass it', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4)
    const { steps } = await firstSecondOf(
      queue.source().pipe(stage('a'), circuitBreaker({ failures: 1, windowMs: 9, halfOpenAfterMs: 9 }), handler('b')),
    )
    expect(steps.find(({ name }) => name === 'circuitBreaker')).toMatchObject({ limited: 0, perSecond: 4 })
  }))

it('the picture stacks the shares of a step, and rounds a rate of 10 or more', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0)
    const report = await firstSecondOf(queue.source().pipe(handler('a')))
    const steps = [{ ...report.steps[1], perSecond: 12.4, working: 0.5, limited: 0.25, heldUp: 0.1 }]
    expect(drawReport({ ...report, steps })).toMatch(/ 12 {2}█{10}▓{5}░{2}·{3} +75/)
  }))

it.each([
  ['rateLimit', () => rateLimit({ limit: 1, perMs: 100 }), 0.3],
  ['oneAtATime', () => oneAtATime({ by: () => 'a' }), 0.1],
])('%s counts as limiting only while it delays work', (name, operator, limited) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const { steps } = await firstSecondOf(
      queue.source().pipe(
        operator(),
        mergeMap(() => wait(50), 2),
      ),
    )
    expect(steps.find((step) => step.name === name)).toMatchObject({ limited: expect.closeTo(limited), perSecond: 3 })
  }),
)

it.each([untilAborted, () => wait(9)])(
  'a call that ends with the cancel of its message is neither a success nor a failure: %#',
  (work) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      void wait(5).then(() => queue.cancel('0'))
      expect((await firstSecondOf(queue.source().pipe(handler('a', work)))).details[1]).toMatchObject({
        calls: 1,
        succeeded: 0,
        failed: 0,
      })
    }),
)

it('a RetryAfter of a batch counts for each member', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4)
    expect(
      (await firstSecondOf(queue.source().pipe(fours(), handler('a', throwing(new RetryAfter(50)))))).details[1]
        .refused,
    ).toBe(4)
  }))
