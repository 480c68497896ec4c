import { batch, consume, type Delivery, mergeMap, pipe, RetryAfter, run } from 'millrace'
import { describe, expect, it, vi } from 'vitest'
import { seeded } from '../../conformance/wait.ts'
import { REAL_CLOCK, sleep } from '../../src/contract/runtime/clock.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { scaled } from '../support/scale.ts'
import { fakeSqs } from './fake-sqs.ts'
import { watchOrder } from './group-order.ts'

type Work = (delivery: Delivery<number>) => unknown

const LANES = { concurrency: 10, retry: () => 0, onFailure() {} }
const fails = () => Promise.reject(new Error('no'))
const inFakeTime = (title: string, body: () => Promise<void>) => it(title, () => onFakeClock(body))

function fifo(count: number, groups: number) {
  const queue = fakeSqs(count, groups)
  const source = (options = {}) =>
    queue.source({ until: 'empty', leaseMs: 3_000, onWarning() {}, ...options }, { fifoBatch: 10 })
  /** Works the queue off, and fulfils with the calls of the handler, each as `payload#attempt`. */
  async function callsOf(work: Work, options = {}): Promise<string> {
    const calls: string[] = []
    await consume(
      source(options),
      (delivery) => calls.push(`${delivery.payload}#${delivery.attempt}`) && work(delivery),
      LANES,
    )
    return calls.join(' ')
  }
  return { ...queue, source, callsOf }
}

describe('the option fifoBatch', () => {
  it.each([0, 11, 1.5, '10'])('must not be %j', (fifoBatch) => {
    expect(() => fakeSqs(0, 1).source({}, { fifoBatch })).toThrow('sqs.fifoBatch')
  })

  it.each([
    [1_000, 100, 150, 300],
    [100, 1, 15, 100],
    [200, 200, 30, 60],
  ])(
    'lets %i messages in %i groups run in order, with at most %i receives and %i deletes',
    (count, groups, receives, deletes) =>
      onFakeClock(async () => {
        const queue = fifo(count, groups)
        const { handle, outOfOrder } = watchOrder(groups, ({ payload }) => pass(3 * (payload % 7)))
        expect(await consume(queue.source(), handle, LANES)).toMatchObject({ acked: count })
        expect(outOfOrder).toEqual([])
        expect(queue.receives()).toBeLessThanOrEqual(receives)
        expect(queue.deletes()).toBeLessThanOrEqual(deletes)
      }),
  )

  inFakeTime('claims no further group for a lane that a follower will take', async () => {
    const queue = fifo(60, 3)
    const handle = () => void expect(queue.hidden().length).toBeLessThanOrEqual(10)
    expect(await consume(queue.source(), handle)).toMatchObject({ acked: 60, requeued: 0 })
  })

  it.each([
    ['one message of each group', 3, 3],
    ['any messages of a standard queue', 0, 6],
  ])('fills a batch with %s', (_, groups, size) =>
    onFakeClock(async () => {
      const sizes = new Set<number>()
      const noteSize = mergeMap(({ length }) => void sizes.add(length), 2)
      const flow = pipe(fifo(12, groups).source(), batch({ size: 6, withinMs: 200 }), noteSize)
      expect(await run(flow)).toMatchObject({ acked: 12 })
      expect([...sizes]).toEqual([size])
    }),
  )

  inFakeTime('lets other groups go on while a delete hangs', async () => {
    const queue = fifo(10, 2)
    queue.client.deleteMessageBatch.mockImplementationOnce(() => new Promise(() => {}))
    const calls = await queue.callsOf(({ payload }) => pass(payload), { leaseMs: 30_000 })
    expect(calls).toBe('0#1 1#1 3#1 5#1 7#1 9#1 2#1 4#1 6#1 8#1')
  })
})

describe('the followers of a message in its FIFO group', () => {
  inFakeTime('stay claimed while handlers outlast the lease', async () => {
    expect(await fifo(3, 1).callsOf(() => pass(3_900))).toBe('0#1 1#1 2#1')
  })

  inFakeTime('stay claimed if only all handlers together outlast the lease', async () => {
    expect(await fifo(6, 1).callsOf(() => pass(800))).toBe('0#1 1#1 2#1 3#1 4#1 5#1')
  })

  inFakeTime('stay claimed through a RetryAfter', async () => {
    const queue = fifo(3, 1)
    const work = vi.fn().mockRejectedValueOnce(new RetryAfter(5_000))
    const source = queue.source({ until: undefined })
    await Promise.all([consume(source, work, LANES), pass(7_000).then(() => source.stop())])
    expect(work.mock.calls.map(([{ payload, attempt }]) => `${payload}#${attempt}`).join(' ')).toBe('0#1 0#1 1#1 2#1')
  })

  inFakeTime('are all released before a message that has failed', async () => {
    const queue = fifo(4, 1)
    const work = vi.fn().mockImplementationOnce(() => {
      queue.faultOf.mockReturnValueOnce(undefined).mockReturnValueOnce('InternalError')
      return fails()
    })
    expect(await queue.callsOf(work)).toBe('0#1 0#2 1#2 2#2 3#2')
  })

  inFakeTime('wait for the repeat of a delete that has failed within its batch', async () => {
    const queue = fifo(4, 2)
    queue.faultOf.mockReturnValueOnce('InternalError')
    expect(await queue.callsOf(() => {})).toBe('0#1 1#1 3#1 2#1')
    expect(queue.messages.size).toBe(0)
  })

  it.each([
    ['the delete of the head', 0, 0, '0#1 0#2 1#2 2#2'],
    ['the extension of a follower', 1, 1_800, '0#1 1#2 2#2'],
  ])('do not run if %s finds its claim ended', (_, lost, ms, calls) =>
    onFakeClock(async () => {
      const queue = fifo(3, 1)
      queue.client.receiveMessage.mockImplementation((input) =>
        queue.receive({ ...input, MaxNumberOfMessages: queue.receives() > 1 ? 1 : 3 }),
      )
      const work = vi.fn().mockImplementationOnce(() => {
        queue.messages.get(lost).visibleAt = 0
        return pass(ms)
      })
      expect(await queue.callsOf(work)).toBe(calls)
    }),
  )

  inFakeTime('come back with a head that outlasts maxLeaseMs', async () => {
    const work = vi.fn().mockImplementationOnce(() => pass(8_000))
    expect(await fifo(3, 1).callsOf(work, { maxLeaseMs: 4_000 })).toBe('0#1 0#2 1#2 2#2')
  })

  inFakeTime('are released when a stop begins, while their head drains', async () => {
    const queue = fifo(3, 1)
    const source = queue.source()
    const working = consume(source, () => pass(2_500), LANES)
    await pass(100)
    void source.stop({ drainMs: 5_000 })
    await pass(2_000)
    expect(queue.hidden()).toMatchObject([{ id: 0 }])
    expect(await working).toMatchObject({ acked: 1 })
    expect([queue.messages.size, queue.hidden()]).toEqual([2, []])
  })
})

