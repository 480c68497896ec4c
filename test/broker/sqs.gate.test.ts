import { BackendError, consume, type Delivery, mergeMap, pipe, RetryAfter, retryLater, run } from 'millrace'
import { sqs } from 'millrace/broker'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { fakeSqs } from './fake-sqs.ts'

const HOUR_MS = 3_600_000
const never = () => new Promise(() => {})
const inFakeTime = (title: string, body: () => Promise<void>) => it(title, () => onFakeClock(body))

describe('the receives that SQS bills', () => {
  inFakeTime('are one for each long wait of an idle source, and no outage', async () => {
    const queue = fakeSqs(0)
    const onWarning = vi.fn()
    const source = queue.source({ onWarning }, { waitMs: 20_000 })
    const working = consume(source, () => {}, { concurrency: 10 })
    await pass(59_000)
    expect(queue.receives()).toBe(3)
    await Promise.all([source.stop(), working])
    expect(onWarning).not.toHaveBeenCalled()
  })

  // sqs-consumer sends one receive for ten messages.
  it.each([
    ['empty handlers', 0, () => 0, 0.15],
    ['even handlers', 0, () => 100, 0.15],
    ['uneven handlers', 0, (payload: number) => (payload % 10 === 0 ? 500 : 7 * (payload % 9)), 0.15],
    ['one FIFO group', 1, () => 30, 1.05],
    ['three FIFO groups', 3, (payload: number) => 7 * (payload % 9), 2],
    ['a hundred FIFO groups', 100, (payload: number) => 7 * (payload % 9), 1.15],
  ])('are few in a backlog with %s', (_, groups, msOf, perMessage) =>
    onFakeClock(async () => {
      const queue = fakeSqs(200, groups)
      const attempts = new Set<number>()
      const handle = ({ payload, attempt }: Delivery<number>) => attempts.add(attempt) && pass(msOf(payload))
      expect(await consume(queue.source({ until: 'empty' }), handle, { concurrency: 10 })).toMatchObject({ acked: 200 })
      expect(queue.receives()).toBeLessThanOrEqual(200 * perMessage)
      expect([...attempts]).toEqual([1])
    }),
  )

  it.each([
    ['one lane', 1, 10],
    ['slow handlers', 10, 20_000],
  ])('take no message ahead for %s', (_, concurrency, ms) =>
    onFakeClock(async () => {
      const queue = fakeSqs(30)
      async function handle({ payload }: Delivery<number>): Promise<void> {
        await pass(ms + (ms / 10) * (payload % 10))
        expect(queue.hidden().length).toBeLessThanOrEqual(concurrency)
      }
      const summary = await consume(queue.source({ until: 'empty' }), handle, { concurrency })
      expect(summary).toMatchObject({ acked: 30, requeued: 0 })
    }),
  )
})

