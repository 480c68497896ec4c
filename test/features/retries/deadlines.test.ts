/** A failing message is retried until its deadline: two days, or its `ttlMs`, or its schedule's next slot. */
import { consume, type Delivery, type Failure, forEach, Outage, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { Schedules } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import { downUntil, FAILURES, HOUR, inHours, MINUTE, SECOND } from '../../support/service-outages/kit.ts'

/** Long after each deadline of these tests. A worker's idle time is costly to simulate. */
const LATE_MS = 30 * MINUTE
const START = Date.parse('2027-01-01T00:00Z')
const inVirtualTime = (test) => marbles(test, { startAt: START, maxFrames: 24 * HOUR })
const TTL = { ttlMs: 10 * MINUTE }

/** A handler that fails until `fixedAt` after the start. */
function buggy({ scheduler }, fixedAt = Number.POSITIVE_INFINITY, workMs = 0) {
  const handler = async ({ id, headers }: Delivery<unknown>) => {
    const at = scheduler.now() - START
    handler.calls.push({ id, at, slotAt: Number(headers['millrace-slot']) - START })
    if (workMs) await wait(workMs)
    if (at < fixedAt) throw new TypeError('a bug')
    handler.done.push(id)
  }
  handler.calls = [] as { id: string; at: number; slotAt: number }[]
  handler.done = [] as string[]
  return handler
}

describe('a message with a ttlMs', () => {
  it('becomes a dead letter instead of running late', () =>
    inVirtualTime(async (helpers) => {
      const [{ queue }, handler] = [await numbers(helpers, 24, TTL), buggy(helpers, LATE_MS)]
      await queue.runWorker(handler, { ...quiet, signal: stopAt(LATE_MS + 2 * MINUTE) })
      expect(Math.max(...handler.calls.map(({ at }) => at))).toBeLessThan(TTL.ttlMs)
      expect(await queue.get('0')).toMatchObject({ state: 'dead', reason: 'TypeError: a bug', attempts: 11 })
      expect(queue.inspect().stats.dead).toBe(24)
    }))

  it('gets its five attempts, however short that time is', () =>
    inVirtualTime(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { ttlMs: SECOND })
      await queue.runWorker(buggy(helpers), { ...quiet, signal: stopAt(LATE_MS) })
      expect(await queue.get('0')).toMatchObject({ state: 'dead', attempts: 5 })
    }))

  it('reports its last failure, and goes to the queue for dead letters', () =>
    inVirtualTime(async (helpers) => {
      const [{ queue }, to] = [await numbers(helpers, 1, TTL), helpers.testQueue('')]
      const nexts: string[] = []
      const onFailure = ({ next }: Failure) => nexts.push(next)
      await queue.runWorker(buggy(helpers), { deadLetter: { to }, onFailure, signal: stopAt(LATE_MS) })
      expect(nexts).toEqual([...upTo(10).map(() => 'retry'), 'dead-letter'])
      expect(to.inspect().stats.ready).toBe(1)
    }))

  it.each([
    ['runWorker', (queue, handler, options) => queue.runWorker(handler, options)],
    ['consume', (queue, handler, options) => consume(queue.source(), handler, options)],
  ])('uses up none of that time in its handler, under %s', (_, work) =>
    inVirtualTime(async (helpers) => {
      const { queue } = await numbers(helpers, 1, TTL)
      await work(queue, buggy(helpers, HOUR, 2 * MINUTE), { ...quiet, signal: stopAt(LATE_MS + 5 * MINUTE) })
      expect(await queue.get('0')).toMatchObject({ state: 'dead', attempts: 11 })
    }),
  )

  it('does not run after a pause that has outlasted it', () =>
    inVirtualTime(async (helpers) => {
      const [{ queue }, handler] = [await numbers(helpers, 1, TTL), buggy(helpers, 5 * MINUTE)]
      const failures: Failure[] = []
      const working = queue.runWorker(handler, {
        onFailure: (each) => failures.push(each),
        signal: stopAt(LATE_MS + 2 * MINUTE),
      })
      await wait(MINUTE).then(() => queue.pause())
      await wait(LATE_MS).then(() => queue.resume())
      await working
      expect(handler.done).toEqual([])
      expect(await queue.get('0')).toMatchObject({
        state: 'dead',
        reason: 'TypeError: a bug',
        attempts: handler.calls.length,
      })
      expect(failures.at(-1)).toMatchObject({ next: 'dead-letter', payload: 0, attempt: handler.calls.length })
    }))

  it('runs after such a pause if an operator has given the queue a maxDeliveries', () =>
    inVirtualTime(async (helpers) => {
      const [backend, handler] = [memoryBackend(), buggy(helpers, 5 * MINUTE)]
      const [queue, operator] = [new Queue('q', { backend, ...TTL }), new Queue('q', { backend })]
      await queue.enqueue(0, { id: 'a' })
      const working = queue.runWorker(handler, { ...quiet, signal: stopAt(LATE_MS + 2 * MINUTE) })
      await wait(MINUTE).then(() => operator.pause())
      await wait(LATE_MS).then(() => operator.configure({ maxDeliveries: 25 }))
      await operator.resume().then(() => working.then(() => backend.close()))
      expect(handler.done).toEqual(['a'])
    }))

  it.each([1, 7])('runs again after a crash in attempt %i, however late', (attempt) =>
    inVirtualTime(async (helpers) => {
      const [backend, handler] = [memoryBackend(), buggy(helpers, 0)]
      const queue = new Queue('q', { backend, ...TTL })
      await queue.enqueue(0, { id: 'a' })
      for (const _ of upTo(attempt - 1)) await (await queue.receive()).requeue({ delayMs: 0 })
      const token = { session: 'crashed', seq: 1, floor: 1 }
      await backend
        .open('q', { async close() {} })
        .claim({ token, max: 1, leaseMs: 20 * MINUTE, take: false, consumer: 'x' })
      await queue.runWorker(handler, { signal: stopAt(LATE_MS) }).then(() => backend.close())
      expect(handler.done).toEqual(['a'])
    }),
  )

  it('has no deadline once it has a cursor', () =>
    inVirtualTime(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { ...TTL, advanceResetsAttempts: false })
      const failHalfDone = ({ advance }) => {
        advance('half')
        throw new TypeError('a bug')
      }
      await queue.runWorker(failHalfDone, { ...quiet, signal: stopAt(LATE_MS) })
      expect(await queue.get('0')).toMatchObject({ state: 'delayed' })
    }))

  it('still outlasts a short outage after a long attempt has failed', () =>
    inVirtualTime(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { ttlMs: MINUTE })
      const errors = [new TypeError('a bug'), new Outage()]
      const work = () => wait(5 * MINUTE).then(() => errors.length > 0 && Promise.reject(errors.shift()))
      await queue.runWorker(work, { ...quiet, signal: stopAt(LATE_MS) })
      expect(queue.inspect().stats.ackedTotal).toBe(1)
    }))
})

