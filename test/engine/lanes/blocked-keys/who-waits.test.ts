/** Which messages count as waiting for a key that fills a step. The payload of a message is the duration of its call. */
import { batch, concatMap, filter, flatMapPayload, mapPayload, merge, mergeMap, run } from 'millrace'
import { brokerSource } from 'millrace/broker'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { stopAt, upTo, wait } from '../../../support/pipelines.ts'

const HANGS = 60_000
const TURNS = { perKey: {} }
const BROKER = { broker: { key: ({ key }) => key } }

const messages = (key: string | undefined, count = 1, payload = HANGS) => upTo(count).map(() => ({ key, payload }))
const anna = (count: number, ms?: number) => messages('anna', count, ms)
const ben = messages('ben', 1, 1)
const work = (value) => rx.timer([value].flat()[0].payload)
const stage = (concurrency: number, call = (ms) => rx.timer(ms)) => mapPayload(call, { concurrency })
const fourLanes = mergeMap(work, 4)

/** Notes each warning as `key, others wait@frame`. A step is sampled each second, and a warning needs a wait of 3 s. */
function watch({ testQueue, scheduler }) {
  const warnings: string[] = []
  const onWarning = ({ code, message }) => {
    if (code !== 'MILLRACE_BLOCKED') return
    const [, key, verb] = /The key \W?(\w+).* other keys ([\w ]+)\./.exec(message)
    warnings.push(`${key}, others ${verb}@${scheduler.frame}`)
  }
  /** `arrivals` has the messages of each frame. */
  const open = (options, arrivals) => {
    const queue = testQueue(
      '',
      {},
      { ...options, onWarning, broker: options.broker && { ...options.broker, onWarning } },
    )
    for (const [frame, entries] of Object.entries(arrivals)) void wait(+frame).then(() => queue.enqueueAll(entries))
    return queue
  }
  const warningsOf = async (flow, ms = 9_000, drainMs = 0) => {
    await run(flow, { signal: stopAt(ms), drainMs, graceMs: 0 })
    await wait(1_000)
    return warnings
  }
  return { open, warningsOf, onWarning }
}

const NAMED = ['anna, others wait@5000']
const inPairs = [batch({ size: 2, withinMs: 1 }), mergeMap(work, 2)]
const pairsWith = (key?: string) => [...anna(1), ...messages(key), ...anna(1), ...messages(key), ...ben]

it.each([
  ['waits in an upstream stage', [...anna(4), ...ben], [stage(1, rx.of), fourLanes], NAMED],
  ['has passed the full stage', [...ben, ...anna(2)], [stage(2), batch({ size: 9, withinMs: HANGS }), fourLanes], []],
  ['waits for a stage whose results are held up', [...anna(5), ...ben], [stage(4, rx.of), concatMap(work)], []],
  ['waits for batches of one key and of messages without a key', pairsWith(undefined), inPairs, NAMED],
  ['waits for batches that two keys share', pairsWith('cleo'), inPairs, []],
  [
    'waits for one key after another',
    [...anna(4, 1_500), ...messages('cleo', 4), ...ben],
    [fourLanes],
    ['cleo, others wait@6000'],
  ],
  [
    'is late because its own split is slow',
    [...anna(1, 0), ...messages('ben', 1, 5_000)],
    [flatMapPayload((ms) => wait(ms).then(() => upTo(ms ? 1 : 32).map(() => 900)), { concurrency: 4 }), fourLanes],
    [],
  ],
])('the warnings for a message that %s', (_, entries, steps, expected) =>
  marbles(async (helpers) => {
    const { open, warningsOf } = watch(helpers)
    const queue = open({}, { 0: entries })
    expect(await warningsOf(queue.source().pipe(...steps))).toEqual(expected)
  }),
)

it('a message whose ack is on its way does not wait', () =>
  marbles(async (helpers) => {
    const { open, warningsOf } = watch(helpers)
    const queue = open({ latencies: { settle: [{ reply: 8_000 }, {}] } }, { 0: [...ben, ...anna(4)] })
    const onlyAnna = filter(({ key }) => key === 'anna', { otherwise: 'ack' })
    expect(await warningsOf(queue.source().pipe(onlyAnna, fourLanes))).toEqual([])
  }))

it.each([
  ['a store', TURNS, 2_500, 18_000],
  ['a broker', BROKER, 2_500, 18_000],
  ['a store whose answer comes after the end', { latencies: { list: [{}, {}, {}, { reply: 500 }] } }, 5_200, 0],
])('a worker that stops names no key on %s', (_, options, stopsAt, drainMs) =>
  marbles(async (helpers) => {
    const { open, warningsOf } = watch(helpers)
    const queue = open(options, { 0: anna(4), 500: ben })
    expect(await warningsOf(queue.source().pipe(fourLanes), stopsAt, drainMs)).toEqual([])
  }),
)

it('a paused step names no key', () =>
  marbles(async (helpers) => {
    const { open, warningsOf } = watch(helpers)
    const queue = open({}, { 0: anna(1), 500: ben })
    const split = flatMapPayload((ms) => [ms, ms], { concurrency: 4 })
    const lanes = helpers.cold('a 99ms b', { a: 2, b: 0 })
    expect(await warningsOf(queue.source().pipe(split, mergeMap(work, lanes)))).toEqual([])
  }))

