/** What the adapter sends to `amqplib`, and what it makes of clients and errors that the test servers cannot show. */
import { BackendError, consume, InvalidOptionError } from 'millrace'
import { brokerSource, rabbitMq } from 'millrace/broker'
import { expect, it, vi } from 'vitest'
import { onFakeClock } from '../support/fake-clock.js'

const terms = { leaseMs: 30_000, waitMs: 0, signal: new AbortController().signal }
const messageOf = (body: string) => ({ content: Buffer.from(body), fields: { routingKey: 'q' }, properties: {} })

function channelOf(more = {}) {
  const calls = { prefetch: vi.fn(), cancel: vi.fn(), ack: vi.fn(), nack: vi.fn(), reject: vi.fn(), close: vi.fn() }
  return { ...calls, on: vi.fn(), consume: vi.fn(async () => ({ consumerTag: 'tag' })), ...more }
}

it.each([
  ['a wrapper that keeps the prefetch to itself', { prefetch: undefined }],
  ['the callback API', { cancel: (_tag, _callback) => {} }],
])('refuses %s at the start, and closes its channel', async (_, more) => {
  const channel = channelOf(more)
  const working = consume(brokerSource('q', rabbitMq({ createChannel: () => channel }, 'q')), () => {})
  await expect(working).rejects.toThrow(InvalidOptionError)
  await expect(working).rejects.toThrow('recovery: true')
  expect([channel.close.mock.calls.length, channel.consume.mock.calls.length]).toEqual([1, 0])
})

it.each([
  ["NOT_FOUND - home node 'rabbit@b' of durable queue 'q' in vhost '/' is down or inaccessible", false],
  ["ACCESS_REFUSED - access to queue 'q' in vhost '/' refused for user 'ada'", true],
])('closes the channel after %s, which is final: %s', async (words, isFinal) => {
  const channel = channelOf({ consume: () => Promise.reject(new Error(words)) })
  const error = await rabbitMq({ createChannel: async () => channel }, 'q')
    .receive(1, terms)
    .catch((thrown) => thrown)
  expect([error instanceof BackendError, channel.close.mock.calls.length]).toEqual([isFinal, 1])
})

it('rejects a failed message and nacks any other, because RabbitMQ 4.3 counts only a reject', () =>
  onFakeClock(async () => {
    const [failed, other] = [messageOf('1'), messageOf('2')]
    const channel = channelOf()
    channel.consume.mockImplementation(async (_, push) => {
      for (const message of [failed, other]) push(message)
      return { consumerTag: 'tag' }
    })
    const source = brokerSource('q', rabbitMq({ createChannel: async () => channel }, 'q'), { until: 'empty' })
    await consume(source, ({ payload, requeue, release }) => (payload === 1 ? requeue() : release()))
    expect([channel.reject.mock.calls, channel.nack.mock.calls]).toEqual([[[failed, true]], [[other, false, true]]])
  }))
