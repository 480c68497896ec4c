/** A message that kills its process must not take its neighbours along. */
import { batch, consume, type Delivery, drain, mergeMap, pipe, RetryAfter, retryLater } from 'millrace'
import { marbles, type TestQueue } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { DriverClient } from '../../support/driver-client.ts'
import { onFakeClock, stopwatch } from '../../support/fake-clock.ts'
import { crash, frames } from '../../support/marbles/handlers.ts'
import { wait } from '../../support/pipelines.ts'
import { memoryQueue } from '../../support/queues.ts'

/** A handler that takes 5 frames, and notes how many claims the store holds in the middle of its work. */
function watching(queue: TestQueue<string>) {
  const held: string[] = []
  const work = async ({ id }: Delivery<string>) => {
    await frames(2)
    held.push(`${id}${queue.inspect().stats.claimed}`)
    await frames(3)
  }
  return { held, work }
}

describe('a message that has lost its lease twice', () => {
  it('runs alone, and the lanes fill again after it', () =>
    marbles(async ({ testQueue }) => {
      const codes: string[] = []
      const queue = testQueue('(abcde)', undefined, { onWarning: ({ code }) => codes.push(code) })
      await crash(queue, 2)
      const { held, work } = watching(queue)
      await consume(queue.source({ until: 'empty' }), work, { concurrency: 4 })
      expect(held).toEqual(['a1', 'b1', 'c3', 'd3', 'e3'])
      expect(codes).toEqual(['MILLRACE_RUNS_ALONE'])
    }))

  it('lets the consumer claim for all its lanes at once again, after the first message that is no suspect', () =>
    marbles(async ({ testQueue, scheduler }) => {
      const queue = testQueue('(abcde)', undefined, { latencies: { claim: 's-r' } })
      await crash(queue, 1)
      const beganAt: number[] = []
      const work = () => {
        beganAt.push(scheduler.now())
        return frames(100)
      }
      await consume(queue.source({ until: 'empty' }), work, { concurrency: 4 })
      const [, b = 0, ...others] = beganAt
      expect(others.map((at) => at - b)).toEqual([2, 2, 2])
    }))

  it('waits for the handlers that are at work, however long they take', () =>
    marbles(async ({ testQueue, scheduler }) => {
      const queue = testQueue(
        '(ab)',
        { a: { payload: 'a', priority: 1 }, b: { payload: 'b', priority: 2 } },
        { leaseMs: 100 },
      )
      await crash(queue, 1)
      await queue.enqueue('long', { id: 'long' })
      const began: string[] = []
      const startedAt = scheduler.now()
      const work = async ({ id }: Delivery<string>) => {
        began.push(`${id} ${scheduler.now() - startedAt}`)
        await frames(id === 'long' ? 1_000 : 5)
      }
      await consume(queue.source({ until: 'empty' }), work, { concurrency: 4 })
      expect(began).toEqual(['long 0', 'a 1000', 'b 1005'])
    }))

  it('is a batch of its own after a third crash, which does not wait for more members', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('(abc)')
      await crash(queue, 1, 3)
      const source = queue.source()
      const batches: string[] = []
      const work = (deliveries: Delivery<string>[]) => batches.push(deliveries.map(({ id }) => id).join(''))
      pipe(source, batch({ size: 2, withinMs: 60_000 }), mergeMap(work, 1)).subscribe()
      await frames(10)
      expect(batches).toEqual(['a', 'bc'])
      await source.stop()
    }))

  it('does not stop a loop that gathers deliveries before it settles them', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('(abc)', undefined, { leaseMs: 100 })
      await crash(queue, 2)
      const gathered: Delivery<string>[] = []
      for await (const delivery of queue.source({ until: 'empty' })) {
        if (gathered.push(delivery) === 3) await Promise.all(gathered.map((each) => each.ack()))
      }
      expect(await queue.stats()).toMatchObject({ ackedTotal: 3 })
    }))

  it('goes back uncounted when the consumer stops before its turn', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('a', { a: { payload: 'a', priority: 1 } })
      await crash(queue, 1)
      await queue.enqueue('long', { id: 'long' })
      const source = queue.source()
      const working = consume(source, () => frames(100), { concurrency: 2 })
      await frames(10)
      await source.stop()
      expect(await working).toMatchObject({ acked: 1, released: 1 })
      expect(await queue.explain('a')).toMatchObject({ state: 'ready', attempt: 3 })
    }))
})

it('messages run side by side after one lost lease, and after any number of failures', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('(ab)')
    await crash(queue, 2, 1)
    const { held, work } = watching(queue)
    const failTwice = async (delivery: Delivery<string>) => {
      await work(delivery)
      if (delivery.attempt < 4) throw new Error('no')
    }
    await drain(
      pipe(
        queue.source(),
        retryLater(() => 0),
        mergeMap(failTwice, 2),
      ),
    )
    expect(held).toEqual(['a2', 'b2', 'a2', 'b2', 'a2', 'b2'])
  }))

it.each<[string, (delivery: Delivery<string>) => unknown]>([
  ['a failure', () => Promise.reject(new Error('no'))],
  ['a RetryAfter', () => Promise.reject(new RetryAfter(10))],
  ['its own requeue', (delivery) => delivery.requeue({ countAttempt: false })],
])('a message runs alone only once, if that call ends with %s', (_, end) =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('a')
    await crash(queue, 1)
    await queue.enqueue('long', { id: 'long' })
    const { held, work: watch } = watching(queue)
    const work = (delivery: Delivery<string>) => {
      if (delivery.id === 'long') return frames(10_000)
      return delivery.deliveryCount === 3 ? end(delivery) : watch(delivery)
    }
    expect(await drain(pipe(queue.source(), mergeMap(work, 2)))).toMatchObject({ acked: 2 })
    expect(held).toEqual(['a2'])
  }),
)

it('a message stays a suspect if a stop cuts its call short', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('a')
    await crash(queue, 1)
    const source = queue.source()
    const working = consume(source, ({ signal }) => hang(signal))
    await frames(5)
    await source.stop()
    await working
    expect(await queue.explain('a')).toMatchObject({ lastError: 'the lease ended on attempt 2 of 5' })
  }))

it('after two kills, hanging tenants hold up the others only for one call each', () =>
  onFakeClock(async () => {
    const { queue, backend } = memoryQueue({ perKey: {} })
    await queue.enqueueAll([...'abcdef'].map((key) => ({ payload: 'hangs', key })))
    const killed = new DriverClient(backend, queue.name)
    for (const _ of range(2)) {
      await killed.claim(6, { leaseMs: 10 })
      await wait(20)
    }
    const stop = new AbortController()
    const call = ({ payload, signal }: Delivery<string>) => (payload === 'hangs' ? hang(signal) : undefined)
    const working = queue.runWorker(call, { concurrency: 32, timeoutMs: 10_000, signal: stop.signal })
    await wait(61_000)
    const waits: number[] = []
    for (const n of range(40)) {
      const elapsed = stopwatch()
      await queue.enqueue('healthy', { id: `m${n}`, key: 'healthy' })
      await queue.outcome(`m${n}`)
      waits.push(elapsed())
      await wait(7_000)
    }
    stop.abort()
    await working
    expect(await queue.stats()).toMatchObject({ ackedTotal: 40, dead: 0 })
    // Until its first success, the worker paces its claims as in an outage for all.
    expect(Math.max(...waits.slice(1))).toBeLessThan(2_000)
  }))

function hang(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
}
