/** What `attempts`, `forMs` and `ttlMs` do to ordinary programs in trouble. `table-of-ends.gate.test.ts` plays one message at a time. */
import {
  batch,
  consume,
  deadLetter,
  flatMapPayload,
  mapPayload,
  mergeMap,
  Outage,
  pipe,
  Queue,
  RetryAfter,
  rateLimit,
  retryLater,
  runWorker,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it } from 'vitest'
import { DriverClient } from '../../support/driver-client.ts'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { numbers, quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'
import { FAILURES, HOUR, inHours, MINUTE, now, SECOND } from '../../support/service-outages/kit.ts'

const forMs = 10 * MINUTE
const until = (ms: number) => ({ ...quiet, signal: stopAt(ms), handleSignals: false, publishReports: false })
const isBetween = (from: number, to: number) => now() >= from && now() < to
const bug = () => Promise.reject(new TypeError('no template'))
const later = (ms: number, options?: object) => Promise.reject(new RetryAfter(ms, options))
const answer500 = FAILURES['answers 500']
const TROUBLES = {
  bug,
  'refused connection': FAILURES['refuses connections'],
  500: answer500,
  429: () => later(SECOND),
}

/** Counts the calls of a function. */
function counted(call) {
  const counting = (...values) => {
    counting.calls += 1
    return call(...values)
  }
  counting.calls = 0
  return counting
}

describe('under forMs', () => {
  it.each([[1, 'refused connection'], [1, '500'], [1, '429'], ...Object.keys(TROUBLES).map((name) => [11, name])])(
    'ten seconds of trouble at minute %i end no message of a backlog of 20 minutes: a %s',
    (minute, name) =>
      inHours(async (helpers) => {
        const { queue } = await numbers(helpers, 40)
        const isTroubled = () => isBetween(minute * MINUTE, minute * MINUTE + 10 * SECOND)
        const send = () => (isTroubled() ? TROUBLES[name]() : wait(30 * SECOND))
        await queue.runWorker(send, { ...until(25 * MINUTE), retry: { forMs } })
        expect(await queue.stats()).toMatchObject({ ackedTotal: 40, dead: 0 })
      }),
  )

  it('a retry does not wait behind a long backlog', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 40)
      const send = ({ payload, attempt }) => (payload === 0 && attempt === 1 ? bug() : wait(30 * SECOND))
      await queue.runWorker(send, { ...until(2 * MINUTE), retry: { forMs } })
      expect((await queue.get('0')).state).toBe('done')
    }))

  it('a few messages that hang do not hold up the others for long', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 10)
      const send = (mail) => mail.payload < 3 && FAILURES.hangs(mail)
      await queue.runWorker(send, { ...until(2 * MINUTE), timeoutMs: 30 * SECOND, retry: { forMs: 8 * HOUR } })
      expect((await queue.stats()).ackedTotal).toBe(7)
    }))

  it('a long job with a cursor outlasts a blip', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      async function copy({ cursor = 0, advance }) {
        for (let page = cursor; page < 30; page += 1) {
          if ([2, 20].some((minute) => isBetween(minute * MINUTE, (minute + 1) * MINUTE))) throw new Outage('down')
          await wait(MINUTE).then(() => advance(page + 1))
        }
      }
      await queue.runWorker(copy, { ...until(HOUR), retry: { forMs } })
      expect((await queue.get('0')).state).toBe('done')
    }))

  it('a job that polls gets the time anew', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const poll = ({ deliveryCount, requeue }) =>
        deliveryCount % 15 === 1 ? bug() : deliveryCount < 20 && requeue({ delayMs: MINUTE, countAttempt: false })
      await queue.runWorker(poll, { ...until(HOUR), retry: { forMs } })
      expect((await queue.get('0')).state).toBe('done')
    }))

  it('a tenant that is gone ends, and the others go on', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 0, { perKey: {} })
      await queue.enqueueAll(upTo(20).map((payload) => ({ payload, key: payload % 2 ? 'gone' : 'here' })))
      const send = ({ key }) => key === 'gone' && TROUBLES['refused connection']()
      await queue.runWorker(send, { ...until(2 * forMs), retry: { forMs } })
      expect(await queue.stats()).toMatchObject({ ackedTotal: 10, dead: 10 })
    }))
})

