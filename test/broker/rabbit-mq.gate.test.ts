/** What the adapter sends to `amqplib`, and what it makes of clients and errors that the test servers cannot show. */
import { BackendError, consume, type Delivery, InvalidOptionError, mergeMap, pipe, run } from 'millrace'
import { brokerSource, rabbitMq } from 'millrace/broker'
import { BehaviorSubject } from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { memoryQueue } from '../support/queues.ts'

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

it('refuses a deliveryLimit without a place for dead letters, before it opens a channel', async () => {
  const createChannel = vi.fn()
  const working = consume(brokerSource('q', rabbitMq({ createChannel }, 'q', { deliveryLimit: 20 })), () => {})
  await expect(working).rejects.toThrow(/after 21 deliveries.*deadLetter\(.*'reject'.*deliveryLimit: -1/)
  expect(createChannel).not.toHaveBeenCalled()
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

it('ends with a BackendError when the recovery of the connection has given up', () =>
  onFakeClock(async () => {
    // From then on, `amqplib` rejects each call with the error of its last try.
    const error = new Error('connect ECONNREFUSED')
    const connection = { createChannel: () => Promise.reject(error), updateSecret() {} }
    const source = brokerSource('q', rabbitMq(connection, 'q'), { onWarning() {} })
    void pass(60_000).then(() => source.stop())
    await expect(consume(source, () => {})).rejects.toThrow(BackendError)
  }))

it.each([2, 20])(
  'counts the deliveries of a classic queue, although a producer has copied x-delivery-count %i',
  (count) =>
    onFakeClock(async () => {
      let push = (_redelivered: boolean) => {}
      const channel = channelOf({ reject: () => push(true) })
      channel.consume.mockImplementation(async (_, onMessage) => {
        const properties = { headers: { 'x-delivery-count': count } }
        push = (redelivered) => onMessage({ ...messageOf('1'), fields: { redelivered, routingKey: 'q' }, properties })
        push(false)
        return { consumerTag: 'tag' }
      })
      const adapter = rabbitMq({ createChannel: async () => channel }, 'q')
      const attempts: number[] = []
      const source = brokerSource('q', adapter, { until: 'empty', onWarning() {} })
      await consume(source, ({ attempt, requeue }) => attempts.push(attempt) < 5 && requeue())
      expect(attempts).toEqual([1, 2, 3, 4, 5])
    }),
)

it('does not take a fetch that closes its channel for an empty queue', () =>
  onFakeClock(async () => {
    const first = channelOf({ get: vi.fn() })
    first.consume.mockImplementation(async (_, push) => push(messageOf('1')) ?? { consumerTag: 'tag' })
    async function fetcher() {
      const channel = channelOf({ get: () => pass(1).then(fail) })
      function fail(): never {
        for (const [, listener] of channel.on.mock.calls) listener()
        throw new Error('INTERNAL_ERROR')
      }
      return channel
    }
    const adapter = rabbitMq({ createChannel: vi.fn(fetcher).mockResolvedValueOnce(first) }, 'q')
    await adapter.receive(1, terms)
    await expect(adapter.receive(1, { ...terms, waitMs: 1_000 })).rejects.toThrow('INTERNAL_ERROR')
    await adapter.close?.()
  }))

it('pings with its own prefetch when the messages end, and sends nothing while it is idle', () =>
  onFakeClock(async () => {
    const channel = channelOf()
    const source = brokerSource('q', rabbitMq({ createChannel: async () => channel }, 'q', { prefetch: 7 }))
    const working = consume(source, () => {})
    await pass(60_000)
    expect(channel.prefetch.mock.calls).toEqual([[7], [7]])
    const [, push] = channel.consume.mock.lastCall
    push(messageOf('1'))
    await pass(60_000)
    expect(channel.prefetch.mock.calls).toEqual([[7], [7], [7]])
    await Promise.all([source.stop(), working])
  }))

describe('the prefetch', () => {
  /** Each subscription pushes its whole prefetch once. */
  function pushingChannel(more = {}) {
    const channel = channelOf(more)
    channel.consume.mockImplementation(async (_, push) => {
      for (let left = channel.prefetch.mock.lastCall?.[0]; left > 0; left -= 1) push(messageOf('1'))
      return { consumerTag: `tag${channel.consume.mock.calls.length}` }
    })
    return channel
  }

  it('grows to what the flow holds, and begins there after an outage', () =>
    onFakeClock(async () => {
      const [first, second] = [pushingChannel(), pushingChannel()]
      const createChannel = vi.fn(async () => second).mockResolvedValueOnce(first)
      const source = brokerSource('q', rabbitMq({ createChannel }, 'q'), { onWarning() {} })
      const lanes = new BehaviorSubject(1)
      const working = run(
        pipe(
          source,
          mergeMap(() => pass(1_000), lanes),
        ),
      )
      await pass(100)
      lanes.next(11)
      await pass(100)
      lanes.next(2)
      for (const [, listener] of first.on.mock.calls) listener()
      await pass(2_000)
      await Promise.all([source.stop(), working])
      expect([first, second].map(({ prefetch }) => prefetch.mock.calls.flat())).toEqual([[1, 10], [11]])
    }))

  it("begins with a handler's own prefetch, because it cannot grow with a single active consumer", () =>
    onFakeClock(async () => {
      const channel = channelOf()
      const source = brokerSource('q', rabbitMq({ createChannel: async () => channel }, 'q'), { until: 'empty' })
      await run(
        pipe(
          source,
          mergeMap(() => {}, 1, { prefetch: 10 }),
        ),
      )
      // The second call is the ping.
      expect(channel.prefetch.mock.calls).toEqual([[11], [11]])
    }))

  it('is cancelled from the newest subscription to the oldest, so that none takes over', () =>
    onFakeClock(async () => {
      const channel = pushingChannel()
      const adapter = rabbitMq({ createChannel: async () => channel }, 'q')
      const stop = new AbortController()
      for (const demand of [1, 2]) await adapter.receive(1, { ...terms, waitMs: 60_000, signal: stop.signal, demand })
      stop.abort()
      await pass(1)
      expect(channel.cancel.mock.calls).toEqual([['tag2'], ['tag1']])
      await adapter.close?.()
    }))

  it.each([
    ['its answer', 100, 100],
    ['one lease without an answer', 100_000, terms.leaseMs],
  ])('stays full during a fetch: an ack waits for %s', (_, fetchMs, ackMs) =>
    onFakeClock(async () => {
      const channel = pushingChannel({ get: () => pass(fetchMs).then(() => messageOf('2')) })
      const adapter = rabbitMq({ createChannel: async () => channel }, 'q', { prefetch: 1 })
      const [first] = await adapter.receive(1, terms)
      const fetching = adapter.receive(1, terms)
      await pass(1)
      expect(adapter.ack(first?.receipt)).toBe(true)
      await pass(ackMs - 2)
      expect(channel.ack).not.toHaveBeenCalled()
      await pass(2)
      expect(channel.ack).toHaveBeenCalledOnce()
      await fetching
      await adapter.close?.()
    }),
  )

  it('lets no fetched message pass the first pushes of a new subscription', () =>
    onFakeClock(async () => {
      let pushLate = (): void => {}
      const checkQueue = async () => pushLate() ?? { messageCount: 1 }
      const channel = pushingChannel({ get: async () => messageOf('3'), checkQueue })
      const adapter = rabbitMq({ createChannel: async () => channel }, 'q')
      await adapter.receive(1, terms)
      channel.consume.mockImplementation(async (_, push) => {
        pushLate = () => push(messageOf('2'))
        return { consumerTag: 'late' }
      })
      const bodies: string[] = []
      while (bodies.length < 2)
        for (const { bytes } of await adapter.receive(1, { ...terms, demand: 2 })) bodies.push(String(bytes))
      expect(bodies).toEqual(['2', '3'])
      await adapter.close?.()
    }))
})

it.each([
  ['4.3.0', ['1'], true],
  ['4.10.1', ['1'], true],
  ['4.3.0', [], false],
  ['4.2.5', ['1'], false],
])('RabbitMQ %s cancels a subscription that holds %j, which may be a timeout: %s', (version, bodies, isNamed) =>
  onFakeClock(async () => {
    const channel = channelOf({ connection: { serverProperties: { version } } })
    const warnings: string[] = []
    const adapter = rabbitMq({ createChannel: async () => channel }, 'q')
    const source = brokerSource('q', adapter, { onWarning: ({ message }) => warnings.push(message) })
    const working = consume(source, () => pass(500))
    await pass(100)
    const [, push] = channel.consume.mock.lastCall
    for (const body of bodies) push(messageOf(body))
    await pass(100)
    push(null)
    await Promise.all([source.stop(), working])
    expect(warnings.join().includes('consumer_timeout')).toBe(isNamed)
  }),
)

it.each([0, 2])(
  'after %i failures, each consumer timeout of RabbitMQ 4.3 counts, although its header stays',
  (failures) =>
    onFakeClock(async () => {
      let [push, rejects] = [(_message: unknown) => {}, 0]
      const attempts: number[] = []
      const deliver = () =>
        push({
          ...messageOf('1'),
          fields: { redelivered: attempts.length > 0, routingKey: 'q' },
          properties: { headers: { 'x-delivery-count': rejects } },
        })
      const channel = channelOf({
        reject: () => ++rejects && deliver(),
        connection: { serverProperties: { version: '4.3.0' } },
      })
      channel.consume.mockImplementation(async (_, onMessage) => {
        push = onMessage
        deliver()
        return { consumerTag: 'tag' }
      })
      const adapter = rabbitMq({ createChannel: async () => channel }, 'q')
      const source = brokerSource('q', adapter, { maxDeliveries: 5, onWarning() {} })
      void pass(60_000).then(() => source.stop())
      const work = ({ attempt, requeue }) =>
        attempts.push(attempt) <= failures ? requeue() : pass(1_000).then(() => push(null))
      const { deadLettered } = await consume(source, work, {
        deadLetter: { to: memoryQueue().queue, all: true },
        onFailure() {},
      })
      expect([attempts, deadLettered]).toEqual([[1, 2, 3, 4, 5], 1])
    }),
)

it.each([
  [{}, {}, 3],
  [{ maxDeliveries: 2 }, {}, 0],
  [{}, { deliveryLimit: 1, deadLetters: 'reject' as const }, 0],
  [{}, { prefetch: 3 }, 0],
])('with %o and %o, a pause of a minute gives back %i pushed messages', (options, ofAdapter, count) =>
  onFakeClock(async () => {
    const channel = channelOf()
    const adapter = rabbitMq({ createChannel: async () => channel }, 'q', ofAdapter)
    const source = brokerSource('q', adapter, { ...options, onWarning() {} })
    const lanes = new BehaviorSubject(3)
    const working = run(pipe(source, mergeMap(vi.fn(), lanes)))
    await pass(100)
    lanes.next(0)
    await pass(2_000)
    for (const body of '123') channel.consume.mock.lastCall[1](messageOf(body))
    await pass(55_000)
    expect(channel.nack).not.toHaveBeenCalled()
    await pass(10_000)
    expect(channel.nack).toHaveBeenCalledTimes(count)
    await Promise.all([source.stop(), working])
  }),
)

it('a loop that only rests for a minute keeps its pushed messages', () =>
  onFakeClock(async () => {
    const channel = channelOf()
    const source = brokerSource('q', rabbitMq({ createChannel: async () => channel }, 'q'), { onWarning() {} })
    const loop = source[Symbol.asyncIterator]()
    const first = loop.next()
    await pass(100)
    for (const body of '1234') channel.consume.mock.lastCall[1](messageOf(body))
    await (await first).value.ack()
    await pass(80_000)
    expect(channel.nack).not.toHaveBeenCalled()
    await loop.return()
  }))

describe('a source on a server that is silent', () => {
  const LEASE_MS = 10_000
  const never = () => new Promise<never>(() => {})
  const inFakeTime = (title: string, body: () => Promise<void>) => it(title, () => onFakeClock(body))

  /** Subscribes, and pushes the bodies. `null` is a cancel by the server. */
  const pushes =
    (...bodies: (string | null)[]) =>
    async (_queue: string, push: (message: unknown) => void) => {
      for (const body of bodies) push(body && messageOf(body))
      return { consumerTag: 'tag' }
    }

  const pushesLater = (ms: number, body: string | null, subscribe: ReturnType<typeof pushes>) => (queue, push) => {
    void pass(ms).then(() => pushes(body)(queue, push))
    return subscribe(queue, push)
  }

  /** Runs one lane for `ms`, and fulfils with the payloads that it has got. */
  async function work(createChannel, ms: number, handle = (_: Delivery<number>): unknown => {}) {
    const source = brokerSource<number>('q', rabbitMq({ createChannel }, 'q'), { leaseMs: LEASE_MS, onWarning() {} })
    const payloads: number[] = []
    const working = consume(source, (delivery) => payloads.push(delivery.payload) && handle(delivery))
    await pass(ms)
    await Promise.all([source.stop(), working])
    return payloads
  }

  it.each([
    ['createChannel', never],
    ['prefetch', async () => channelOf({ prefetch: never })],
    ['consume', async () => channelOf({ consume: never })],
  ])('opens another channel if %s gets no answer', (_, hangs) =>
    onFakeClock(async () => {
      const createChannel = vi.fn(async () => channelOf({ consume: pushes('1') })).mockImplementationOnce(hangs)
      expect(await work(createChannel, 2 * LEASE_MS)).toEqual([1])
    }),
  )

  inFakeTime(
    'closes the silent channel only after the next has subscribed, or an auto-delete queue would go',
    async () => {
      const silent = channelOf({ consume: never })
      const closesOfSilent: number[] = []
      async function consume(): Promise<object> {
        await pass(1_000)
        closesOfSilent.push(silent.close.mock.calls.length)
        void pass(1).then(() => closesOfSilent.push(silent.close.mock.calls.length))
        return { consumerTag: 'tag' }
      }
      await work(vi.fn(async () => channelOf({ consume })).mockResolvedValueOnce(silent), 2 * LEASE_MS)
      expect(closesOfSilent).toEqual([0, 1])
    },
  )

  inFakeTime('keeps the first channel if that was only slow, so that its messages lose no delivery', async () => {
    const linkIsBack = pass(1.5 * LEASE_MS)
    const slow = channelOf({ consume: (queue, push) => linkIsBack.then(() => pushes('1')(queue, push)) })
    const second = channelOf()
    const createChannel = vi.fn(() => linkIsBack.then(() => pass(1)).then(() => second)).mockResolvedValueOnce(slow)
    expect(await work(createChannel, 2 * LEASE_MS)).toEqual([1])
    expect([slow.ack, second.consume, second.close].map(({ mock }) => mock.calls.length)).toEqual([1, 0, 1])
  })

  inFakeTime('asks for few channels in a long outage, and subscribes on only one of them', async () => {
    const outage = pass(100 * LEASE_MS)
    const channel = channelOf({ consume: vi.fn(pushes('1')) })
    const createChannel = vi.fn(() => outage.then(() => channel))
    expect(await work(createChannel, 101 * LEASE_MS)).toEqual([1])
    expect([createChannel, channel.close, channel.consume].map(({ mock }) => mock.calls.length)).toEqual([7, 7, 1])
  })

  inFakeTime('subscribes again if the server cancels in the packet that confirms the subscription', async () => {
    const channel = channelOf({ consume: vi.fn(pushes('1')).mockImplementationOnce(pushes(null)) })
    expect(await work(async () => channel, 1_000)).toEqual([1])
  })

  inFakeTime(
    'ends the claims of a subscription that the server cancels, as after a consumer timeout of 4.3',
    async () => {
      const first = channelOf({ consume: vi.fn(pushes()).mockImplementationOnce(pushesLater(100, null, pushes('1'))) })
      const createChannel = vi.fn(async () => channelOf({ consume: pushes('2') })).mockResolvedValueOnce(first)
      expect(await work(createChannel, 2_000, () => pass(500))).toEqual([1, 2])
      expect(first.ack).not.toHaveBeenCalled()
    },
  )

  inFakeTime('opens another channel if it gets no answer while an earlier source drains', async () => {
    const first = channelOf({ consume: vi.fn(never).mockImplementationOnce(pushes('1')) })
    const createChannel = vi.fn(async () => channelOf({ consume: pushes('2') })).mockResolvedValueOnce(first)
    const adapter = rabbitMq({ createChannel }, 'q')
    const [earlier, later] = [0, 1].map(() => brokerSource('q', adapter, { leaseMs: LEASE_MS, onWarning() {} }))
    const draining = consume(earlier, () => pass(200))
    await pass(100)
    const stopping = earlier.stop({ drainMs: 1_000 })
    const handle = vi.fn(({ payload }) => payload)
    const working = consume(later, handle)
    await pass(2 * LEASE_MS)
    await Promise.all([later.stop(), working, stopping, draining])
    expect(handle).toHaveReturnedWith(2)
  })

  inFakeTime('takes a pushed message while a fetch gets no answer', async () => {
    const consume = pushesLater(600, '2', pushes('1'))
    const channel = channelOf({ consume, get: vi.fn(never) })
    const fillsPrefetch = ({ requeue }: Delivery<number>) => requeue({ delayMs: 500 })
    expect(await work(async () => channel, 1_000, fillsPrefetch)).toEqual([1, 2])
    expect(channel.get).toHaveBeenCalledOnce()
  })
})