describe('a poison message under fifoBatch', () => {
  const failFirst: Work = ({ payload }) => payload === 0 && fails()
  function withRedrive() {
    const queue = fifo(3, 1)
    queue.redrive.maxReceiveCount = 2
    const getQueueAttributes = vi.fn(async () => ({ Attributes: { RedrivePolicy: JSON.stringify(queue.redrive) } }))
    return { ...queue, client: Object.assign(queue.client, { getQueueAttributes }) }
  }

  inFakeTime('goes to the dead letter queue without its followers', async () => {
    const queue = withRedrive()
    expect(await queue.callsOf(failFirst)).toBe('0#1 0#2 1#2 2#2')
    expect(queue.redrive.moved).toEqual([0])
  })

  inFakeTime('keeps its position if maxReceiveCount has been raised since the start', async () => {
    const queue = withRedrive()
    const calls = queue.callsOf(failFirst)
    await pass(1)
    queue.redrive.maxReceiveCount = 3
    expect(await calls).toBe('0#1 0#2 0#3 1#2 2#2')
  })

  inFakeTime('has no followers if the role may not read the redrive policy', async () => {
    const queue = withRedrive()
    queue.client.getQueueAttributes.mockRejectedValue(Object.assign(new Error('denied'), { $fault: 'client' }))
    expect(await queue.callsOf(failFirst)).toBe('0#1 0#2 1#1 2#1')
  })
})

describe('after a failure under fifoBatch', () => {
  function withRedrive(count: number, groups: number) {
    const queue = fifo(count, groups)
    queue.redrive.maxReceiveCount = 6
    const getQueueAttributes = async () => ({ Attributes: { RedrivePolicy: JSON.stringify(queue.redrive) } })
    Object.assign(queue.client, { getQueueAttributes })
    return queue
  }

  inFakeTime('an outage costs the followers one delivery', async () => {
    const queue = withRedrive(10, 1)
    let failures = 10
    expect(await queue.callsOf(() => failures-- > 0 && fails())).toContain('0#6 1#2 1#3 1#4 1#5 1#6 2#2')
    expect(queue.redrive.moved).toEqual([0])
  })

  inFakeTime('the outage of one group costs its followers two deliveries, while another group succeeds', async () => {
    const queue = withRedrive(200, 2)
    let failures = 5
    const attempts = new Map<number, number>()
    const work: Work = ({ payload, attempt }) => {
      attempts.set(payload, attempt)
      return payload % 2 === 0 && failures-- > 0 ? fails() : pass(30)
    }
    await consume(queue.source(), work, { ...LANES, retry: () => 1_000 })
    expect([attempts.get(0), attempts.get(2)]).toEqual([6, 3])
  })

  inFakeTime('rare failures do not end the batches', async () => {
    const queue = withRedrive(500, 50)
    await queue.callsOf(({ payload, attempt }) => (payload % 101 === 0 && attempt === 1 ? fails() : pass(5)))
    expect(queue.receives()).toBeLessThan(100)
  })
})

it.each(Array.from({ length: scaled(6) }, (_, seed) => seed + 1))(
  'two workers with fifoBatch keep the order through failures, and leave no claim at a stop, with seed %i',
  (seed) =>
    onFakeClock(async () => {
      const [random, groups] = [seeded(seed), [1, 3, 12][seed % 3]]
      const queue = fifo(40, groups)
      const { handle, done, outOfOrder } = watchOrder(groups, async ({ signal }) => {
        await sleep(REAL_CLOCK, random() < 0.05 ? 1_500 : 40 * random(), { signal })
        if (random() < 0.1) throw new Error('no')
      })
      while (queue.messages.size > 0) {
        const sources = [queue.source(), queue.source()]
        const workers = sources.map((source, index) =>
          consume(source, handle, { ...LANES, concurrency: 2 + 8 * index }),
        )
        queue.faultOf.mockImplementation(() => (seed % 2 === 0 && random() < 0.05 ? 'InternalError' : undefined))
        await pass(1_500 * random())
        queue.faultOf.mockReturnValue(undefined)
        const stops = sources.map((source) =>
          pass(100 * random()).then(() => source.stop({ drainMs: random() < 0.5 ? 0 : 30 })),
        )
        await Promise.all([...workers, ...stops])
        expect(queue.hidden()).toEqual([])
      }
      expect([done.size, outOfOrder]).toEqual([40, []])
    }),
)
