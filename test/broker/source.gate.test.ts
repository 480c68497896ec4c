import {
  BackendError,
  batch,
  circuitBreaker,
  collect,
  consume,
  type Delivery,
  deadLetter,
  drain,
  filter,
  InvalidOptionError,
  mapPayload,
  merge,
  mergeMap,
  pipe,
  Queue,
  retryLater,
  toQueue,
} from 'millrace'
import { type Broker, type BrokerMessage, brokerSource, jetStream, rabbitMq, sqs } from 'millrace/broker'
import { memoryBackend } from 'millrace/memory'
import { brokerConformance, cancelSweep, marbles } from 'millrace/testing'
import { delay, of } from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { openQueueOf } from '../../src/engine/store/open-queue.ts'
import { queueBroker } from '../../src/testing/broker/queue-broker.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'

const takes =
  (frames: number) =>
  ({ payload }: Delivery<string>) =>
    of(payload).pipe(delay(frames))
const message = (id: string, more = {}): BrokerMessage => ({ id, receipt: id, bytes: Buffer.from(`"${id}"`), ...more })
const newQueue = () => new Queue('queue', { backend: memoryBackend() })
const fails = () => Promise.reject(new Error('no'))
const untilEmpty = { until: 'empty' } as const
const inFakeTime = (title: string, body: () => Promise<void>) => it(title, () => onFakeClock(body))

/** Delivers each message once. */
function brokerOf(...messages: BrokerMessage[]) {
  return {
    receive: vi.fn(async (max: number) => messages.splice(0, max)),
    ack: vi.fn(),
    release: vi.fn(),
    extend: vi.fn(),
  }
}

describe('a broker source in virtual time', () => {
  it('claims a message only for a free lane', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('-ab|', undefined, { broker: {} })
      expectObservable(pipe(queue.source(), mergeMap(takes(3), 1))).toBe('----a--(b|)')
      expectSubscriptions(queue.claimsOf('b')).toBe('----^--!')
    }))

  it('leaves the only lane to a merged queue while it waits, and then keeps its message for that lane', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const broker = testQueue('--x|', undefined, { broker: {} })
      const queue = testQueue(' -a-b|')
      expectObservable(pipe(merge([[broker.source()], [queue.source()]]), mergeMap(takes(3), 1))).toBe('----a--x--(b|)')
      expectSubscriptions(broker.claimsOf('x')).toBe('--^----!')
    }))

  it.each([
    ['alone', (source) => pipe(source, mergeMap(takes(2), 2))],
    ['merged', (source, { testQueue }) => pipe(merge([[source], [testQueue('x|').source()]]), mergeMap(takes(4), 1))],
  ])('can stop at every instant, %s', async (_, scenario) => {
    const { runs } = await cancelSweep({
      arrivals: 'ab-c',
      options: { broker: {}, latencies: { claim: 's-r' } },
      scenario,
      frames: 8,
    })
    expect(runs).toBeGreaterThan(50)
  })

  it('closes a circuit after a trial that came during a wait', () =>
    marbles(({ testQueue, expectObservable }) => {
      const source = testQueue('a|', undefined, { broker: {} }).source()
      const circuit = circuitBreaker({ failures: 1, windowMs: 10, halfOpenAfterMs: 2 })
      const work = mergeMap(({ attempt, payload }: Delivery<string>) => (attempt === 1 ? fails() : payload), 1)
      expectObservable(
        pipe(
          source,
          circuit,
          retryLater(() => 5),
          work,
        ),
      ).toBe('-----(a|)')
    }))
})

