/** `waitForStoreMs` beyond the enqueue itself: its warning, the times of a waiting message, and the other calls. */
import { Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { type FaultKind, faultyBackend, type MarbleHelpers, marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'
import { stopAt, upTo } from '../../support/pipelines.ts'

const PATIENT = { waitForStoreMs: 3_600_000 }
const UNAVAILABLE = 'BackendUnavailableError'

/** `queue` and `topic` meet the outages. `direct` reaches the same queue without faults. */
function rigIn({ scheduler }: MarbleHelpers, options: object) {
  const store = memoryBackend({ scheduler })
  const backend = faultyBackend(store)
  const now = () => scheduler.now()
  const warnings: { code: string; at: number }[] = []
  const all = { backend, onWarning: ({ code }) => warnings.push({ code, at: now() }), ...options }
  return {
    now,
    warnings,
    backend,
    queue: new Queue<unknown>('q', all),
    topic: new Topic<unknown>('t', all),
    direct: new Queue<unknown>('q', { backend: store }),
    /** Fulfils when the store is back. */
    downFor(ms: number, kind: FaultKind = 'fail-request') {
      const outage = backend.inject({ verb: '*', kind, times: Number.POSITIVE_INFINITY })
      return frames(ms).then(() => outage.remove())
    },
    endOf: (call: Promise<unknown>) => call.catch(({ name }) => ({ name, at: now() })),
  }
}

const play = (options: object, test: (rig: ReturnType<typeof rigIn>) => Promise<unknown>) =>
  marbles((helpers) => test(rigIn(helpers, options)))

describe.each(['fail-request', 'drop-request'] as const)('a long wait warns (%s)', (kind) => {
  const open = ({ queue }) => queue.size()
  const openTopic = ({ topic }) => topic.groups()
  const withNewGroup = ({ topic }) => Promise.all([topic.group('new').catch(() => {}), topic.publish(1)])
  const receive = ({ queue }) => queue.enqueue(1).then(() => queue.receive({ timeoutMs: 1_000 }))

  it.each([
    ['the first enqueue', () => {}, ({ queue }) => queue.enqueue(1)],
    ['a later enqueue', open, ({ queue }) => queue.enqueue(1)],
    ['the first publish', () => {}, ({ topic }) => topic.publish(1)],
    ['a later publish', openTopic, ({ topic }) => topic.publish(1)],
    ['a publish that waits for a new group', openTopic, withNewGroup],
    ['an outcome', open, ({ queue }) => queue.outcome('x')],
    ['a request', open, ({ queue, endOf }) => endOf(queue.request(1, { timeoutMs: 30_000 }))],
    ['an ack', receive, (_, delivery) => delivery.ack()],
  ])('in %s', (_, prepare, call) =>
    play({ ...PATIENT, leaseMs: 60_000 }, async (rig) => {
      const prepared = await prepare(rig)
      await Promise.all([rig.downFor(25_000, kind), call(rig, prepared)])
      expect(rig.warnings).toEqual([{ code: 'MILLRACE_UNREACHABLE', at: expect.any(Number) }])
      expect(rig.warnings[0].at).toSatisfy((at) => at >= 10_000 && at <= 12_000)
    }),
  )
})

it('a wait for room, and an outage of 8 s, cause no warning', () =>
  play({ ...PATIENT, limits: { maxLength: 1 } }, async ({ queue, direct, downFor, warnings }) => {
    await queue.enqueue(1)
    const waiting = queue.enqueue(2, { waitForRoom: true })
    await frames(20_000)
    await downFor(8_000)
    await direct.purge()
    await waiting
    expect(warnings).toEqual([])
  }))

describe.each(['was used before', 'is new'])('the outage of a queue that %s', (age) => {
  const inOutage = (options: object, test: Parameters<typeof play>[1]) =>
    play({ ...PATIENT, ...options }, async (rig) => {
      if (age !== 'is new') await rig.queue.size()
      await test(rig)
    })

  it.each([
    [12_000, {}],
    [7_000, {}],
    [12_000, { waitForRoom: true }],
  ])('lets codes expire in %i ms with %o, although a worker waits for them', (ms, options) =>
    inOutage({ whenExpired: 'dead-letter' }, async ({ queue, direct, downFor }) => {
      const taken = direct.take({ timeoutMs: 20_000 })
      await Promise.all([downFor(ms), ...upTo(100).map((n) => queue.enqueue(n, { ttlMs: 3_000, ...options }))])
      expect(await taken).toBeUndefined()
      expect(await direct.stats()).toMatchObject({ ready: 0, dead: 100 })
    }),
  )

  it.each([
    [{ delayMs: 60_000 }, 60_000],
    [{ delayMs: 90_000, maxDelayMs: 60_000, id: 'x', ifExists: 'replace' }, 60_000],
    [{ delayMs: 60_000, ttlMs: 1_000 }, 60_000],
  ])('does not postpone a reminder with %o', (options, at) =>
    inOutage({}, async ({ queue, direct, downFor, now }) => {
      await Promise.all([downFor(30_000), queue.enqueue('reminder', options)])
      expect([await direct.take(), now()]).toEqual(['reminder', at])
    }),
  )

  it('takes the rest of the wait off the time to live, after the delay', () =>
    inOutage({}, async ({ queue, direct, downFor, now }) => {
      await Promise.all([downFor(30_000), queue.enqueue(1, { delayMs: 20_000, ttlMs: 20_000 })])
      // The last 5 s of the delay begin with the arrival, so the message ends that much late.
      await frames(44_999 - now())
      expect(await direct.size()).toBe(1)
      await frames(1)
      expect(await direct.size()).toBe(0)
    }))

  it('lets a code expire, although a later call replaces it', () =>
    inOutage({}, async ({ queue, direct, backend, downFor }) => {
      const send = (payload, ttlMs) => queue.enqueue(payload, { id: 'ada', ifExists: 'replace', ttlMs })
      const taken = direct.take()
      const back = downFor(15_000).then(() => backend.inject({ verb: 'enqueue', kind: 'fail-request', nth: 2 }))
      await Promise.all([back, send('expired', 1_000), frames(9_000).then(() => send('fresh', 60_000))])
      expect(await taken).toBe('fresh')
    }))

  it.each([0, 500])('does not let an expired version with a delay of %i ms keep its id as a dead letter', (delayMs) =>
    inOutage({ whenExpired: 'dead-letter' }, async ({ queue, direct, downFor }) => {
      const save = (payload, ttlMs) => queue.enqueue(payload, { id: 'page', ifExists: 'replace', delayMs, ttlMs })
      const taken = direct.take({ timeoutMs: 60_000 })
      await Promise.all([downFor(15_000), save('old', 3_000), frames(2_000).then(() => save('new', 60_000))])
      expect(await taken).toBe('new')
      expect(await direct.stats()).toMatchObject({ ready: 0, dead: 0 })
    }),
  )

  it('makes a dead letter of the last version, if all versions have expired', () =>
    inOutage({ whenExpired: 'dead-letter', ttlMs: 3_000 }, async ({ queue, direct, downFor }) => {
      const save = (payload) => queue.enqueue(payload, { id: 'page', ifExists: 'replace' })
      await Promise.all([downFor(15_000), save('old'), frames(2_000).then(() => save('new'))])
      expect(await direct.get('page')).toMatchObject({ state: 'dead', payload: 'new' })
    }))

  it('does not let a delayed check pass the charge behind it', () =>
    inOutage({ perKey: { concurrency: 1 } }, async ({ queue, direct, downFor }) => {
      const send = (payload, delayMs) => queue.enqueue(payload, { key: 'anna', delayMs })
      await Promise.all([downFor(12_000), send('check', 3_000), send('charge', 0)])
      expect([await direct.take(), await direct.take()]).toEqual(['charge', 'check'])
    }))

  it('does not postpone a reminder for the calls behind it', () =>
    inOutage({}, async ({ queue, direct, downFor, now }) => {
      const remind = (payload) => queue.enqueue(payload, { id: 'x', delayMs: 80_000 })
      const late = frames(34_000).then(() => Promise.all([queue.purge({ state: 'ready' }), remind('duplicate')]))
      await Promise.all([downFor(35_000), remind('reminder'), late])
      expect([await direct.take(), now()]).toEqual(['reminder', 80_000])
    }))

  it('does not make a short delay longer', () =>
    inOutage({}, async ({ queue, direct, downFor, now }) => {
      await Promise.all([downFor(12_000), queue.enqueue('soon', { delayMs: 100 })])
      const storedAt = now()
      expect([await direct.take(), now()]).toEqual(['soon', storedAt + 100])
    }))

  it('does not let the kept end of a delay use up a short time to live', () =>
    inOutage({}, async ({ queue, direct, downFor }) => {
      await Promise.all([downFor(12_000), queue.enqueue('code', { delayMs: 15_000, ttlMs: 100 })])
      expect(await direct.take({ timeoutMs: 10_000 })).toBe('code')
    }))

  it('delivers the last of the messages that replace each other', () =>
    inOutage({}, async ({ queue, direct, downFor, now }) => {
      const taken = direct.take().then((payload) => [payload, now()])
      const edit = (n) => queue.enqueue(n, { id: 'page', ifExists: 'replace', delayMs: 5_000 })
      await Promise.all([downFor(20_000), ...upTo(20).map((n) => frames(n * 1_000).then(() => edit(n)))])
      const storedAt = now()
      expect(await taken).toEqual([19, storedAt + 5_000])
    }))

  it('does not deliver a message that was cancelled during its delay, but the next one of its id', () =>
    inOutage({}, async ({ queue, direct, backend, downFor, now }) => {
      const slowCancel = backend.inject({ verb: 'cancel', kind: 'hold-request' })
      void slowCancel.reached.then(() => frames(10)).then(() => slowCancel.release())
      const taken = direct.take().then((payload) => [payload, now()])
      const send = (payload) => queue.enqueue(payload, { id: 'mail', delayMs: 3_000 })
      const undone = frames(1_000).then(() => queue.cancel('mail'))
      await Promise.all([downFor(5_000), send('undone'), undone, frames(2_000).then(() => send('meant'))])
      const storedAt = now()
      expect(await undone).toBe('cancelled')
      expect(await taken).toEqual(['meant', storedAt + 3_000])
    }))

  it.each([
    [{}, 'purge', 1],
    [{ key: 'anna' }, 'purgeKey', 1],
    [{ key: 'ben' }, 'purgeKey', 0],
    [{ state: 'dead' }, 'purge', 0],
  ] as const)('keeps a message delayed until purge(%j) has arrived', (options, verb, purged) =>
    inOutage({}, async ({ queue, direct, backend, downFor }) => {
      const slowPurge = backend.inject({ verb, kind: 'hold-request' })
      const sizeBeforePurge = slowPurge.reached.then(() => direct.stats()).finally(() => slowPurge.release())
      const purging = frames(1_000).then(() => queue.purge(options))
      await Promise.all([downFor(4_000), queue.enqueue('mail', { key: 'anna', delayMs: 3_000 })])
      expect([await sizeBeforePurge, await purging]).toMatchObject([{ delayed: 1 }, purged])
    }),
  )

  it.each([
    ['a pause', (queue) => queue.pause().then(() => queue.resume())],
    ['a purge of the delayed messages', (queue) => queue.purge({ state: 'delayed' })],
  ])('lets a code expire, although %s follows', (_, call) =>
    inOutage({}, async ({ queue, direct, downFor }) => {
      await Promise.all([downFor(4_000), queue.enqueue('code', { ttlMs: 3_000 }), call(queue)])
      expect(await direct.tryTake()).toBeUndefined()
    }),
  )

  it.each([{}, { key: 'anna' }])('hides a delayed message from a purge of the ready ones, with %j', (options) =>
    inOutage({}, async ({ queue, direct, downFor }) => {
      const purging = frames(1_000).then(() => queue.purge({ state: 'ready', ...options }))
      await Promise.all([downFor(4_000), queue.enqueue('mail', { key: 'anna', delayMs: 3_000 })])
      expect(await purging).toBe(0)
      expect(await direct.take()).toBe('mail')
    }),
  )

  it.each([
    ['pause', {}, 'pause'],
    ['pause', { key: 'anna' }, 'pause'],
    ['remove', { force: true }, 'purge'],
  ] as const)('does not deliver a message after %s(%j) during its delay', (method, options, verb) =>
    inOutage({ perKey: {} }, async ({ queue, direct, backend, downFor }) => {
      const slowCall = backend.inject({ verb, kind: 'hold-request' })
      const taken = slowCall.reached.then(() => direct.tryTake()).finally(() => slowCall.release())
      const calling = frames(1_000).then(() => queue[method](options))
      await Promise.all([downFor(4_000), queue.enqueue('mail', { key: 'anna', delayMs: 3_000 }), calling])
      expect(await taken).toBeUndefined()
    }),
  )
})

it('a publish that waits for a new group keeps its time', () =>
  play(PATIENT, async ({ topic, downFor, now }) => {
    await topic.groups()
    await Promise.all([downFor(15_000), topic.group('g').catch(() => {}), topic.publish(1, { delayMs: 60_000 })])
    expect([await (await topic.group('g')).take(), now()]).toEqual([1, 60_000])
  }))

it.each(['limits', 'perKey'])('a wait for room under %s does not count towards the time to live', (setting) =>
  play({ ...PATIENT, [setting]: { maxLength: 1 } }, async ({ queue, direct, downFor }) => {
    await queue.enqueue('old', { key: 'anna' })
    const waiting = queue.enqueue('new', { key: 'anna', waitForRoom: true, ttlMs: 10_000 })
    await frames(60_000)
    await Promise.all([downFor(1_000), direct.purge(), waiting])
    expect(await direct.tryTake()).toBe('new')
  }),
)

it('without the option, a message gets its full times after an outage', () =>
  play({}, async ({ queue, direct, downFor, now }) => {
    await Promise.all([downFor(7_000), queue.enqueue(1, { delayMs: 3_000 })])
    const storedAt = now()
    expect([await direct.take(), now()]).toEqual([1, storedAt + 3_000])
  }))

describe('in a restart of 15 s', () => {
  const reply = (direct) => direct.receive().then((delivery) => delivery.ack('reply'))

  it('outcome() waits for the result', () =>
    play(PATIENT, async ({ queue, direct, downFor }) => {
      const { id } = await queue.enqueue(1)
      const [outcome] = await Promise.all([
        queue.outcome(id, { timeoutMs: 60_000 }),
        downFor(15_000),
        frames(1).then(() => reply(direct)),
      ])
      expect(outcome).toEqual({ state: 'done', result: 'reply' })
    }))

  it('outcome() outlasts waitForStoreMs once the store is back', () =>
    play({ waitForStoreMs: 30_000 }, async ({ queue, direct, downFor }) => {
      const { id } = await queue.enqueue(1, { delayMs: 60_000 })
      const [, outcome] = await Promise.all([downFor(15_000), queue.outcome(id), reply(direct)])
      expect(outcome).toEqual({ state: 'done', result: 'reply' })
    }))

  it.each(['was used before', 'is new'])('a request on a queue that %s gets its reply', (age) =>
    play(PATIENT, async ({ queue, direct, downFor }) => {
      if (age !== 'is new') await queue.size()
      const [, answer] = await Promise.all([downFor(15_000), queue.request(1, { timeoutMs: 60_000 }), reply(direct)])
      expect(answer).toBe('reply')
    }),
  )

  it('an ack after receive() is stored', () =>
    play(PATIENT, async ({ queue, direct, downFor }) => {
      await queue.enqueue(1)
      const delivery = await queue.receive()
      const [, settlement] = await Promise.all([downFor(15_000), delivery.ack()])
      expect(settlement).toBe('settled')
      expect(await direct.stats()).toMatchObject({ ackedTotal: 1 })
    }))
})

describe('in an outage without an end', () => {
  const outcome =
    (options) =>
    ({ queue }) =>
      queue.outcome('x', options)
  const request =
    (timeoutMs) =>
    ({ queue }) =>
      queue.request(1, { timeoutMs })
  const ack = (_, delivery) => delivery.ack()
  const UNKNOWN = 'SettlementUnknownError'

  it.each([
    ['outcome() without the option', {}, outcome({}), UNAVAILABLE, 10_000],
    ['outcome() under a short wait', { waitForStoreMs: 2_000 }, outcome({}), UNAVAILABLE, 10_000],
    ['outcome()', { waitForStoreMs: 25_000 }, outcome({}), UNAVAILABLE, 25_000],
    ['outcome() with a timeout', PATIENT, outcome({ timeoutMs: 20_000 }), UNAVAILABLE, 21_000],
    ['a request without the option', {}, request(60_000), UNAVAILABLE, 10_000],
    ['a request under a short wait', { waitForStoreMs: 2_000 }, request(60_000), UNAVAILABLE, 10_000],
    ['a request', { waitForStoreMs: 25_000 }, request(60_000), UNAVAILABLE, 25_000],
    ['a request with a shorter timeout', PATIENT, request(20_000), UNAVAILABLE, 20_000],
    ['an ack without the option', {}, ack, UNKNOWN, 5_000],
    ['an ack under a short wait', { waitForStoreMs: 2_000 }, ack, UNKNOWN, 5_000],
    ['an ack', { waitForStoreMs: 22_000 }, ack, UNKNOWN, 22_000],
    ['an ack whose lease is about to end', PATIENT, ack, UNKNOWN, 29_000],
  ])('%s gives up in time', (_, options, call, name, at) =>
    play(options, async (rig) => {
      await rig.queue.enqueue(1, { id: 'x' })
      const delivery = call === ack && (await rig.queue.receive())
      const down = rig.downFor(60_000)
      expect(await rig.endOf(call(rig, delivery))).toEqual({ name, at })
      await down
    }),
  )

  it('an aborted request stops trying long before its timeout', () =>
    play(PATIENT, async ({ queue, downFor, endOf, backend }) => {
      await queue.size()
      await Promise.all([downFor(25_000), endOf(queue.request(1, { timeoutMs: 60_000, signal: stopAt(1_000) }))])
      const before = backend.calls.length
      await frames(10_000)
      expect(backend.calls.slice(before)).toEqual([])
    }))

  it.each([500, 20_000])('a request that has failed after %i ms stops trying, and is never stored', (timeoutMs) =>
    play(PATIENT, async ({ queue, direct, downFor, endOf, backend }) => {
      await queue.size()
      await Promise.all([downFor(40_000), endOf(queue.request(1, { timeoutMs }))])
      let isTried = false
      void backend.inject({ verb: '*', kind: 'fail-request' }).reached.then(() => (isTried = true))
      await frames(10_000)
      expect([isTried, await direct.stats()]).toMatchObject([false, { enqueuedTotal: 0 }])
    }),
  )
})