describe('a message that SQS has granted', () => {
  /** The first messages are quick, so the source takes more than the slow ones leave lanes for. */
  const slowsDown = ({ payload, signal }: Delivery<number>) =>
    payload < 25 ? pass(payload) : Promise.race([pass(100_000), new Promise((_, fail) => (signal.onabort = fail))])

  inFakeTime('stays claimed while it waits for a lane, and runs as the first attempt', async () => {
    const queue = fakeSqs(45)
    const working = consume(queue.source({ until: 'empty' }), slowsDown, { concurrency: 10 })
    await pass(90_000)
    expect(queue.hidden().length).toBeGreaterThan(10)
    await pass(15_000)
    expect(Math.max(...[...queue.messages.values()].map(({ deliveries }) => deliveries))).toBe(1)
    expect(await working).toMatchObject({ acked: 45 })
  })

  inFakeTime('is released at a stop, if it has no lane yet', async () => {
    const queue = fakeSqs(45)
    const source = queue.source()
    const working = consume(source, slowsDown, { concurrency: 10 })
    await pass(5_000)
    expect(queue.hidden().length).toBeGreaterThan(10)
    await Promise.all([source.stop(), working])
    expect(queue.hidden()).toEqual([])
  })

  inFakeTime('is released if a long wait brings it during the stop', async () => {
    const queue = fakeSqs(0)
    const source = queue.source({}, { waitMs: 20_000 })
    const working = consume(source, never)
    await pass(1_500)
    const stopping = source.stop().then(() => [...queue.messages.values()].map((message) => ({ ...message })))
    await pass(17_000)
    queue.send()
    expect(await stopping).toMatchObject([{ deliveries: 1 }])
    expect(queue.hidden()).toEqual([])
    await working
  })

  inFakeTime('ends a long wait, so the source does not take the queue for empty before', async () => {
    const queue = fakeSqs(0)
    const working = consume(queue.source({ until: 'empty' }, { waitMs: 20_000 }), () => {})
    await pass(15_000)
    queue.send()
    expect(await working).toMatchObject({ acked: 1 })
  })

  it.each([1, 2, 3, 4, 5])('is handled although request %i hangs', (hung) =>
    onFakeClock(async () => {
      const queue = fakeSqs(100)
      queue.client.receiveMessage.mockImplementation((input) =>
        queue.receives() === hung ? never() : queue.receive(input),
      )
      const source = queue.source({ leaseMs: 600_000, onWarning() {} })
      const working = consume(source, () => pass(10), { concurrency: 50 })
      await pass(10_000)
      expect(queue.messages.size).toBe(0)
      await Promise.all([source.stop(), working])
    }),
  )

  inFakeTime('is handled if its answer comes after the source has given up on the request', async () => {
    const queue = fakeSqs(1)
    queue.client.receiveMessage.mockImplementationOnce((input) =>
      queue.receive(input).then((answer) => pass(12_000).then(() => answer)),
    )
    const handle = vi.fn(({ attempt }) => attempt)
    const source = queue.source({ onWarning() {} })
    const working = consume(source, handle)
    await pass(14_000)
    expect(handle).toHaveReturnedWith(1)
    await Promise.all([source.stop(), working])
  })

  inFakeTime('is acked although the first delete hangs', async () => {
    const queue = fakeSqs(1)
    queue.client.deleteMessageBatch.mockImplementationOnce(never)
    const handle = vi.fn()
    expect(await consume(queue.source({ until: 'empty', onWarning() {} }), handle)).toMatchObject({ acked: 1 })
    expect(handle).toHaveBeenCalledOnce()
  })
})

describe('the delay of a retry on SQS', () => {
  it.each([
    [0, 200, 1_000],
    [0, 24 * HOUR_MS, 11 * HOUR_MS],
    [3 * HOUR_MS, 24 * HOUR_MS, 9 * HOUR_MS - 60_000],
  ])('after a handler of %i ms, %i ms become %i ms, and onFailure says so', (handlerMs, wantedMs, delayMs) =>
    onFakeClock(async () => {
      const queue = fakeSqs(1)
      const onFailure = vi.fn(() => void source.stop())
      const source = queue.source({ leaseMs: 4 * HOUR_MS, maxLeaseMs: 4 * HOUR_MS })
      const fails = () => pass(handlerMs).then(() => Promise.reject(new Error('no')))
      await run(
        pipe(
          source,
          retryLater(() => wantedMs),
          mergeMap(fails, 1),
        ),
        { onFailure },
      )
      expect(onFailure.mock.calls).toMatchObject([[{ next: 'retry', delayMs }]])
      expect(queue.client.changeMessageVisibilityBatch.mock.lastCall[0].Entries).toMatchObject([
        { VisibilityTimeout: delayMs / 1_000 },
      ])
    }),
  )
})

it('a RetryAfter of a day keeps its message hidden for nearly as long as SQS can', () =>
  onFakeClock(async () => {
    const queue = fakeSqs(2)
    const endsAt = Date.now() + 12 * HOUR_MS
    const hide = queue.client.changeMessageVisibilityBatch.getMockImplementation()
    queue.client.changeMessageVisibilityBatch.mockImplementation(async (input) => {
      const isTooLong = input.Entries.some(({ VisibilityTimeout }) => Date.now() + 1_000 * VisibilityTimeout > endsAt)
      return isTooLong ? Promise.reject(new Error('InvalidParameterValue')) : hide(input)
    })
    const source = queue.source({ leaseMs: HOUR_MS / 4, maxLeaseMs: 24 * HOUR_MS })
    // The second message keeps the lane, so that the source does not poll all day.
    const handle = ({ payload }: Delivery<number>) =>
      payload === 0 ? Promise.reject(new RetryAfter(24 * HOUR_MS)) : pass(24 * HOUR_MS)
    const working = consume(source, handle)
    await pass(11 * HOUR_MS)
    expect(queue.hidden()).toMatchObject([{ deliveries: 1 }, { deliveries: 1 }])
    await Promise.all([source.stop(), working])
  }))

