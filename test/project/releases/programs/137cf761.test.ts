/** Programs of the release 137cf761 whose own names or arguments are in the way of later additions. */
import { collect, consume, InvalidOptionError, mapPayload, mergeMap, pipe, Queue } from 'millrace'
import { brokerSource, rabbitMq, sqs } from 'millrace/broker'
import type { Backend } from 'millrace/driver'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass } from '../../../support/fake-clock.js'
import { filled } from '../../../support/queues.js'

const fail = () => Promise.reject(new Error('no'))
const QUIETLY = { retry: () => 10, onFailure() {} }

describe('an adapter with a member of its own', () => {
  it.each([
    ['a helper named retry', { retry: (call: () => unknown) => call() }],
    ['an async helper named retry', { retry: async (call: () => unknown, _times: number) => call() }],
    ['a setting named retry', { retry: { times: 3 } }],
    ['a setting named deliveryLimit', { deliveryLimit: 1 }],
    ['a helper named deliveryLimit', { deliveryLimit: () => 1 }],
    ['a setting named trueDelayMs', { trueDelayMs: 500 }],
  ])('releases a failed message in spite of %s', (_, member) =>
    onFakeClock(async () => {
      const messages = [{ id: 'a', receipt: 'r', bytes: Buffer.from('1') }]
      const adapter = { receive: () => messages.splice(0), ack() {}, release: vi.fn(), extend() {}, ...member }
      const onWarning = vi.fn()
      const summary = await consume(brokerSource('q', adapter, { until: 'empty', onWarning }), fail, QUIETLY)
      expect([summary.requeued, adapter.release.mock.calls, onWarning.mock.calls]).toEqual([1, [['r', 10]], []])
    }),
  )
})

describe('a wrapper of rabbitMq', () => {
  type Adapter = Required<ReturnType<typeof rabbitMq>>
  const WRAPPERS: Record<string, (inner: Adapter, see: () => void) => Partial<Adapter>> = {
    release: (inner, see) => ({ release: (...call) => see() ?? inner.release(...call) }),
    retry: (inner, see) => ({ retry: (...call) => see() ?? inner.retry(...call) }),
    'release, which calls its retry': (_, see) => ({
      release(...call) {
        return see() ?? this.retry?.(...call)
      },
    }),
  }

  it.each(Object.entries(WRAPPERS))('sees a failure once in its own %s, and RabbitMQ counts that failure', (_, wrap) =>
    onFakeClock(async () => {
      const message = { content: Buffer.from('1'), fields: { routingKey: 'q' }, properties: {} }
      const channel = Object.fromEntries(
        ['prefetch', 'cancel', 'ack', 'nack', 'reject', 'close', 'on'].map((name) => [name, vi.fn()]),
      )
      channel.consume = vi.fn(async (_queue, push) => push(message) ?? { consumerTag: 'tag' })
      const inner = rabbitMq({ createChannel: async () => channel }, 'q') as Adapter
      const see = vi.fn()
      await consume(brokerSource('q', { ...inner, ...wrap(inner, see) }, { until: 'empty' }), ({ requeue }) =>
        requeue(),
      )
      expect([see.mock.calls.length, channel.reject?.mock.calls, channel.nack?.mock.calls]).toEqual([
        1,
        [[message, true]],
        [],
      ])
    }),
  )
})

describe('the map of an array', () => {
  it('takes mapPayload', async () => {
    const [upper, twice] = [(text: string) => text.toUpperCase(), (text: string) => text + text].map(mapPayload)
    const { source } = await filled('a')
    expect(
      await collect(
        pipe(
          source,
          upper,
          twice,
          mergeMap(({ payload }) => payload, 1),
        ),
      ),
    ).toEqual(['AA'])
  })

  it('takes sqs with a bound client', () => {
    const client = { receiveMessage() {}, deleteMessageBatch() {}, changeMessageVisibilityBatch() {} }
    expect(['https://sqs.example/1/a', 'https://sqs.example/1/b'].map(sqs.bind(null, client))).toHaveLength(2)
  })

  it('is no reason to take a number that the program has written', () => {
    expect(() => mapPayload(String, 8 as never)).toThrow(InvalidOptionError)
  })
})

it('a worker waits at a paused queue of a backend that refuses foreign names', () =>
  onFakeClock(async () => {
    const inner = memoryBackend()
    const open: Backend['open'] = (name, owner) => {
      if (!name.startsWith('shop-')) throw new Error(`${name} is no queue of the shop`)
      // A store that can be the target of a copy.
      return Object.assign(inner.open(name, owner), { exportQueue: async () => undefined })
    }
    const backend = {
      name: 'shop',
      features: inner.features,
      open,
      queues: () => inner.queues(),
      close: () => inner.close(),
    }
    const queue = new Queue('shop-orders', { backend })
    await queue.enqueue('a')
    await queue.pause()
    const stop = new AbortController()
    const working = queue.work(() => stop.abort(), { signal: stop.signal })
    await pass(100)
    await queue.resume()
    // An unhandled rejection fails the run.
    expect(await working).toMatchObject({ acked: 1 })
  }))