describe('a message with a ttlMs in an outage', () => {
  const worker = (ms: number) => ({ ...quiet, concurrency: 4, timeoutMs: 5 * SECOND, signal: stopAt(ms) })

  it.each(Object.entries(FAILURES))('leaves a dead letter, and never runs late, if its service %s', (_, how) =>
    marbles(
      async (helpers) => {
        const [{ queue }, send] = [await numbers(helpers, 4, TTL), downUntil(11 * MINUTE, how)]
        const nexts = new Map<string, string>()
        await queue.runWorker(send, { ...worker(15 * MINUTE), onFailure: ({ id, next }) => nexts.set(id, next) })
        expect(queue.inspect().stats).toMatchObject({ dead: 4, expiredTotal: 0, ackedTotal: 0 })
        expect([...nexts.values()]).toEqual(upTo(4).map(() => 'dead-letter'))
      },
      { maxFrames: HOUR },
    ),
  )

  it('runs if its service is back two seconds before that time ends', () =>
    inHours(async (helpers) => {
      const [{ queue }, send] = [await numbers(helpers, 20, TTL), downUntil(TTL.ttlMs - 2 * SECOND)]
      await queue.runWorker(send, worker(15 * MINUTE))
      expect(queue.inspect().stats).toMatchObject({ dead: 0, ackedTotal: 20 })
    }))

  it('stays a dead letter, and does not run late, if the queue for dead letters is full', () =>
    marbles(
      async (helpers) => {
        const [{ queue }, send] = [await numbers(helpers, 1, { ttlMs: MINUTE }), downUntil(MINUTE)]
        const to = (await numbers(helpers, 1, { limits: { maxLength: 1 } })).queue
        await queue.runWorker(send, { ...worker(5 * MINUTE), deadLetter: { to, all: true } })
        expect(queue.inspect().stats).toMatchObject({ dead: 1, ackedTotal: 0 })
      },
      { maxFrames: HOUR },
    ))

  it.each([
    ['', {}],
    [' in an ordered key', { perKey: { concurrency: 1 } }],
  ])('outlasts a blip after it has polled%s for longer than that time, under a maxDeliveries', (_, options) =>
    inVirtualTime(async (helpers) => {
      const { queue } = await numbers(helpers, 0, { ttlMs: MINUTE, maxDeliveries: 100, ...options })
      await queue.enqueue(0, { key: 'export' })
      const blips = new Set([2, 20])
      const poll = async ({ attempt, requeue }: Delivery<number>) => {
        if (blips.delete(attempt)) throw new Outage()
        if (attempt < 30) await requeue({ delayMs: 10 * SECOND })
      }
      await queue.runWorker(poll, { ...quiet, signal: stopAt(10 * MINUTE) })
      expect(queue.inspect().stats.ackedTotal).toBe(1)
    }),
  )
})

