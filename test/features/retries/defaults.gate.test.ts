/** A message is retried for two days, unless something waits for it. `npm run simulate -- --opposites` plays each thing that waits. */
import { collect, consume, drain, type Failure, forEach, mergeMap, Outage, pipe, run, Topic, toQueue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles, type TestQueueOptions } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo } from '../../support/pipelines.ts'
import { HOUR, MINUTE, SECOND } from '../../support/service-outages/kit.ts'

const DAYS = { maxFrames: 70 * HOUR }
const decline = () => Promise.reject(new Error('declined'))
/** In virtual time, the jitter takes a tenth of each wait. */
const doubling = (count: number, maxMs: number) => upTo(count).map((at) => 0.9 * Math.min(SECOND * 2 ** at, maxMs))

/** Returns the waits between the attempts of one message that always fails. */
async function waitsOf(options: TestQueueOptions<number>, { until, retry }: { until?: 'idle'; retry?: object } = {}) {
  const failures: Failure[] = []
  await marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, options)
    const stop = new AbortController()
    const onFailure = (failure: Failure) => {
      failures.push(failure)
      if (failure.next !== 'retry' && !until) stop.abort()
    }
    await consume(queue.source(until && { until }), decline, { retry, onFailure, signal: stop.signal })
    expect(queue.inspect().stats).toMatchObject({ ready: 0, delayed: 0, claimed: 0 })
  }, DAYS)
  return failures.slice(0, -1).map(({ delayMs }) => delayMs)
}

describe('the waits of a failing message', () => {
  it.each([
    ['double up to six hours, for 25 attempts', {}, {}, doubling(24, 6 * HOUR)],
    ['are the same with maxDeliveries: 25', { maxDeliveries: 25 }, {}, doubling(24, 6 * HOUR)],
    ['are as long under an ordered key', { perKey: { concurrency: 1 } }, {}, doubling(24, 6 * HOUR)],
    ['stop at a given maxMs', {}, { retry: { maxMs: MINUTE } }, doubling(24, MINUTE)],
    ['are four in a script', {}, { until: 'idle' }, doubling(4, MINUTE)],
    [
      'are short in a script that has a given maxDeliveries',
      { maxDeliveries: 25 },
      { until: 'idle' },
      doubling(24, 5 * MINUTE),
    ],
    ['are short under a maxLength', { maxDeliveries: 25, limits: { maxLength: 9 } }, {}, doubling(24, 5 * MINUTE)],
  ] as const)('%s', async (_, options, worker, expected) => {
    expect(await waitsOf(options, worker)).toEqual(expected)
  })

  it('are short on a broker', () =>
    marbles(async ({ testQueue }) => {
      const waits: number[] = []
      const queue = testQueue('a', undefined, { broker: { maxDeliveries: 15 }, onWarning() {} })
      await consume(queue.source(), decline, { onFailure: ({ delayMs }) => waits.push(delayMs), signal: stopAt(HOUR) })
      expect(Math.max(...waits)).toBe(0.9 * 5 * MINUTE)
    }, DAYS))
})

it('in a script, requeue() makes a dead letter of the fifth attempt too', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    await forEach(queue.source({ until: 'idle' }), ({ requeue }) => requeue({ reason: 'not yet' }))

    expect(await queue.get('0')).toMatchObject({ state: 'dead', reason: 'not yet', attempts: 5 })
  }))

it.each([
  ['the default', {}, 'retry'],
  ["its topic's maxDeliveries", { maxDeliveries: 5 }, 'dead-letter'],
])('a group gets %s, also in a process that sets no option', async (_, options, fifth) => {
  const backend = memoryBackend()
  await using first = new Topic<string>('news', { backend, ...options })
  await first.publish('before the group')
  await using second = new Topic<string>('news', { backend })
  const mail = second.source({ group: 'mail' })
  await second.publish('hello')
  const stop = new AbortController()
  const nexts: string[] = []
  const onFailure = ({ next }: Failure) => nexts.push(next) === 5 && stop.abort()
  await consume(mail, decline, { retry: () => 0, onFailure, signal: stop.signal })
  expect(nexts[4]).toBe(fifth)
})

it("a script on a group gets five attempts, because the group does not store its topic's default", async () => {
  await using news = new Topic<string>('news', { backend: memoryBackend() })
  const source = news.source({ group: 'mail', until: 'idle' })
  await news.publish('hello')
  expect(await consume(source, decline, { retry: () => 0, ...quiet })).toMatchObject({ requeued: 4, deadLettered: 1 })
})

const isDown = () => Promise.reject(new Outage())

it.each([
  ['run', (source, options) => run(pipe(source, mergeMap(isDown, 1)), options)],
  ['drain', (source, options) => drain(pipe(source, mergeMap(isDown, 1)), { ...options, until: 'idle' })],
  ['collect', (source, options) => collect(pipe(source, mergeMap(isDown, 1)), options)],
  ['forEach', (source, options) => forEach(source, ({ fail }) => fail(new Outage()), options)],
  ['consume', (source, options) => consume(source, isDown, options)],
  ['toQueue', (source, options, target) => toQueue(source, target, isDown, options)],
])('%s waits out an outage only with outlastOutages', async (_, sink) => {
  for (const outlastOutages of [true, undefined])
    await marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 2 })
      const options = { outlastOutages, signal: stopAt(MINUTE), ...quiet }
      await sink(queue.source(), options, helpers.testQueue('')).catch(({ name }) => expect(name).toBe('AbortError'))
      expect(queue.inspect().stats.dead).toBe(outlastOutages ? 0 : 1)
    })
})