describe('a broker source', () => {
  inFakeTime('feeds operators and middleware', async () => {
    const broker = brokerOf(message('a'), message('b'), message('c'))
    const work = vi.fn((_, next) => next())
    const flow = pipe(
      brokerSource<string>('letters', broker, { ...untilEmpty, middleware: [{ work }] }),
      filter(({ id }) => id !== 'b', { otherwise: 'ack' }),
      mapPayload((letter) => letter.toUpperCase()),
      batch({ size: 5, withinMs: 50 }),
      mergeMap((deliveries) => deliveries.map(({ payload }) => payload).join(''), 1),
    )
    expect(await collect(flow)).toEqual(['AC'])
    expect(work).toHaveBeenCalled()
    expect(broker.ack).toHaveBeenCalledTimes(3)
  })

  inFakeTime('stores one copy of a message that it forwards twice', async () => {
    const queue = newQueue()
    await toQueue(brokerSource('old', brokerOf(message('a'), message('a'), message('@request/1')), untilEmpty), queue)
    expect([await queue.tryTake(), await queue.tryTake(), await queue.tryTake()]).toEqual([
      'a',
      '@request/1',
      undefined,
    ])
  })

  inFakeTime('moves a message that has had many deliveries unless its maxDeliveries is higher', async () => {
    const to = newQueue()
    for (const [ready, limit] of [{ maxDeliveries: 1_000 }, { maxDeliveries: 9 }, {}].entries()) {
      await drain(
        pipe(
          brokerSource('old', brokerOf(message(`m${ready}`, { deliveryCount: 500 })), limit),
          deadLetter({ to }),
          mergeMap(fails, 1),
        ),
      )
      expect(await to.stats()).toMatchObject({ ready })
    }
  })

  for (const [cause, more] of [
    ['cannot be decoded', { bytes: Buffer.from('{') }],
    ['Error: no', { deliveryCount: 3 }],
  ] as const) {
    inFakeTime(`warns once and keeps the message, if the adapter has no dead letters: ${cause}`, async () => {
      const broker = brokerOf(message('a', more))
      const onWarning = vi.fn()
      await consume(brokerSource('old', broker, { ...untilEmpty, maxDeliveries: 3, onWarning }), fails)
      expect(broker.release.mock.calls).toEqual([['a', 30_000]])
      expect(onWarning.mock.calls).toMatchObject([
        [{ code: 'MILLRACE_NO_DEAD_LETTERS', message: expect.stringContaining(cause) }],
      ])
    })
  }

  inFakeTime('tells onFailure that a message comes back, if the adapter has no dead letters', async () => {
    const onFailure = vi.fn()
    const options = { ...untilEmpty, maxDeliveries: 1, onWarning: () => {} }
    await consume(brokerSource('old', brokerOf(message('a')), options), fails, { onFailure })
    expect(onFailure.mock.calls).toMatchObject([[{ next: 'retry', delayMs: 30_000 }]])
  })

  inFakeTime('repeats only the calls that have failed', async () => {
    const broker = brokerOf(message('a'), message('b'))
    broker.receive.mockImplementationOnce(fails)
    broker.ack.mockImplementationOnce(fails)
    expect(await consume(brokerSource('old', broker, untilEmpty), () => {}, { concurrency: 2 })).toMatchObject({
      acked: 2,
    })
    expect(broker.ack.mock.calls.flat()).toEqual(['a', 'b', 'a'])
  })

  it.each([8_000, 20_000])('releases the message of a receive that answers %i ms after a stop', (ms) =>
    onFakeClock(async () => {
      const broker = { ...brokerOf(), close: vi.fn() }
      broker.receive.mockImplementation(() => pass(ms).then(() => [message('a')]))
      const source = brokerSource('old', broker)
      await Promise.all([consume(source, fails), pass(1).then(() => source.stop()), pass(2 * ms)])
      expect(broker.release.mock.calls).toEqual([['a', 0]])
      expect(broker.close).toHaveBeenCalledOnce()
    }),
  )

  inFakeTime('receives again when a call has hung for a lease', async () => {
    const broker = brokerOf()
    broker.receive.mockReturnValueOnce(new Promise(() => {}))
    expect(await consume(brokerSource('old', broker, untilEmpty), fails)).toMatchObject({ abandoned: 0 })
  })

  inFakeTime(
    'renews a fixed lease after a longer extension, and aborts the handler when the claim has ended',
    async () => {
      const broker = { ...brokerOf(message('a')), hasFixedLease: true }
      broker.extend.mockReturnValueOnce(true).mockReturnValue(false)
      let reason: unknown
      await consume(brokerSource('old', broker, untilEmpty), async ({ extend, signal }) => {
        await extend(600_000)
        await pass(11_000)
        reason = signal.reason
      })
      expect(reason).toMatchObject({ why: 'taken' })
      expect(broker.ack).not.toHaveBeenCalled()
    },
  )

  inFakeTime('ends when the broker refuses an ack', async () => {
    const broker = brokerOf(message('a'))
    broker.ack.mockRejectedValue(new BackendError('not allowed'))
    await expect(consume(brokerSource('old', broker), () => {})).rejects.toThrow('not allowed')
  })

  it.each([
    ['receive() must be an array', undefined, []],
    ['receive().length', [message('a'), message('b'), message('c')], ['a', 'b', 'c']],
    ['message must be an object', [message('a'), null], ['a']],
    ['message.receipt', [message('a', { receipt: undefined })], []],
    ...Object.entries({
      id: 1,
      bytes: 'text',
      deliveryCount: Number.NaN,
      enqueuedAt: 'now',
      key: 1,
      headers: { n: 1 },
    }).map(([field, value]) => [`message.${field}`, [message('a'), message('b', { [field]: value })], ['a', 'b']]),
  ])('releases a wrong answer, and says: %s', async (words, answer, released) => {
    const broker = { ...brokerOf(), receive: () => answer }
    const working = consume(brokerSource('old', broker), fails, { concurrency: 2 })
    await expect(working).rejects.toThrow(BackendError)
    await expect(working).rejects.toThrow(words)
    expect(broker.release.mock.calls.map(([receipt]) => receipt)).toEqual(released)
  })

  it.each([
    ['broker.extend', () => brokerSource('old', { ...brokerOf(), extend: undefined })],
    ['brokerSource.until', () => brokerSource('old', brokerOf(), { until: 'idle' })],
    ['brokerSource.leaseMs', () => brokerSource('old', brokerOf(), { leaseMs: 500 })],
    ['sqs.client', () => sqs({ send() {} }, 'url')],
    ['rabbitMq.queue', () => rabbitMq({ createChannel: fails }, '')],
    ['jetStream.client', () => jetStream({}, { stream: 'a', consumer: 'b' })],
  ])('refuses a wrong %s', (field, make) => {
    expect(make).toThrow(InvalidOptionError)
    expect(make).toThrow(field)
  })
})