describe("a schedule's message", () => {
  /** Runs a schedule and its worker for `ms`. */
  async function play(timing, handler, ms: number, { options = {}, first = async (_: Schedules) => {} } = {}) {
    const backend = memoryBackend()
    const [queue, schedules] = [new Queue('q', { backend, ...options }), new Schedules('s', { backend })]
    await schedules.set('job', queue, null, timing)
    await first(schedules)
    const signal = stopAt(ms)
    await Promise.all([schedules.runWorker({ signal }), queue.runWorker(handler, { ...quiet, signal })])
    return queue.stats().finally(() => backend.close())
  }

  it('outlasts a bug of two minutes', () =>
    inVirtualTime(async (helpers) => {
      const stats = await play({ cron: '1 0 * * *' }, buggy(helpers, 3 * MINUTE), HOUR)
      expect(stats).toMatchObject({ ackedTotal: 1, dead: 0 })
    }))

  it('does so after runNow too', () =>
    inVirtualTime(async (helpers) => {
      const first = async (schedules: Schedules) => void (await schedules.runNow('job'))
      const stats = await play({ cron: '0 12 * * *' }, buggy(helpers, 2 * MINUTE), HOUR, { first })
      expect(stats).toMatchObject({ ackedTotal: 1, dead: 0 })
    }))

  it.each([{}, { maxDeliveries: 15 }])('never follows the next one, with %o', (options) =>
    inVirtualTime(async (helpers) => {
      const handler = buggy(helpers, 2 * HOUR)
      await play({ cron: '1 * * * *' }, handler, 3 * HOUR, { options })
      const slots = handler.calls.map(({ slotAt }) => slotAt)
      expect(slots).toEqual(slots.toSorted((a, b) => a - b))
    }),
  )

  it('makes its last attempt shortly before the next slot', () =>
    inVirtualTime(async (helpers) => {
      const stats = await play({ cron: '1 * * * *' }, buggy(helpers, 50 * MINUTE), HOUR)
      expect(stats).toMatchObject({ ackedTotal: 1, dead: 0 })
    }))

  it.each([0, 10 * SECOND, MINUTE])("lets the next slot run under overlap: 'skip', if it fails after %i ms", (workMs) =>
    inVirtualTime(async (helpers) => {
      const handler = buggy(helpers, 61 * MINUTE, workMs)
      const stats = await play({ cron: '1 * * * *', overlap: 'skip' }, handler, 70 * MINUTE)
      expect(stats).toMatchObject({ ackedTotal: 1, dead: 1 })
      expect(handler.calls.at(-1)).toMatchObject({ slotAt: 61 * MINUTE })
    }),
  )

  it.each([
    ["outlasts the next slots under missed: 'all'", {}, { ackedTotal: 4, dead: 0 }],
    ["ends at the next slot under missed: 'all' with overlap: 'skip'", { overlap: 'skip' }, { ackedTotal: 1, dead: 3 }],
  ])('%s', (_, policy, expected) =>
    inVirtualTime(async (helpers) => {
      const timing = { cron: '1 * * * *', endAt: START + 3.5 * HOUR, missed: 'all', ...policy }
      expect(await play(timing, buggy(helpers, 181 * MINUTE), 8 * HOUR)).toMatchObject(expected)
    }),
  )

  it('gets five attempts if the next one is due already, so slow ones do not pile up', () =>
    inVirtualTime(async (helpers) => {
      const handler = buggy(helpers, LATE_MS, 2 * SECOND)
      await play({ everyMs: 10 * SECOND }, handler, 5 * MINUTE)
      expect(handler.calls.filter(({ id }) => id === handler.calls[0]?.id)).toHaveLength(5)
    }))
})

describe('a bug of two minutes', () => {
  it('costs no job of a queue with four places for each key', () =>
    inVirtualTime(async (helpers) => {
      const { queue } = await numbers(helpers, 0, { perKey: { concurrency: 4 } })
      await queue.enqueueAll(upTo(120).map((payload) => ({ payload, key: `tenant ${payload % 3}` })))
      await queue.runWorker(buggy(helpers, 2 * MINUTE), { ...quiet, concurrency: 8, signal: stopAt(10 * MINUTE) })
      expect(queue.inspect().stats).toMatchObject({ ackedTotal: 120, dead: 0 })
    }))

  it('costs no job of a loop that requeues', () =>
    inVirtualTime(async (helpers) => {
      const [{ queue }, handler] = [await numbers(helpers, 120), buggy(helpers, 2 * MINUTE)]
      const source = queue.source()
      void wait(10 * MINUTE).then(() => source.stop())
      for await (const delivery of source) await handler(delivery).then(delivery.ack, () => delivery.requeue())
      expect(queue.inspect().stats).toMatchObject({ ackedTotal: 120, dead: 0 })
    }))
})

it.each([
  ['waits for the backoff from the fifth attempt on', {}, [0, 0, 0, 0, 0, 14_400, 43_200]],
  ['stays prompt with delayMs: 0', { delayMs: 0 }, [0, 0, 0, 0, 0, 0, 0]],
])('requeue() %s', (_, options, times) =>
  inVirtualTime(async (helpers) => {
    const [{ queue }, handler] = [await numbers(helpers, 1), buggy(helpers, 0)]
    const requeue = (delivery) => handler(delivery).then(() => delivery.requeue(options))
    await forEach(queue.source(), requeue, { signal: stopAt(MINUTE) })
    expect(handler.calls.slice(0, 7).map(({ at }) => at)).toEqual(times)
  }),
)