describe.each([
  ['forMs', { forMs }, {}],
  ['ttlMs', {}, { ttlMs: forMs }],
])('a RetryAfter under %s', (_, retry, options) => {
  it('sends no code three hours late, and still pauses the queue', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1, options)
      const calledAt: number[] = []
      const send = () => calledAt.push(now()) === 1 && later(3 * HOUR)
      void wait(3 * HOUR - MINUTE).then(() => queue.enqueue(1))
      await queue.runWorker(send, { ...until(4 * HOUR), retry })
      expect(await queue.get('0')).toMatchObject({ state: 'dead', reason: expect.stringContaining('RetryAfter') })
      expect(calledAt).toEqual([0, 3 * HOUR])
    }))

  it.each([
    ['a handler', (send) => [mergeMap(send, 1)]],
    ['a function without lanes', (send) => [mapPayload(send), mergeMap(() => {}, 1)]],
  ])('of %s ends its message although a rateLimit keeps the cooldown', (_, stepsOf) =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1, options)
      const send = counted(() => send.calls === 1 && later(HOUR))
      const limit = rateLimit({ limit: 9, perMs: SECOND, by: () => 'host' })
      await runWorker(pipe(queue.source(), retryLater(retry), limit, ...stepsOf(send)), until(2 * HOUR))
      expect([(await queue.get('0')).state, send.calls]).toEqual(['dead', 1])
    }),
  )

  it('ends its wait in a lane without outlastOutages too', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1, options)
      const send = counted(() => later(3 * MINUTE, { inPlace: true }))
      await consume(queue.source(), send, { ...quiet, signal: stopAt(HOUR), retry })
      expect([(await queue.get('0')).state, send.calls]).toEqual(['dead', 4])
    }))

  it.each([false, true])('ends no import that it meets again and again (resumable: %s)', (resumable) =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1, options)
      const save = counted(() => (save.calls % 2 ? later(MINUTE) : wait(SECOND)))
      const rows = flatMapPayload(() => upTo(30), { resumable })
      await runWorker(pipe(queue.source(), retryLater(retry), rows, mergeMap(save, 1)), until(HOUR))
      expect((await queue.get('0')).state).toBe('done')
    }),
  )
})

describe("a RetryAfter that outlasts a ttlMs under a named 'drop'", () => {
  it.each([
    ['in its queue', undefined, []],
    ['in its lane', true, []],
    ['in a rateLimit', undefined, [rateLimit({ limit: 9, perMs: SECOND, by: () => 'host' })]],
  ])('%s drops the message', (_, inPlace, limits) =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { ttlMs: forMs, whenExpired: 'drop' })
      const send = counted(() => later(30 * MINUTE, { inPlace }))
      await runWorker(pipe(queue.source(), ...limits, mergeMap(send, 1)), until(HOUR))
      expect(await queue.stats()).toMatchObject({ expiredTotal: 1, dead: 0 })
      expect(send.calls).toBe(1)
    }),
  )
})

