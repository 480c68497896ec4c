/** A running pipeline says how busy its steps are, and what limits it. */
import {
  batch,
  circuitBreaker,
  drain,
  drawReport,
  type FlowReport,
  flatMapPayload,
  forEach,
  mapParts,
  mapPayload,
  merge,
  mergeMap,
  oneAtATime,
  pipe,
  Queue,
  RetryAfter,
  rateLimit,
  route,
  run,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { expectUnfinished } from '../../support/unfinished.ts'

const TRIP = { request: 5, reply: 5 }
const FAR = { latencies: { claim: TRIP, settle: TRIP } }
const enrich = (ms: number, concurrency: number) =>
  mapPayload((n) => wait(ms).then(() => n), { concurrency, name: 'enrich' })
const save = (ms: number, lanes, options = {}) => mergeMap(worker(ms), lanes, { name: 'save', ...options })
const hundreds = () => batch({ size: 100, withinMs: 50 })

/** Returns the report on the second second of a flow. */
async function reportOf(flow, sink = run) {
  const reports: FlowReport[] = []
  await sink(flow, {
    signal: stopAt(2_001),
    graceMs: 0,
    reportEveryMs: 1_000,
    onReport: (each) => reports.push(each),
    ...quiet,
  })
  return reports[1]
}

it('reports the rate and the shares of each step, and draws them', () =>
  marbles(async (helpers) => {
    const queue = helpers.testQueue<number>('')
    await queue.enqueueAll(upTo(300).map((payload) => ({ payload })))
    const report = await reportOf(
      pipe(
        queue.source(),
        enrich(10, 4),
        mapPayload((n) => wait(20).then(() => n), { concurrency: 2 }),
        save(5, 2),
      ),
    )
    expect(report).toMatchObject({ ms: 1_000, bottleneck: { kind: 'step', step: { name: 'mapPayload' } } })
    expect(report.steps.slice(1)).toEqual([
      { name: 'enrich', kind: 'stage', lanes: 4, perSecond: 100, working: 0.25, waiting: 0, heldUp: 0.75, limited: 0 },
      { name: 'mapPayload', kind: 'stage', lanes: 2, perSecond: 100, working: 1, waiting: 0, heldUp: 0, limited: 0 },
      { name: 'save', kind: 'handler', lanes: 2, perSecond: 100, working: 0.25, waiting: 0.75, heldUp: 0, limited: 0 },
    ])
    expect(drawReport(report).split('\n').toSpliced(1, 1)).toEqual([
      'step        lanes  a second  █ working  ▓ limited  ░ held up  · waiting',
      'enrich          4       100  █████░░░░░░░░░░░░░░░  25 %',
      'mapPayload      2       100  ████████████████████ 100 %  ◀',
      'save            2       100  █████···············  25 %',
      '"mapPayload" is the slowest step: its lanes work 100 % of the time.',
      'Give it more lanes, or make its calls quicker.',
    ])
  }))

describe('the remedy is a prefetch if two steps take turns', () => {
  const read = (ms: number) => flatMapPayload(() => wait(ms).then(() => upTo(10)), { name: 'read' })

  it.each([
    [40, 'save'],
    [70, 'read'],
  ])('with a split of %i ms', (ms, slowest) =>
    marbles(async (helpers) => {
      const [plain, buffered] = [await numbers(helpers, 100), await numbers(helpers, 100)]
      const before = await reportOf(pipe(plain.queue.source(), read(ms), save(5, 1)))
      const after = await reportOf(pipe(buffered.queue.source(), read(ms), save(5, 1, { prefetch: 10 })))
      expect([before.bottleneck.step.name, before.bottleneck.remedy]).toEqual([
        slowest,
        '"read" and "save" take turns, and each waits for the other. Give "save" a prefetch, or a larger one.',
      ])
      expect(after.bottleneck).toMatchObject({ step: { name: slowest, working: expect.closeTo(1) } })
    }),
  )
})

describe('the bottleneck is', () => {
  const refusing = () => {
    let calls = 0
    return mergeMap(() => (++calls % 5 === 0 ? Promise.reject(new RetryAfter(200)) : wait(5)), 2, { name: 'save' })
  }
  const breaker = () => circuitBreaker({ failures: 1, windowMs: 10, halfOpenAfterMs: 5_000 })
  const oneKey = () => oneAtATime({ by: () => 'a' })
  const branches = () =>
    route(({ payload }) => (payload % 2 ? 'odd' : 'even'), { even: mergeMap(worker(1), 2), odd: save(50, 2) })

  it.each([
    ['a slow handler', 300, {}, () => [enrich(5, 8), save(50, 4)], 'step', 'save'],
    [
      'a stage, although the handler is always busy with small batches',
      400,
      {},
      () => [enrich(50, 8), hundreds(), save(400, 1)],
      'step',
      'enrich',
    ],
    ['the handler of full batches', 700, {}, () => [enrich(5, 8), hundreds(), save(500, 1)], 'step', 'save'],
    [
      'a handler whose prefetch a busy stage still fills',
      300,
      {},
      () => [enrich(10, 1), save(20, 1, { prefetch: 200 })],
      'step',
      'save',
    ],
    [
      'a slow handler behind an ordered stage',
      300,
      {},
      () => [enrich(5, 8), oneAtATime(), save(50, 4)],
      'step',
      'save',
    ],
    ['a slow branch', 300, {}, () => [branches()], 'step', 'save'],
    ['a stage inside mapParts', 100, {}, () => [mapParts(() => upTo(5), enrich(20, 2)), save(1, 1)], 'step', 'enrich'],
    [
      'a stage before an operator of RxJS',
      300,
      {},
      () => [enrich(50, 2), rx.tap(() => {}), save(1, 1)],
      'step',
      'enrich',
    ],
    ['a handler that takes longer than the round trip', 300, FAR, () => [save(60, 4)], 'step', 'save'],
    ['the round trip of a quick handler', 600, FAR, () => [save(1, 2)], 'round-trip', 'save'],
    [
      'the round trip of a split',
      300,
      FAR,
      () => [flatMapPayload((n) => [n]), save(1, 8)],
      'round-trip',
      'flatMapPayload',
    ],
    ['the round trip of the acks', 600, FAR, () => [enrich(1, 20), save(1, 1)], 'round-trip', 'save'],
    ['a RetryAfter of parts', 10, {}, () => [flatMapPayload(() => upTo(50)), refusing()], 'limit', 'save'],
    ['a RetryAfter of messages', 300, {}, () => [refusing()], 'limit', undefined],
    ['the rate of the queue', 300, { rate: { limit: 10, perMs: 100 } }, () => [save(5, 4)], 'limit', undefined],
    ['maxClaimed', 300, { limits: { maxClaimed: 2 } }, () => [save(50, 8)], 'limit', undefined],
    [
      'an open circuit',
      10,
      {},
      () => [enrich(1, 1), breaker(), mergeMap(() => Promise.reject('down'), 1)],
      'limit',
      'circuitBreaker',
    ],
    ['a rateLimit', 300, FAR, () => [rateLimit({ limit: 50, perMs: 1_000 }), save(5, 4)], 'limit', 'rateLimit'],
    [
      'a handler below its rateLimit',
      300,
      {},
      () => [rateLimit({ limit: 99, perMs: 100 }), save(50, 2)],
      'step',
      'save',
    ],
    ['one busy key', 300, {}, () => [oneKey(), save(20, 4)], 'limit', 'oneAtATime'],
    ['a handler of many keys', 300, {}, () => [oneAtATime({ by: ({ id }) => id }), save(50, 4)], 'step', 'save'],
    [
      'a busy handler, although its prefetch waits for keys',
      300,
      {},
      () => [oneAtATime({ by: ({ payload }) => payload % 7, lookAhead: 7 }), save(50, 2, { prefetch: 16 })],
      'step',
      'save',
    ],
    ['a busy key whose messages have all left the queue', 80, {}, () => [oneKey(), save(50, 4)], 'limit', 'oneAtATime'],
    [
      'a busy key that uses up maxClaimed',
      300,
      { limits: { maxClaimed: 9 } },
      () => [oneKey(), save(50, 4)],
      'limit',
      'oneAtATime',
    ],
    [
      'a rateLimit before one lane',
      300,
      {},
      () => [rateLimit({ limit: 10, perMs: 1_000 }), save(60, 1)],
      'limit',
      'rateLimit',
    ],
    [
      'the rate of the queue, although its bursts wait for one key',
      300,
      { rate: { limit: 10, perMs: 500 } },
      () => [oneKey(), save(46, 4)],
      'limit',
      undefined,
    ],
    [
      'a RetryAfter on a broker',
      20,
      { broker: {} },
      () => [mergeMap(() => Promise.reject(new RetryAfter(9_000)), 2)],
      'limit',
      undefined,
    ],
    ['a pause of the handler', 10, {}, () => [save(1, new rx.BehaviorSubject(0))], 'limit', 'save'],
    ['an empty queue', 0, {}, () => [enrich(5, 8), save(50, 4)], 'no-messages', undefined],
  ])('%s', (_, count, options, operatorsOf, kind, name) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, count, options)
      const { bottleneck, steps } = await reportOf(queue.source().pipe(...operatorsOf()))
      expect([bottleneck.kind, bottleneck.step?.name, steps[0].kind]).toEqual([kind, name ?? queue.name, 'source'])
      for (const { working, waiting, heldUp, limited } of steps)
        expect(working + waiting + heldUp + limited).toBeCloseTo(1)
    }),
  )

  it('no step if the pipeline keeps up, although its handler is always busy with small batches', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue<number>('')
      const producing = rx.interval(10).subscribe((n) => void queue.enqueue(n))
      const { bottleneck } = await reportOf(pipe(queue.source(), hundreds(), save(200, 1)))
      producing.unsubscribe()
      expect(bottleneck.kind).toBe('no-messages')
    }))

  it('not an empty queue beside a full one', () =>
    marbles(async (helpers) => {
      const [empty, full] = [await numbers(helpers, 0, FAR), await numbers(helpers, 600, FAR)]
      const { bottleneck } = await reportOf(pipe(merge([empty.queue.source(), full.queue.source()]), save(1, 2)))
      expect(bottleneck.kind).toBe('round-trip')
    }))

  it('a limit if the lanes work for half of the time, and wait after a RetryAfter for the rest', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 300)
      let calls = 0
      const call = () => (++calls % 7 === 0 ? Promise.reject(new RetryAfter(100, { inPlace: true })) : wait(20))
      const { bottleneck } = await reportOf(pipe(queue.source(), mergeMap(call, 1)))
      expect(bottleneck).toMatchObject({ kind: 'limit', remedy: expect.stringMatching(/^More lanes will not help/) })
    }))

  it('the round trip of the acks, also in a short drain whose queue is empty at the end', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 100, FAR)
      const kinds: string[] = []
      await drain(pipe(queue.source(), enrich(1, 15), save(2, 2)), {
        onReport: ({ bottleneck }) => kinds.push(bottleneck.kind),
      })
      expect(kinds).toEqual(['round-trip'])
    }))

  it('an ordered stage, if its results wait for a slow call before them', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 300)
      const uneven = mapPayload((n: number) => wait(n % 13 ? 10 : 400).then(() => n), {
        concurrency: 8,
        name: 'enrich',
      })
      const { bottleneck } = await reportOf(pipe(queue.source(), uneven, oneAtATime(), save(1, 4)))
      expect(bottleneck).toMatchObject({ step: { name: 'enrich' }, sentence: expect.stringMatching(/in order/) })
    }))

  it('the process, if its handlers block the event loop', async () => {
    await using queue = new Queue<number>('q', { backend: memoryBackend() })
    await queue.enqueueAll(upTo(1_000).map((payload) => ({ payload })))
    // biome-ignore lint/plugin: the pause is the handler's work, and bounds nothing
    const block = () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10)
    const found = new AbortController()
    const onReport = ({ bottleneck }) => bottleneck.kind === 'process' && found.abort()
    await expectUnfinished(
      drain(pipe(queue.source(), mergeMap(block, 4)), { signal: found.signal, reportEveryMs: 100, onReport }),
    )
    expect(found.signal.aborted).toBe(true)
  })

  it('the body of a loop', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 100)
      const body = (flow, options) => forEach(flow, (delivery) => wait(50).then(() => delivery.ack()), options)
      const { bottleneck } = await reportOf(pipe(queue.source(), enrich(5, 2)), body)
      expect(bottleneck).toMatchObject({ kind: 'step', sentence: expect.stringMatching(/such as a loop/) })
    }))
})