it.each([
  ['on a broker counts from the last new call', BROKER, {}, ['anna, others may wait@18000']],
  ['on a broker causes no guess once a waiting message is known', BROKER, { 14500: ben }, ['anna, others wait@20000']],
  ['in a store causes no guess', TURNS, {}, []],
])('a standstill %s', (_, options, later, expected) =>
  marbles(async (helpers) => {
    const { open, warningsOf } = watch(helpers)
    const queue = open(options, { 0: [...anna(1, 2_500), ...anna(4)], ...later })
    expect(await warningsOf(queue.source().pipe(mergeMap(work, 4, { prefetch: 2 })), 20_500)).toEqual(expected)
  }),
)

it.each([
  [3_999, []],
  [4_000, ['anna, others wait@4000']],
])(
  'on a broker without times, a message that follows calls of %i ms has waited since the first sample',
  (ms, expected) =>
    marbles(async (helpers) => {
      const { onWarning, warningsOf } = watch(helpers)
      const ready = [...anna(4, ms), ...ben].map(({ key, payload }, receipt) => ({
        id: `${receipt}`,
        key,
        receipt,
        bytes: Buffer.from(`${payload}`),
      }))
      const broker = {
        receive: async (max) => ready.splice(0, max),
        ack: async () => true,
        release: async () => true,
        extend: async () => true,
      }
      expect(await warningsOf(brokerSource('calls', broker, { until: 'empty', onWarning }).pipe(fourLanes))).toEqual(
        expected,
      )
    }),
)

it.each([
  ['a ready message of another key', {}, ben, NAMED],
  ['a backlog of the same key', {}, anna(30), []],
  ['a backlog of the same key, whose limit is not reached there', { perKey: { concurrency: 4 } }, anna(3), []],
])('the warnings if a merged queue has %s', (_, options, entries, expected) =>
  marbles(async (helpers) => {
    const { open, warningsOf } = watch(helpers)
    const queues = [open({}, { 0: anna(4) }), open(options, { 500: entries })]
    expect(await warningsOf(merge(queues.map((queue) => queue.source())).pipe(fourLanes))).toEqual(expected)
    expect(queues[0].backend.calls).not.toContain('list')
  }),
)

it('the age of a message from another queue is no sign of a wait', () =>
  marbles(async (helpers) => {
    const { open, warningsOf } = watch(helpers)
    const queues = [open({}, { 0: anna(32, 900) }), open({}, { 0: [{ ...ben[0], delayMs: 5_000 }] })]
    expect(await warningsOf(merge(queues.map((queue) => queue.source())).pipe(fourLanes))).toEqual([])
  }))

it.each([
  ['a message waits behind the backlog of a paused key', TURNS, 9, [...messages('paused', 30), ...ben], NAMED],
  ['only a paused key has a backlog', TURNS, 5, messages('paused', 30), []],
  ['the only limited message is of the blocking key', { perKey: { concurrency: 4 } }, 5, ben, NAMED],
])('the warnings if %s', (_, options, count, later, expected) =>
  marbles(async (helpers) => {
    const { open, warningsOf } = watch(helpers)
    const queue = open(options, { 0: anna(count), 500: later })
    await queue.pause({ key: 'paused' })
    expect(await warningsOf(queue.source().pipe(fourLanes))).toEqual(expected)
  }),
)

it.each([
  ['outlasts one idle sample', 2_100, ['anna, others wait@4500']],
  ['begins anew after two idle samples', 3_100, []],
])('the wait for a key %s', (_, resumesAt, expected) =>
  marbles(async (helpers) => {
    const { open, warningsOf } = watch(helpers)
    const queue = open({}, { 0: [...anna(4, 1_900), ...anna(12, 800), ...ben] })
    void wait(1_500).then(() => queue.pause())
    void wait(resumesAt).then(() => queue.resume())
    expect(await warningsOf(queue.source().pipe(fourLanes))).toEqual(expected)
  }),
)

it('the samples of an idle step begin again with its next message', () =>
  marbles(async (helpers) => {
    const { open, warningsOf } = watch(helpers)
    const queue = open({}, { 0: anna(1, 10), 3300: [...anna(4), ...ben] })
    expect(await warningsOf(queue.source().pipe(fourLanes))).toEqual(['anna, others wait@8300'])
  }))

it('a slow store gets one look at a time', () =>
  marbles(async (helpers) => {
    const { open, warningsOf } = watch(helpers)
    const queue = open({ latencies: { stats: { reply: 1_500 } } }, { 0: anna(4) })
    await warningsOf(queue.source().pipe(fourLanes), 4_500)
    expect(queue.backend.calls.filter((verb) => verb === 'stats')).toHaveLength(1)
  }))

it.each([true, false])('the remedy names perKey only if the store has claim limits: %s', (claimLimits) =>
  marbles(async ({ testQueue }) => {
    const namesPerKey: boolean[] = []
    const queue = testQueue('', {}, { onWarning: ({ message }) => namesPerKey.push(message.includes('perKey')) })
    Object.assign(queue.backend, { features: { ...queue.backend.features, claimLimits } })
    await queue.enqueueAll([...anna(4), ...ben])
    await run(queue.source().pipe(fourLanes), { signal: stopAt(5_500) })
    expect(namesPerKey).toEqual([claimLimits])
  }),
)