describe('under attempts', () => {
  const retry = { attempts: 3 }

  async function backlogOf(helpers, length: number, keys: number) {
    const { queue } = await numbers(helpers, 0, keys ? { perKey: {} } : {})
    await queue.enqueueAll(upTo(length).map((payload) => ({ payload, ...(keys && { key: `k${payload % keys}` }) })))
    return queue
  }

  it.each([0, 1, 3, 30])('two minutes of 500s burn no backlog of %i keys', (keys) =>
    inHours(async (helpers) => {
      const queue = await backlogOf(helpers, 100, keys)
      const send = () => wait(100).then(() => now() < 2 * MINUTE && answer500())
      await queue.runWorker(send, { ...until(10 * MINUTE), retry, concurrency: 4 })
      expect((await queue.stats()).ackedTotal).toBeGreaterThanOrEqual(97)
    }),
  )

  it.each([
    [500, 0],
    [10 * SECOND, 3],
    [500, 3],
  ])('%i ms of 500s end no message under forMs either, in a backlog of 20 minutes and %i keys', (ms, keys) =>
    inHours(async (helpers) => {
      const queue = await backlogOf(helpers, 40, keys)
      const send = () => (isBetween(MINUTE, MINUTE + ms) ? answer500() : wait(30 * SECOND))
      await queue.runWorker(send, { ...until(25 * MINUTE), retry: { ...retry, forMs } })
      expect(await queue.stats()).toMatchObject({ ackedTotal: 40, dead: 0 })
    }),
  )

  it.each([2, 3])('stray 500s kill no file that has %i', (attempts) =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const save = counted(() => save.calls % 10 < 2 && answer500())
      const rows = flatMapPayload(() => upTo(100))
      await runWorker(pipe(queue.source(), retryLater({ attempts }), rows, mergeMap(save, 1)), until(HOUR))
      expect((await queue.get('0')).state).toBe('done')
    }),
  )

  it('an error that outlastOutages.when names stays free', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const options = { ...until(HOUR), retry, outlastOutages: { when: ({ status }) => status === 500 } }
      await queue.runWorker(() => now() < MINUTE && answer500(), options)
      expect((await queue.get('0')).state).toBe('done')
    }))

  it('a row that crashes its batch makes one dead letter', () =>
    inHours(async () => {
      const backend = memoryBackend()
      const queue = new Queue<number>('q', { backend, onWarning() {} })
      await queue.enqueueAll(upTo(8).map((payload) => ({ payload })))
      // Two workers have died of the whole batch. So the last attempt of each row must run alone.
      const client = new DriverClient(backend, 'q')
      for (const _ of upTo(2)) await client.claim(8, { leaseMs: SECOND }).then(() => wait(2 * SECOND))
      const sizes: number[] = []
      const steps = [batch({ size: 8, withinMs: 10 }), mergeMap((rows) => void sizes.push(rows.length), 1)]
      await runWorker(pipe(queue.source(), retryLater(retry), ...steps), until(MINUTE))
      expect(sizes).toEqual(upTo(8).map(() => 1))
    }))

  it('a function holds from its retryLater on, and gets only the results of the stage before', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const [load, send] = [counted(() => (load.calls < 3 ? bug() : { attempts: 4 })), counted(bug)]
      const asked: unknown[] = []
      const policy = retryLater({ attempts: ({ payload }) => asked.push(payload) && payload.attempts })
      await runWorker(
        pipe(queue.source(), mapPayload(load, { concurrency: 1 }), policy, mergeMap(send, 1)),
        until(HOUR),
      )
      expect(asked).toEqual([{ attempts: 4 }, { attempts: 4 }])
      expect(await queue.get('0')).toMatchObject({ state: 'dead', attempts: 4 })
    }))

  it.each([
    [{ attempts: () => 0 }, 1],
    [{ attempts: () => -2 }, 1],
    [{ attempts: () => '3' }, 3],
    [{ forMs: () => -1 }, 1],
    [{ forMs: () => '2500' }, 3],
  ])('a function whose result is out of range warns, and sets the nearest limit (%#)', (limits, calls) =>
    inHours(async (helpers) => {
      const [{ queue, seen }, send] = [await numbers(helpers, 1), counted(bug)]
      await queue.runWorker(send, { ...until(HOUR), retry: { ...limits, delayMs: SECOND } })
      expect(send.calls).toBe(calls)
      expect(seen.warnings).toContain('MILLRACE_ERROR')
    }),
  )
})

describe('a batch of eight', () => {
  const inBatches = (queue, retry, save) =>
    runWorker(
      pipe(queue.source(), retryLater(retry), batch({ size: 8, withinMs: 10 }), mergeMap(save, 1)),
      until(15 * MINUTE),
    )

  it('loses only its member that gets a 500, after its attempts', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 8)
      await inBatches(queue, { attempts: 3 }, (rows) => rows.some(({ payload }) => payload === 7) && answer500())
      expect((await queue.stats()).ackedTotal).toBe(7)
      expect(await queue.get('7')).toMatchObject({ state: 'dead', attempts: 3 })
    }))

  it.each(Object.entries({ ...TROUBLES, 429: () => later(MINUTE) }))(
    'gets no call after its forMs in an endless %s',
    (_, fail) =>
      inHours(async (helpers) => {
        const { queue } = await numbers(helpers, 8)
        const calledAt: number[] = []
        await inBatches(queue, { forMs }, () => calledAt.push(now()) && fail())
        expect((await queue.stats()).dead).toBe(8)
        expect(calledAt.at(-1) - calledAt[0]).toSatisfy((ms) => ms > forMs / 2 && ms < forMs + SECOND)
      }),
  )
})

it.each([
  [{ attempts: 2 }, { attempts: 4 }, 4],
  [{ attempts: 9 }, { attempts: 2 }, 2],
  [{ attempts: 9 }, { attempts: 1 }, 1],
  [{ forMs: 1.5 * MINUTE }, { forMs: 3.5 * MINUTE }, 4],
  [{ forMs }, { forMs: 1.5 * MINUTE }, 2],
])('a deploy from %o to %o changes the limits of a waiting message', (before, after, calls) =>
  inHours(async (helpers) => {
    const [{ queue }, send] = [await numbers(helpers, 1), counted(bug)]
    await queue.runWorker(send, { ...until(SECOND), retry: { ...before, delayMs: MINUTE } })
    await queue.runWorker(send, { ...until(HOUR), retry: { ...after, delayMs: MINUTE } })
    expect([(await queue.get('0')).state, send.calls]).toEqual(['dead', calls])
  }),
)

