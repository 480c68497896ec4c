import { Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { Workflow } from 'millrace/workflow'
import { firstValueFrom, timer } from 'rxjs'
import { expect, it, onTestFinished, vi } from 'vitest'
import { served } from '../support/http/client.ts'
import { memoryQueue } from '../support/queues.ts'

const startAt = Date.UTC(2030, 0)
const HOUR_MS = 3_600_000
const inHours = (hours: number) => new Date(startAt + hours * HOUR_MS)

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
  ['a number', { runAt: startAt }, 'a valid Date'],
  ['a string', { runAt: '2030-01-01T00:00Z' }, 'a valid Date'],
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