describe('the errors of SQS that the emulator never gives', () => {
  const ackWith = (call) =>
    sqs({ receiveMessage: call, deleteMessageBatch: call, changeMessageVisibilityBatch: call }, 'url').ack

  it.each([
    ['InvalidClientTokenId', 403, true],
    ['RequestThrottled', 400, false],
    ['Unknown', 503, false],
  ])('%s with status %i is final: %s', async (name, httpStatusCode, isFinal) => {
    const ack = ackWith(() =>
      Promise.reject(Object.assign(new Error(), { name, $fault: 'client', $metadata: { httpStatusCode } })),
    )
    expect(await ack('a').catch((error) => error instanceof BackendError)).toBe(isFinal)
  })

  it('reach only the failed entries of a batch', async () => {
    const ack = ackWith(async () => ({
      Failed: [
        { Id: '1', Code: 'ReceiptHandleIsInvalid' },
        { Id: '2', Code: 'InternalError' },
      ],
    }))
    expect(await Promise.allSettled(['a', 'b', 'c'].map(ack))).toMatchObject([
      { value: true },
      { value: false },
      { reason: { name: 'InternalError' } },
    ])
  })
})

describe('brokerConformance', () => {
  const open =
    (faults: Partial<Broker> = {}) =>
    () => {
      const queue = newQueue()
      return {
        broker: { ...queueBroker(openQueueOf(queue)), ...faults },
        send: (body: string) => queue.enqueue(JSON.parse(body)),
      }
    }

  brokerConformance({ name: 'a test queue', describe, it: inFakeTime, open: open() })

  it.each(['ack', 'release', 'extend'])('fails an adapter whose %s does nothing', async (verb) => {
    const tests: (() => Promise<void>)[] = []
    brokerConformance({
      name: 'broken',
      describe: (_, body) => body(),
      it: (_, body) => tests.push(body),
      open: open({ [verb]() {} }),
    })
    const results = await onFakeClock(() => Promise.allSettled(tests.map((test) => test())))
    expect(results.filter(({ status }) => status === 'rejected')).toHaveLength(1)
  })
})