describe('the clients and errors of SQS', () => {
  const errorOf = (name: string, httpStatusCode: number, message = '') =>
    Object.assign(new Error(message), { name, $fault: 'client', $metadata: { httpStatusCode } })

  it('refuses a client of version 2 of the AWS SDK', () => {
    expect(() => sqs({ ...fakeSqs(0).client, makeRequest() {} }, 'queue')).toThrow(/sqs.client must .* version 2/)
  })

  it.each([999, 20_001, '20'])('refuses a wait of %j', (waitMs) => {
    expect(() => sqs(fakeSqs(0).client, 'queue', { waitMs })).toThrow('sqs.waitMs')
  })

  inFakeTime('asks for the attributes in the way of an older SDK too', async () => {
    const queue = fakeSqs(0)
    await consume(queue.source({ until: 'empty' }), never)
    expect(queue.client.receiveMessage.mock.lastCall[0]).toMatchObject({ AttributeNames: ['All'] })
  })

  it.each([
    errorOf('ExpiredToken', 403),
    errorOf('ExpiredTokenException', 400),
    errorOf('SignatureDoesNotMatch', 403, 'Signature expired: 20260101T000000Z is now earlier than 20260101T000500Z'),
    errorOf('RequestThrottled', 400),
    errorOf('Unknown', 503),
  ])('outlasts $name', (error) =>
    onFakeClock(async () => {
      const queue = fakeSqs(1)
      queue.client.receiveMessage.mockRejectedValueOnce(error)
      queue.client.deleteMessageBatch.mockRejectedValueOnce(error)
      expect(await consume(queue.source({ until: 'empty' }), () => {})).toMatchObject({ acked: 1 })
    }),
  )

  it.each([
    ['is refused', () => Promise.reject(errorOf('AccessDenied', 403))],
    ['hangs', never],
  ])('works if the read of the redrive policy %s', (_, read) =>
    onFakeClock(async () => {
      const queue = fakeSqs(3)
      const { getQueueAttributes } = Object.assign(queue.client, { getQueueAttributes: vi.fn(read) })
      expect(await consume(queue.source({ until: 'empty' }), () => {})).toMatchObject({ acked: 3 })
      expect(getQueueAttributes).toHaveBeenCalledOnce()
    }),
  )

  inFakeTime('ends if the client has no region', async () => {
    const queue = fakeSqs(1)
    queue.client.receiveMessage.mockRejectedValueOnce(new Error('Region is missing'))
    await expect(consume(queue.source({ until: 'empty' }), () => {})).rejects.toThrow(BackendError)
  })

  it.each(['receiveMessage', 'deleteMessageBatch'])('ends when SQS refuses %s', (call) =>
    onFakeClock(async () => {
      const queue = fakeSqs(1)
      queue.client[call].mockRejectedValue(errorOf('InvalidClientTokenId', 403))
      await expect(consume(queue.source(), () => {})).rejects.toThrow(BackendError)
    }),
  )
})

it.each([1_000, 20_000])(
  'does not trust a poll of %i ms that began while its own message held the FIFO group',
  (waitMs) =>
    onFakeClock(async () => {
      const queue = fakeSqs(5, 1)
      // As moto does, the poll misses a group that becomes free.
      queue.client.receiveMessage.mockImplementation(async (input) => {
        const answer = await queue.receive({ ...input, WaitTimeSeconds: 0 })
        if (answer.Messages.length === 0) await pass(1_000 * input.WaitTimeSeconds)
        return answer
      })
      const source = queue.source({ until: 'empty' }, { waitMs })
      expect(await consume(source, () => pass(100), { concurrency: 4 })).toMatchObject({ acked: 5 })
    }),
)