describe('a route', () => {
  async function routed(options = {}) {
    const backend = memoryBackend()
    return [new Queue('q', { backend, onWarning() {}, ...options }), new Queue('letters', { backend }), backend]
  }

  it('gets all failing messages that pass one deadline, also those that a backlog has made late', () =>
    inHours(async () => {
      const [queue, to] = await routed({ ttlMs: forMs })
      await queue.enqueueAll(upTo(20).map((payload) => ({ payload })))
      await queue.runWorker(() => wait(5 * SECOND).then(bug), { ...until(HOUR), deadLetter: { to } })
      expect([(await to.stats()).ready, (await queue.stats()).dead]).toEqual([20, 0])
    }))

  it('gets no message that has expired untried', () =>
    inHours(async () => {
      const [queue, to] = await routed({ ttlMs: MINUTE, whenExpired: 'dead-letter' })
      await queue.enqueue('tea').then(() => wait(2 * MINUTE))
      await queue.runWorker(bug, { ...until(MINUTE), deadLetter: { to, all: true } })
      expect([(await to.stats()).ready, (await queue.stats()).dead]).toEqual([0, 1])
    }))

  it('gets no request whose worker was killed', () =>
    inHours(async () => {
      const [queue, to, backend] = await routed()
      const reply = queue.request('tea', { timeoutMs: MINUTE }).catch((error) => error)
      await wait(10)
      await new DriverClient(backend, 'q').claim(1, { leaseMs: SECOND })
      const flow = pipe(queue.source(), retryLater({ attempts: 1 }), deadLetter({ to }), mergeMap(bug, 1))
      await runWorker(flow, until(MINUTE))
      expect((await reply).message).toContain('lease')
      expect((await to.stats()).ready).toBe(0)
    }))
})

describe('isLastAttempt', () => {
  // Only the real clock draws a jitter.
  it('is true in the last call of each message under forMs, and in no other', () =>
    onFakeClock(async () => {
      await using queue = new Queue<number>('q', { backend: memoryBackend(), onWarning() {} })
      await queue.enqueueAll(upTo(20).map((payload) => ({ payload })))
      const flags = upTo(20).map(() => [] as boolean[])
      const stop = new AbortController()
      async function send({ payload, isLastAttempt }) {
        flags[payload].push(isLastAttempt)
        await pass(10 * SECOND).then(bug)
      }
      const options = { ...quiet, signal: stop.signal, handleSignals: false, publishReports: false }
      const working = queue.runWorker(send, { ...options, concurrency: 20, retry: { forMs } })
      await pass(forMs + MINUTE).then(() => stop.abort())
      await working
      expect((await queue.stats()).dead).toBe(20)
      for (const each of flags) expect(each.indexOf(true)).toBe(each.length - 1)
    }))

  it('cuts no wait that the user has named', () =>
    inHours(async (helpers) => {
      const [{ queue }, send] = [await numbers(helpers, 1), counted(bug)]
      await queue.runWorker(send, { ...until(2 * HOUR), retry: { forMs, delayMs: () => HOUR } })
      expect([(await queue.get('0')).state, send.calls]).toEqual(['dead', 1])
    }))

  it('is true in the last attempt of a loop that throws, and get() knows that', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const seen: unknown[] = []
      async function loop() {
        for await (const { isLastAttempt } of queue.source()) {
          seen.push([isLastAttempt, (await queue.get('0')).retries.attemptsLeft])
          throw new Error('jammed')
        }
      }
      for (const _ of upTo(5)) await expect(loop()).rejects.toThrow('jammed')
      expect(seen.slice(1)).toEqual([3, 2, 1, 0].map((left) => [left === 0, left]))
      expect((await queue.get('0')).state).toBe('dead')
    }))
})

describe('on a broker', () => {
  it.each(Object.entries(TROUBLES))('forMs counts from the first %s that the worker has seen', (_, fail) =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { broker: {} })
      const calledAt: number[] = []
      await wait(HOUR)
      const retry = retryLater({ forMs: 9.5 * SECOND, delayMs: 3 * SECOND })
      const send = mergeMap(() => calledAt.push(now() - HOUR) && fail(), 1)
      await runWorker(pipe(queue.source(), retry, send), until(MINUTE))
      expect(calledAt.at(-1)).toSatisfy((at) => at > 5 * SECOND && at < 9.5 * SECOND)
      expect((await queue.stats()).dead).toBe(1)
    }),
  )
})