it('reports once more at the end, and forgets the steps of a flow that has ended', () =>
  marbles(async (helpers) => {
    const [first, second] = [await numbers(helpers, 1), await numbers(helpers, 1)]
    const flowOf = ({ queue }, name) => pipe(queue.source({ until: 'empty' }), save(150, 1, { name }))
    const seen: unknown[] = []
    const onReport = ({ ms, steps }) =>
      seen.push([ms, ...steps.flatMap(({ kind, name }) => (kind === 'handler' ? name : []))])
    await run(pipe(flowOf(first, 'one'), rx.concatWith(flowOf(second, 'two'))), { onReport, reportEveryMs: 120 })
    expect(seen).toEqual([
      [120, 'one'],
      [120, 'one', 'two'],
      [60, 'two'],
    ])
  }))

it('makes its last report when a stop begins, and so blames no step for the idle lanes of a drain', () =>
  marbles(async (helpers) => {
    const queue = helpers.testQueue<number>('')
    await queue.enqueueAll(upTo(100).map((payload) => ({ payload })))
    let calls = 0
    const handler = mergeMap(() => wait(++calls === 1 ? 4_000 : 100), 4, { name: 'save' })
    const reports: FlowReport[] = []
    const onReport = (report) => reports.push(report)
    await run(pipe(queue.source(), handler), { signal: stopAt(1_500), drainMs: 5_000, reportEveryMs: 1_000, onReport })
    expect(reports.map(({ ms, bottleneck }) => [ms, bottleneck.step?.name])).toEqual([
      [1_000, 'save'],
      [500, 'save'],
    ])
  }))

it('blames no step while a stopped source drains', () =>
  marbles(async (helpers) => {
    const source = (await numbers(helpers, 100)).queue.source()
    let calls = 0
    const handler = mergeMap(() => wait(++calls === 1 ? 3_500 : 100), 4)
    const sentences: string[] = []
    const onReport = ({ bottleneck }) => sentences.push(bottleneck.sentence)
    void wait(1_500).then(() => source.stop({ drainMs: 5_000 }))
    await run(pipe(source, handler), { reportEveryMs: 1_000, onReport })
    expect(sentences).toEqual([expect.stringMatching(/slowest step/), ...Array(3).fill('The sources have stopped.')])
  }))

it('escapes a name in the picture, and refuses bad arguments', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 100)
    const report = await reportOf(pipe(queue.source(), save(50, 1, { name: 'a\u001b[2Jb' })))
    expect(drawReport(report)).not.toContain('\u001b')
    expect(() => drawReport(undefined)).toThrow(/drawReport.report/)
    await expect(drain(queue.source(), { onReport: 'log' })).rejects.toThrow(/drain.onReport/)
    await expect(drain(queue.source(), { reportEveryMs: 0 })).rejects.toThrow(/drain.reportEveryMs/)
  }))
