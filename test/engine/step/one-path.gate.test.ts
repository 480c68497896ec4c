/** Each rule for calls holds for each kind of step, under each sink. A new rule gets a test in this table. */
import {
  batch,
  circuitBreaker,
  filter,
  flatMapPayload,
  mapBatch,
  mapPayload,
  mergeMap,
  outlastOutages,
  RetryAfter,
  rateLimit,
  run,
  runWorker,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import { untilAborted } from '../../support/stages/calls.ts'

const concurrency = 8
const done = () => mergeMap(() => {}, concurrency)
const pairs = () => batch({ size: 2, withinMs: 1 })
const forAll = (call) => (members) => Promise.all(members.map(call))
const stage = (map, options = {}) => mapPayload(map, { concurrency, ...options })
const refused = () => Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' })

/** Each makes the steps that pass each delivery to the async function `call`. */
const WITH_OPTIONS = {
  'a handler': (call, options) => [mergeMap(call, { concurrency, ...options })],
  'a stage': (call, options) => [stage((_, each) => call(each), options), done()],
  'the handler of a batch': (call, options) => [pairs(), mergeMap(forAll(call), { concurrency, ...options })],
  'the stage of a batch': (call, options) => [
    pairs(),
    mapBatch((_, members) => forAll(call)(members), { concurrency, ...options }),
    done(),
  ],
}
const STEPS = {
  ...WITH_OPTIONS,
  'a mapPayload without options': (call) => [mapPayload((_, each) => call(each)), done()],
  'a filter': (call) => [filter((each) => call(each).then(() => true), { otherwise: 'ack' }), done()],
}
const SINKS = { run, runWorker: (flow, options) => runWorker(flow, { ...options, handleSignals: false }) }

/** It refuses several calls together, so their repeats line up at a limit. `early` has the calls that ignore a refusal. */
function busyService(now) {
  const early: number[] = []
  let [calls, from, until] = [0, 0, 0]
  async function call() {
    if (now() > from && now() < until) early.push(now())
    const isRefused = ++calls > 2 && now() < 9_000
    await wait(calls < 9 ? 800 : 10)
    if (!isRefused) return
    if (now() >= until) from = now()
    until = now() + 2_000
    throw new RetryAfter(2_000, { inPlace: true })
  }
  return { call, early }
}

class Entity {
  price = 5
}

/** How to make a row with the price 5, and where that price is. */
const ROWS = {
  'a field': [() => ({ price: 5 }), (row) => row],
  'a nested field': [() => ({ lines: [{ price: 5 }] }), (row) => row.lines[0]],
  'a value of a Map': [() => new Map([['line', { price: 5 }]]), (row) => row.get('line')],
  'a large array': [() => upTo(200).map(() => ({ price: 5 })), (rows) => rows.at(-1)],
  'an instance of a class': [() => new Entity(), (row) => row],
}

describe.each(Object.entries(SINKS))('under %s', (sinkName, sink) => {
  /** Plays `count` messages of one key. */
  const play = (count, test, settings = {}) =>
    marbles(
      async (helpers) => {
        const { queue, seen } = await numbers(helpers, 0, { perKey: {}, ...settings })
        await queue.enqueueAll(upTo(count).map((payload) => ({ payload, key: 'tenant' })))
        const work = (steps, ms, options = {}) =>
          sink(queue.source().pipe(...steps), { signal: stopAt(ms), ...quiet, ...options })
        await test({ work, seen, now: () => helpers.scheduler.now() })
      },
      { maxFrames: 4_000_000 },
    )
  const patient = () => (sinkName === 'run' ? [outlastOutages()] : [])

  describe.each(Object.entries(STEPS))('%s', (name, stepsOf) => {
    it.each(Object.entries(ROWS))('gets %s as it was after an outage, and loses no attempt', (_, [rowOf, lineOf]) =>
      play(
        4,
        async ({ work, now }) => {
          const saved: number[] = []
          async function save({ payload }) {
            lineOf(payload).price *= 100
            if (now() < 3_000) throw refused()
            saved.push(lineOf(payload).price)
          }
          await work([...patient(), stage(rowOf), ...stepsOf(save)], 60_000)
          expect(saved).toEqual([500, 500, 500, 500])
        },
        { maxDeliveries: 1 },
      ),
    )

    it.each([
      ['does not repeat the stage upstream in a short outage', 'bought', 1],
      ['repeats that stage and warns, if the call has changed its payload', undefined, 2],
    ])('%s', (_, given, expectedStages) =>
      play(1, async ({ work, now, seen }) => {
        let stages = 0
        async function label({ payload }) {
          payload.label ??= 'bought'
          if (now() < 500) throw refused()
        }
        const { acked } = await work(
          [...patient(), stage(() => ({ id: ++stages, label: given })), ...stepsOf(label)],
          9_000,
        )
        expect([acked, stages]).toEqual([1, expectedStages])
        expect(seen.warnings.includes('MILLRACE_PAYLOAD_CHANGED')).toBe(expectedStages > 1)
      }),
    )

    it('keeps the changes of a part after a short RetryAfter, except in a batch', () =>
      play(1, async ({ work }) => {
        const prices: number[] = []
        async function save({ payload }) {
          payload.price *= 100
          if (prices.push(payload.price) === 3) throw new RetryAfter(2_000)
        }
        await work([flatMapPayload(() => upTo(3).map(() => ({ price: 5 }))), ...stepsOf(save)], 9_000)
        expect(prices).toEqual([500, 500, 500, name.includes('batch') ? 500 : 50_000])
      }))

    it('ends a file of changed instances, although each pass through the file would meet an outage', () =>
      play(1, async ({ work }) => {
        const prices: number[] = []
        async function save({ payload }) {
          payload.price *= 100
          if (prices.push(payload.price) % 10 === 0) throw refused()
        }
        const split = flatMapPayload(() => upTo(30).map(() => new Entity()))
        const { acked } = await work([...patient(), split, ...stepsOf(save)], 60_000)
        expect([acked, ...new Set(prices)]).toEqual([1, 500])
      }))

    it('does not roll back the state of the application that a stage has put into the payload', () =>
      play(1, async ({ work, now }) => {
        const [session, cache] = [{ token: 'old' }, new Map()]
        void wait(50).then(() => cache.set('user', Object.assign(session, { token: 'new' })))
        const call = () => wait(100).then(() => now() < 150 && Promise.reject(refused()))
        const { acked } = await work([...patient(), stage(() => ({ session, cache })), ...stepsOf(call)], 60_000)
        expect([acked, session.token, cache.size]).toEqual([1, 'new', 1])
      }))

    it('gets a new stream after an outage', () =>
      play(1, async ({ work, now }) => {
        const saved: number[] = []
        async function upload({ payload }) {
          const items = [...payload.body]
          if (now() < 500) throw refused()
          saved.push(...items)
        }
        await work([...patient(), stage(() => ({ body: [1, 2].values() })), ...stepsOf(upload)], 9_000)
        expect(saved).toEqual([1, 2])
      }))

    it('starts no call inside a Retry-After, also after a wait for a rateLimit', () =>
      play(1, async ({ work, now }) => {
        const { call, early } = busyService(now)
        const limit = rateLimit({ limit: 10, perMs: 1_000 })
        const { acked } = await work([flatMapPayload(() => upTo(20)), limit, ...stepsOf(call)], 60_000)
        expect([acked, early]).toEqual([1, []])
      }))

    it('pays a rateLimit for each repeat', () =>
      play(1, async ({ work, now }) => {
        const seconds: number[] = []
        async function call() {
          if (seconds.push(Math.round(now() / 1_000)) < 3) throw new RetryAfter(10, { inPlace: true })
        }
        await work([rateLimit({ limit: 1, perMs: 1_000 }), ...stepsOf(call)], 9_000)
        expect(seconds).toEqual([0, 1, 2])
      }))

    it('keeps the progress in its payload if it asks to wait in place, unless it has a batch', () =>
      play(1, async ({ work }) => {
        const pages: number[] = []
        async function read({ payload }) {
          if (pages.push(payload.page++) < 3) throw new RetryAfter(10, { inPlace: true })
        }
        await work([stage(() => ({ page: 0 })), ...stepsOf(read)], 1_000)
        expect(pages).toEqual(name.includes('batch') ? [0, 0, 0] : [0, 1, 2])
      }))

    it('wastes no call of a tight quota downstream of an ordered stage', () =>
      play(40, async ({ work, now }) => {
        const used = new Map<number, number>()
        let successes = 0
        async function call({ payload }) {
          // Later pairs reach the service first.
          await wait(20 - 5 * (Math.floor(payload / 2) % 4))
          const second = Math.floor(now() / 1_000)
          used.set(second, (used.get(second) ?? 0) + 1)
          if (used.get(second) > 4) throw new RetryAfter(1_000)
          successes += 1
          await wait(50)
        }
        const { acked } = await work([stage((each) => each, { ordered: true }), ...stepsOf(call)], 200_000)
        expect([acked, successes]).toEqual([40, 40])
      }))

    it('polls in all its lanes', () =>
      play(32, async ({ work, now }) => {
        let calls = 0
        async function poll({ requeue }) {
          if (now() >= 3_000) calls += 1
          await wait(500)
          await requeue({ countAttempt: false })
        }
        await work(stepsOf(poll), 5_999)
        expect(calls).toBeGreaterThanOrEqual(6 * (concurrency - 2) * (name.includes('batch') ? 2 : 1))
      }))

    it('opens a circuit if it fails its messages by hand', () =>
      play(60, async ({ work }) => {
        let calls = 0
        async function call({ fail }) {
          await wait(10 * ++calls)
          await fail(new Error('down'))
        }
        await work(
          [circuitBreaker({ failures: 3, windowMs: 60_000, halfOpenAfterMs: 60_000 }), ...stepsOf(call)],
          9_000,
        )
        expect(calls).toBeLessThan(24)
      }))
  })

  describe.each(Object.entries(WITH_OPTIONS))('%s with timeoutMs', (_, stepsOf) => {
    it.each([
      ['throws', (_, error) => Promise.reject(error)],
      ['passes to fail', ({ fail }, error) => fail(error)],
    ])('does not block its queue for a hanging message that %s a RetryAfter', (_, answer) =>
      play(100, async ({ work }) => {
        const call = (each) =>
          each.payload === 5 ? untilAborted(each).catch(() => answer(each, new RetryAfter(60_000))) : wait(900)
        const { acked } = await work(stepsOf(call, { timeoutMs: 1_000 }), 110_000)
        // A stage discards a late result, so the other member of the hanging batch may fail too.
        expect(acked).toBeGreaterThanOrEqual(98)
      }),
    )

    it('does not share its payload with a call that has outlasted its grace', () =>
      play(1, async ({ work }) => {
        const saved: number[] = []
        let answerFirstCall: (() => void) | undefined
        async function save({ payload }) {
          answerFirstCall?.()
          await (answerFirstCall ? wait(1) : new Promise((resolve) => (answerFirstCall = resolve)))
          payload.price *= 100
          saved.push(payload.price)
        }
        await work([...patient(), stage(() => ({ price: 5 })), ...stepsOf(save, { timeoutMs: 100 })], 90_000)
        expect(saved).toEqual([500, 500])
      }))

    it('ends a file although calls outlast their grace, and change their rows before and after that', () =>
      play(1, async ({ work }) => {
        const saved = new Set<string>()
        let calls = 0
        async function save(part) {
          part.payload.price *= 100
          await wait(++calls % 10 === 0 ? 100_000 : 1)
          part.payload.taxes[0].rate += 1
          saved.add(`${part.payload.price} ${part.payload.taxes[0].rate} ${part.payload.due.getTime()}`)
        }
        const split = flatMapPayload(() => upTo(30).map(() => ({ price: 5, taxes: [{ rate: 0 }], due: new Date(7) })))
        const { acked } = await work([...patient(), split, ...stepsOf(save, { timeoutMs: 100 })], 400_000)
        expect([acked, ...saved]).toEqual([1, '500 1 7'])
      }))

    it('counts a failure by hand in its report, and no polling', () =>
      play(
        2,
        async ({ work }) => {
          const call = ({ payload, fail, requeue }) =>
            payload === 0 ? fail(new Error('bad')) : requeue({ delayMs: 60_000, countAttempt: false })
          let failed = 0
          const onReport = ({ steps, details }) => {
            failed += details[steps.findIndex(({ name }) => name === 'call')].failed
          }
          await work(stepsOf(call, { name: 'call' }), 30_000, { onReport })
          expect(failed).toBe(1)
        },
        { maxDeliveries: 1 },
      ))
  })
})
