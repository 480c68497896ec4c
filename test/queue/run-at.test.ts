import { json, Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { Workflow } from 'millrace/workflow'
import { firstValueFrom, timer } from 'rxjs'
import { expect, it, onTestFinished, vi } from 'vitest'
import { range } from '../../conformance/wait.ts'
import { served } from '../support/http/client.ts'
import { intercepted } from '../support/intercepted.ts'
import { memoryQueue } from '../support/queues.ts'

const startAt = Date.UTC(2030, 0)
const HOUR_MS = 3_600_000
const inHours = (hours: number) => new Date(startAt + hours * HOUR_MS)

const wait = (ms: number) => firstValueFrom(timer(ms))
const payloadsOf = (queue) => Array.fromAsync(queue.peek(), ({ payload }) => payload)

/** In the first hour, each enqueue reaches the store sooner than the one before. */
function slow(store) {
  let calls = 0
  const enqueue = (send) => (Date.now() < inHours(1) ? wait(500 - 7 * calls++).then(send) : send())
  return { ...intercepted({ enqueue }, store), queues: () => store.queues() }
}

function inVirtualTime(test) {
  const play = ({ scheduler }) => test(memoryBackend(), () => (scheduler.now() - startAt) / HOUR_MS)
  return marbles(play, { startAt, maxFrames: 9 * HOUR_MS })
}

it.each([
  ['a Date', inHours(2), 2],
  ['a Temporal.Instant', Temporal.Instant.from('2030-01-01T02:00Z'), 2],
  ['a Temporal.ZonedDateTime', Temporal.ZonedDateTime.from('2030-01-01T03:00[Europe/Berlin]'), 2],
  ['a date that has passed', inHours(-2), 0],
])('a message with %s is ready at its time by the clock of the queue', (_, runAt, expected) =>
  inVirtualTime(async (backend, hours) => {
    await using queue = new Queue('q', { backend })
    await queue.enqueue('a', { runAt })
    await queue.take()
    expect(hours()).toBe(expected)
  }),
)

it('enqueueAll, forward and publish take runAt', () =>
  inVirtualTime(async (backend, hours) => {
    await using first = new Queue('first', { backend })
    await using second = new Queue('second', { backend })
    await using topic = new Topic('news', { backend })
    const group = await topic.group('mail')
    await first.enqueueAll([{ payload: 'a', runAt: inHours(1) }])
    await topic.publish('b', { runAt: inHours(3) })
    const delivery = await first.receive()
    const times = [hours()]
    await delivery.forward(second, 'a', { runAt: inHours(2) })
    times.push(await second.take().then(hours))
    times.push(await group.take().then(hours))
    expect(times).toEqual([1, 2, 3])
  }))

it('a run begins at its runAt, and a start with again moves it', () =>
  inVirtualTime(async (backend, hours) => {
    await using workflow = new Workflow('remind', { backend })
    await workflow.start(null, { id: 'a', runAt: inHours(1) })
    await workflow.start(null, { id: 'a', runAt: inHours(2), ifExists: 'again' })
    const stop = new AbortController()
    const working = workflow.work((run) => run.do('note', hours), { signal: stop.signal })
    expect(await workflow.outcome('a')).toMatchObject({ result: 2 })
    stop.abort()
    await working
  }))

it('a wait for room does not move runAt', () =>
  inVirtualTime(async (backend, hours) => {
    await using queue = new Queue('q', { backend, limits: { maxLength: 1 } })
    await queue.enqueue('first')
    const enqueued = queue.enqueue('second', { runAt: inHours(0.02), waitForRoom: true })
    await firstValueFrom(timer(0.01 * HOUR_MS))
    await queue.take()
    await enqueued
    await queue.take()
    expect(hours()).toBeGreaterThanOrEqual(0.02)
    expect(hours()).toBeLessThanOrEqual(0.02 + 500 / HOUR_MS)
  }))

it.each([
  ['a worker that waits', async () => {}],
  ['a night without workers', () => wait(8 * HOUR_MS)],
  [
    'a pause',
    (queue) =>
      queue
        .pause()
        .then(() => wait(2 * HOUR_MS))
        .then(() => queue.resume()),
  ],
])('slow enqueues for one date keep their order on an ordered key through %s, and a failure', (_, meanwhile) =>
  inVirtualTime(async (backend) => {
    await using queue = new Queue('q', { backend: slow(backend), perKey: { concurrency: 1, whenFailed: 'wait' } })
    for (const n of range(6)) await queue.enqueue(n, { runAt: inHours(1), key: 'k' })
    await meanwhile(queue)
    const calls: number[] = []
    while (calls.length < 7) {
      const delivery = await queue.receive()
      await (calls.push(delivery.payload) === 3 ? delivery.fail(new Error('once')) : delivery.ack())
    }
    expect(calls).toEqual([0, 1, 2, 2, 3, 4, 5])
  }),
)

it('a priority comes before the order of one date, and a ttlMs counts from the date', () =>
  inVirtualTime(async (backend) => {
    await using queue = new Queue('q', { backend: slow(backend), ttlMs: 1_000 })
    for (const n of range(4)) await queue.enqueue(n, { runAt: inHours(1), priority: n % 2 })
    await wait(inHours(1).getTime() + 999 - Date.now())
    expect(await payloadsOf(queue)).toEqual([0, 2, 1, 3])
    await wait(1)
    expect(await queue.tryTake()).toBeUndefined()
  }))

it.each(['keep', 'again'])('the runs of one date and key begin in the order of their starts with %s', (ifExists) =>
  inVirtualTime(async (backend, hours) => {
    await using workflow = new Workflow('mail', { backend: slow(backend), perKey: { concurrency: 1 } })
    const [begun, stop] = [[], new AbortController()]
    const working = workflow.work((run, n) => run.do('note', () => begun.push([n, hours()])), { signal: stop.signal })
    if (ifExists === 'again') for (const n of range(6)) await workflow.start(-1, { id: `${n}`, runAt: inHours(2) })
    for (const n of range(6)) await workflow.start(n, { id: `${n}`, key: 'k', runAt: inHours(1), ifExists })
    await Promise.all(range(6).map((n) => workflow.outcome(`${n}`)))
    stop.abort()
    await working
    expect(begun).toEqual(range(6).map((n) => [n, 1]))
  }),
)

it('a producer whose clock is ahead does not overtake its own messages when their date passes for it', () =>
  inVirtualTime(async (store) => {
    const scheduler = Object.create(store.scheduler, { now: { value: () => store.scheduler.now() + 60_000 } })
    await using queue = new Queue('q', { backend: { ...intercepted({}, store), scheduler } })
    await queue.enqueue('first', { runAt: inHours(1) })
    await wait(HOUR_MS - 30_000)
    await queue.enqueue('second', { runAt: inHours(1) })
    expect([await queue.take(), await queue.take()]).toEqual(['first', 'second'])
  }))

it('a cancel behind a dated enqueue still finds it waiting, after an outage that outlasts the date', () =>
  inVirtualTime(async (store) => {
    const backend = faultyBackend(store)
    await using queue = new Queue('q', { backend, waitForStoreMs: HOUR_MS })
    await using peer = new Queue('q', { backend: store })
    const taking = peer.take({ timeoutMs: HOUR_MS })
    const outage = backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    const enqueued = queue.enqueue('a', { id: 'a', runAt: inHours(0.01) })
    await wait(60_000)
    outage.remove()
    await enqueued
    await wait(1_000)
    expect(await queue.cancel('a')).toBe('cancelled')
    expect(await taking).toBeUndefined()
  }))

it('the caller may change its Date after the call, also beside an async codec', () =>
  inVirtualTime(async (backend, hours) => {
    const codec = { ...json(), encode: async (value) => json().encode(value) }
    await using queue = new Queue('q', { backend, codec })
    const runAt = inHours(1)
    const enqueued = queue.enqueue('a', { runAt })
    runAt.setTime(inHours(5).getTime())
    await enqueued
    expect(await queue.take().then(hours)).toBe(1)
  }))

it('a driver that knows only delays keeps the date', () =>
  inVirtualTime(async (store, hours) => {
    const backend = intercepted({ enqueue: (send, batch) => delete batch[0].readyAt && send() }, store)
    await using queue = new Queue('q', { backend })
    await queue.enqueue('a', { runAt: inHours(2) })
    expect(await queue.take().then(hours)).toBe(2)
  }))

it('under a scheduler that begins in 1970, a small date counts milliseconds', () =>
  marbles(async ({ scheduler }) => {
    await using queue = new Queue('q', { backend: memoryBackend() })
    await queue.enqueue('a', { runAt: new Date(5_000) })
    await queue.take()
    expect(scheduler.now()).toBe(5_000)
  }))

it.each([0, 120_000, -120_000, 9e9])(
  'under fake timers whose date is moved by %i ms, memory follows that date',
  async (ms) => {
    vi.useFakeTimers()
    onTestFinished(() => vi.useRealTimers())
    vi.setSystemTime(Date.now() + ms)
    await using queue = new Queue('q', { backend: memoryBackend() })
    await queue.enqueue('a', { runAt: new Date(Date.now() + 10_000) })
    await vi.advanceTimersByTimeAsync(9_990)
    expect(await queue.size()).toBe(0)
    await vi.advanceTimersByTimeAsync(20)
    expect(await queue.size()).toBe(1)
  },
)

it('the entries of one call with one runAt keep their order, while the system time moves', async () => {
  const { queue } = memoryQueue()
  let now = startAt
  const spy = vi.spyOn(Date, 'now').mockImplementation(() => (now += 1_000))
  onTestFinished(() => spy.mockRestore())
  await queue.enqueueAll(['a', 'b', 'c'].map((payload) => ({ payload, runAt: inHours(1) })))
  expect(await Array.fromAsync(queue.peek(), ({ payload }) => payload)).toEqual(['a', 'b', 'c'])
})

it.each([
  ['an invalid Date', { runAt: new Date('soon') }, 'a valid Date'],
  ['a duration', { runAt: 60_000 }, 'for a duration, add the present time'],
  ['a Date of seconds', { runAt: new Date(Date.UTC(2100, 0) / 1_000) }, 'multiply seconds by 1000'],
  ['a time without a zone', { runAt: Temporal.PlainDateTime.from('2030-01-01T00:00') }, 'a valid Date'],
  ['a delayMs beside it', { runAt: inHours(1), delayMs: 0 }, 'left out beside delayMs'],
])('runAt refuses %s, and stores nothing', async (_, options, text) => {
  const { queue, backend } = memoryQueue()
  await using workflow = new Workflow('w', { backend })
  const refusal = { name: 'InvalidOptionError', message: expect.stringContaining(text) }
  await expect(queue.enqueue('a', options)).rejects.toMatchObject(refusal)
  await expect(queue.enqueueAll([{ payload: 'a', ...options }])).rejects.toMatchObject(refusal)
  await expect(workflow.start('a', options)).rejects.toMatchObject(refusal)
  expect(await backend.queues()).toEqual([])
})

it.each(['2100-01-01T01:00:00+01:00', Date.UTC(2100, 0)])('a push over HTTP takes the runAt %j', async (runAt) => {
  const { queue } = memoryQueue()
  const { call } = await served(queue)
  await call('push', { payload: 1, runAt })
  await call('batch/push', { messages: [{ payload: 2, runAt }] })
  const hoursLate = ({ dueAt }) => Math.abs(Math.round((dueAt - Date.UTC(2100, 0)) / HOUR_MS))
  expect(await Array.fromAsync(queue.peek(), hoursLate)).toEqual([0, 0])
})

it.each([
  { runAt: '2100-01-01T01:00' },
  { runAt: '2100-02-30T01:00Z' },
  { runAt: Date.UTC(2100, 0) / 1_000 },
  { runAt: 1e16 },
  { runAt: { epochMilliseconds: 1 } },
  { runAt: '2100-01-01T01:00Z', delayMs: 1 },
])('a push over HTTP refuses %j', async (options) => {
  const { queue } = memoryQueue()
  const { call } = await served(queue)
  expect((await call('push', { payload: 1, ...options })).status).toBe(400)
  expect(await queue.stats()).toMatchObject({ ready: 0, delayed: 0 })
})
