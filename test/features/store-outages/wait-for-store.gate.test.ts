import { promiseHooks } from 'node:v8'
import { Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { type FaultKind, faultyBackend, type MarbleHelpers, marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { frames } from '../../support/marbles/handlers.ts'

const MINUTE_MS = 60_000
const PATIENT = { waitForStoreMs: 3_600_000 }
const UNAVAILABLE = 'BackendUnavailableError'

const upTo = (length: number): number[] => Array.from({ length }, (_, n) => n)

async function payloadsOf(queue: Queue<number>): Promise<unknown[]> {
  const payloads: unknown[] = []
  for await (const { payload } of queue.peek()) payloads.push(payload)
  return payloads
}

function rigIn({ scheduler }: MarbleHelpers) {
  const backend = faultyBackend(memoryBackend({ scheduler }))
  return {
    backend,
    now: () => scheduler.now(),
    cut: (kind: FaultKind = 'fail-request') => backend.inject({ verb: '*', kind, times: Number.POSITIVE_INFINITY }),
    endOf: (call: Promise<unknown>) => call.catch(({ name, message }) => ({ name, message, at: scheduler.now() })),
  }
}

describe.each(['was used before', 'is new'])('in an outage, a queue that %s', (age) => {
  const play = (options: object, test: (queue: Queue<number>, rig: ReturnType<typeof rigIn>) => Promise<void>) =>
    marbles(async (helpers) => {
      const rig = rigIn(helpers)
      const queue = new Queue<number>('q', { backend: rig.backend, ...options })
      if (age !== 'is new') await queue.size()
      await test(queue, rig)
    })

  it.each(['fail-request', 'drop-request', 'fail-reply'] as const)('stores each enqueue once, in order (%s)', (kind) =>
    play(PATIENT, async (queue, { cut }) => {
      const outage = cut(kind)
      const enqueues = upTo(20).map((n) => frames(n * 3_000).then(() => queue.enqueue(n)))
      await frames(MINUTE_MS)
      outage.remove()
      expect(await Promise.all(enqueues)).toMatchObject(new Array(20).fill({ status: 'enqueued' }))
      expect(await payloadsOf(queue)).toEqual(upTo(20))
    }),
  )

  it.each([
    [{}, 10_000],
    [{ waitForStoreMs: 2_000 }, 2_000],
    [{ waitForStoreMs: 45_000 }, 45_000],
  ])('with %o rejects after %i ms, and names the option', (options, at) =>
    play(options, async (queue, { cut, endOf }) => {
      cut()
      const end = { name: UNAVAILABLE, message: expect.stringContaining('waitForStoreMs'), at }
      expect(await Promise.all([queue.enqueue(1), queue.enqueueAll([{ payload: 2 }])].map(endOf))).toEqual([end, end])
    }),
  )

  it.each([{}, PATIENT])('with %o sends no enqueue whose signal has aborted', (options) =>
    play(options, async (queue, { cut, endOf }) => {
      const [outage, stop] = [cut(), new AbortController()]
      const ends = upTo(5).map((n) => endOf(queue.enqueue(n, [2, 4].includes(n) ? {} : { signal: stop.signal })))
      await frames(5_000)
      outage.remove()
      stop.abort()
      expect((await Promise.all(ends))[0]).toMatchObject({ name: 'AbortError', at: 5_000 })
      expect(await payloadsOf(queue)).toEqual([2, 4])
    }),
  )

  it('ends the waits at its close', () =>
    play(PATIENT, async (queue, { cut, endOf, now }) => {
      cut('drop-request')
      const ends = upTo(3).map((n) => endOf(queue.enqueue(n)))
      await frames(MINUTE_MS + 1)
      await queue.close()
      expect(await Promise.all(ends)).toMatchObject(new Array(3).fill({ name: 'ClosedError', at: now() }))
    }))

  it('lets its other calls give up after 10 s, between enqueues that wait on', () =>
    play(PATIENT, async (queue, { cut, endOf }) => {
      const outage = cut()
      const first = queue.enqueue(1, { id: 'x' })
      const others = [queue.cancel('x'), queue.pause(), queue.purge(), queue.purge({ key: 'k' }), queue.stats()]
      const last = queue.enqueue(2)
      expect(await Promise.all(others.map(endOf))).toMatchObject(others.map(() => ({ name: UNAVAILABLE, at: 10_000 })))
      await frames(MINUTE_MS)
      outage.remove()
      await Promise.all([first, last])
      expect([await queue.tryTake(), await queue.tryTake()]).toEqual([1, 2])
    }))
})

describe('an outage', () => {
  const play = (options: object, test: (queue: Queue<number>, rig: ReturnType<typeof rigIn>) => Promise<void>) =>
    marbles((helpers) => {
      const rig = rigIn(helpers)
      return test(new Queue<number>('q', { backend: rig.backend, ...options }), rig)
    })

  it('does not postpone a reminder, although another enqueue waits for room', () =>
    play({ ...PATIENT, perKey: { maxLength: 1 } }, async (queue, { backend, cut, now }) => {
      await queue.enqueue(1, { key: 'full' })
      const outage = cut()
      const waiting = queue.enqueue(2, { key: 'full', waitForRoom: true })
      await frames(1_000)
      const reminder = queue.enqueue(3, { key: 'free', delayMs: MINUTE_MS })
      await frames(30_000)
      outage.remove()
      // So the reminder is sent again after the store has refused the other enqueue.
      backend.inject({ verb: 'enqueue', kind: 'fail-request', nth: 2 })
      await reminder
      await Promise.all([queue.take(), waiting, queue.take()])
      expect([await queue.take(), now()]).toEqual([3, 1_000 + MINUTE_MS])
    }))

  it('does not postpone a reminder whose id an earlier replacement has had', () =>
    play(PATIENT, async (queue, { cut, now }) => {
      await queue.enqueue(1, { id: 'x', ifExists: 'replace' })
      await queue.cancel('x')
      const outage = cut()
      await Promise.all([queue.enqueue(2, { id: 'x', delayMs: MINUTE_MS }), frames(30_000).then(() => outage.remove())])
      expect([await queue.take(), now()]).toEqual([2, MINUTE_MS])
    }))
})

it('the first enqueue leaves no timer that would keep the process alive', () =>
  onFakeClock(async () => {
    const queue = new Queue<number>('q', { backend: faultyBackend(memoryBackend()), ...PATIENT })
    await queue.enqueue(1)
    await queue.close()
    await pass(MINUTE_MS)
    expect(vi.getTimerCount()).toBe(0)
  }))

it('an outcome() that is aborted in an outage leaves no timer that would keep the process alive', () =>
  onFakeClock(async () => {
    const backend = faultyBackend(memoryBackend())
    const [queue, stop] = [new Queue<number>('q', { backend, ...PATIENT }), new AbortController()]
    await queue.size()
    backend.inject({ verb: 'outcome', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    const outcome = queue.outcome('x', { signal: stop.signal })
    await pass(15_000)
    stop.abort()
    await expect(outcome).rejects.toMatchObject({ name: 'AbortError' })
    await queue.close()
    await pass(MINUTE_MS)
    expect(vi.getTimerCount()).toBe(0)
  }))

it('a publish waits for a group that was opened in the outage', () =>
  marbles(async (helpers) => {
    const { backend, cut, endOf } = rigIn(helpers)
    const [topic, outage] = [new Topic<number>('t', { backend, ...PATIENT }), cut()]
    const calls = [endOf(topic.group('mail')), topic.publish(1)]
    await frames(MINUTE_MS)
    outage.remove()
    await Promise.all(calls)
    expect(await payloadsOf(await topic.group('mail'))).toEqual([1])
  }))

it.each([0, 3_600_001, Number.POSITIVE_INFINITY, '60000'])('refuses a waitForStoreMs of %o', (waitForStoreMs) => {
  expect(() => new Queue('q', { backend: memoryBackend(), waitForStoreMs })).toThrow(/waitForStoreMs.*1000 to 3600000/)
})

it('a read that overtakes stalled enqueues makes no promise for each of them', () =>
  marbles(async (helpers) => {
    const { backend } = rigIn(helpers)
    const queue = new Queue<number>('q', { backend, ...PATIENT })
    await queue.size()
    const outage = backend.inject({ verb: 'enqueue', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    const enqueues = upTo(2_000).map((n) => queue.enqueue(n))
    await frames(1_000)
    let promises = 0
    const stopCounting = promiseHooks.onInit(() => (promises += 1))
    const size = queue.size()
    await frames(1).finally(() => stopCounting())
    outage.remove()
    expect(await size).toBe(enqueues.length)
    expect(promises).toBeLessThan(enqueues.length / 2)
  }))
