/** The promises of a cancel, row by row, for each way to cancel. */
import { getEventListeners } from 'node:events'
import { batch, CancelledError, type Delivery, mergeMap, pipe, Queue, type Settlement } from 'millrace'
import { marbles } from 'millrace/testing'
import { NEVER } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { Consumption, takeRest, WAYS, type Way } from '../support/marbles/cancelling.ts'
import { frames, takes } from '../support/marbles/handlers.ts'

const nothing = { released: 0, settledDuringGrace: 0, abandoned: 0 }

/** An async handler that takes so many frames and ignores its signal. */
const works = (count: number) => async (delivery: Delivery<string>) => {
  await frames(count)
  return delivery.id
}

const isOut = (entry: string) => entry.includes('out')

describe.each(WAYS)('a consumer that is cancelled by %s', (way: Way) => {
  it('while it waits, stops at once and does not call the backend', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('--------a')
      const consumption = new Consumption(helpers, queue, way)
      await frames(3)
      const calls = [...queue.backend.calls]
      expect(await consumption.cancel()).toEqual(nothing)
      expect(helpers.scheduler.frame).toBe(3)
      await frames(4)
      expect(queue.backend.calls).toEqual(calls)
    }))

  it('while it waits, leaves no timer and no listener when the call returns', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('')
      const consumption = new Consumption(helpers, queue, way, (source) => pipe(source, mergeMap(takes(1), 2)))
      await frames(3)
      expect(getEventListeners(consumption.signal, 'abort')).toHaveLength(1)
      const cancelled = consumption.cancel()
      expect(getEventListeners(consumption.signal, 'abort')).toHaveLength(0)
      await cancelled
      expect(helpers.scheduler.actions).toHaveLength(0)
    }))

  it('while it waits, leaves later messages unclaimed', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('---a')
      const consumption = new Consumption(helpers, queue, way)
      await consumption.cancelAt(1)
      await frames(4)
      expect(consumption.log.filter(isOut)).toEqual([])
      expect(await takeRest(queue)).toEqual(['a 1 1'])
    }))

  it.each([
    ['before the store runs it', '----s--r', 7],
    ['after the store has run it', 's------r', 7],
    ['in the frame of the answer', 's--r', 3],
  ])('while a claim is on its way, %s, releases what is granted', (_when, claim, answeredAt) =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('a', undefined, { latencies: { claim: [claim, 'r'] } })
      const consumption = new Consumption(helpers, queue, way)
      expect(await consumption.cancelAt(3)).toEqual({ ...nothing, released: 1 })
      expect(helpers.scheduler.frame).toBe(answeredAt)
      expect(consumption.log.filter(isOut)).toEqual([])
      expect(queue.claimsOf('a')).toMatchObject([{ unsubscribedFrame: answeredAt }])
      expect(await takeRest(queue)).toEqual(['a 1 1'])
    }),
  )

  it('while a claim is on its way, releases the newest message first and keeps the order', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('(abc)', undefined, { latencies: { claim: ['s-----r', 'r'] } })
      const released: string[] = []
      queue.released.subscribe((id) => released.push(id))
      const consumption = new Consumption(helpers, queue, way, (source) => pipe(source, mergeMap(takes(1), 3)))
      await consumption.cancelAt(3)
      expect(released).toEqual(['c', 'b', 'a'])
      expect(await takeRest(queue)).toEqual(['a 1 1', 'b 1 1', 'c 1 1'])
    }))

  it('while a claim is never answered, waits until its lease is over and counts it as abandoned', () =>
    marbles(async (helpers) => {
      const options = { leaseMs: 1_000, latencies: { claim: ['s', 's', 's', 'r'] } }
      const queue = helpers.testQueue('a', undefined, options)
      const consumption = new Consumption(helpers, queue, way)
      expect(await consumption.cancelAt(10)).toEqual({ ...nothing, abandoned: 1 })
      expect(helpers.scheduler.frame).toBeGreaterThanOrEqual(1_000)
      expect(helpers.scheduler.frame).toBeLessThanOrEqual(15_010)
      expect(await queue.receive()).toMatchObject({ id: 'a' })
    }))

  it('while a message is decoded, releases it as unseen', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('ab')
      const validate = async (value: unknown) => {
        await frames(4)
        return { value: value as string }
      }
      const schema = { '~standard': { version: 1 as const, vendor: 'test', validate } }
      const slow = new Queue<string>(queue.name, { backend: queue.backend, schema })
      const consumption = new Consumption(helpers, slow, way)
      expect(await consumption.cancelAt(3)).toEqual({ ...nothing, released: 1 })
      expect(helpers.scheduler.frame).toBe(3)
      expect(consumption.log.filter(isOut)).toEqual([])
      expect(await takeRest(queue)).toEqual(['a 1 1', 'b 1 1'])
    }))

  it('while a batch is incomplete, releases its messages as unseen', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('ab')
      const batches = batch({ size: 3, withinMs: 9 })
      const consumption = new Consumption(helpers, queue, way, (source) => pipe(source, batches))
      expect(await consumption.cancelAt(3)).toEqual({ ...nothing, released: 2 })
      expect(await takeRest(queue)).toEqual(['a 1 1', 'b 1 1'])
    }))

  it('aborts the signal of a handler, and names the phase', () =>
    marbles(async (helpers) => {
      const aborts: unknown[] = []
      const work = ({ signal }: Delivery<string>) => {
        signal.addEventListener('abort', () => aborts.push(helpers.scheduler.frame, signal.reason))
        return NEVER
      }
      const queue = helpers.testQueue('a')
      await new Consumption(helpers, queue, way, (source) => pipe(source, mergeMap(work, 1))).cancelAt(3)
      expect(aborts).toEqual([3, expect.any(CancelledError)])
      expect(aborts[1]).toMatchObject({ name: 'AbortError', phase: 'handling' })
    }))

  it.each([
    ['8 frames', 8, {}],
    ['many leases', 400, { leaseMs: 60 }],
  ])('lets a handler settle within the grace, after %s', (_name, duration, options) =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('a', undefined, options)
      helpers.expectObservable(queue.acks).toBe(`${duration}ms a`)
      const worked = mergeMap(works(duration), 1)
      const consumption = new Consumption(helpers, queue, way, (source) => pipe(source, worked), { graceMs: 500 })
      expect(await consumption.cancelAt(3)).toEqual({ ...nothing, settledDuringGrace: 1 })
      expect(helpers.scheduler.frame).toBe(duration)
    }),
  )

  it('releases the message of a handler that ends because of the abort', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('a')
      const untilAborted = ({ signal }: Delivery<string>) =>
        new Promise<never>((_resolve, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
      const consumption = new Consumption(helpers, queue, way, (source) => pipe(source, mergeMap(untilAborted, 1)))
      expect(await consumption.cancelAt(3)).toEqual({ ...nothing, released: 1 })
      expect(await takeRest(queue)).toEqual(['a 1 2'])
    }))

  it('counts no attempt of a handler that rejects after the abort, whatever its error', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('a')
      const fails = async () => {
        await frames(8)
        throw new Error('of its own')
      }
      const consumption = new Consumption(helpers, queue, way, (source) => pipe(source, mergeMap(fails, 1)))
      expect(await consumption.cancelAt(3)).toEqual({ ...nothing, released: 1 })
      expect(await takeRest(queue)).toEqual(['a 1 2'])
    }))

  it('releases the message when the grace is over, and a late ack is stale', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('a')
      const late: (Settlement | boolean)[] = []
      const work = async (delivery: Delivery<string>) => {
        await frames(15)
        late.push(delivery.settled, await delivery.ack())
      }
      const handled = mergeMap(work, 1)
      const consumption = new Consumption(helpers, queue, way, (source) => pipe(source, handled), { graceMs: 10 })
      expect(await consumption.cancelAt(3)).toEqual({ ...nothing, released: 1 })
      expect(helpers.scheduler.frame).toBe(13)
      await frames(5)
      expect(late).toEqual([true, 'stale'])
      expect(await takeRest(queue)).toEqual(['a 1 2'])
    }))

  it.each(['---s---r', 's------r'])('waits for a settlement that is on its way (%s)', (settle) =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('a', undefined, { latencies: { settle } })
      helpers.expectObservable(queue.acks).toBe(settle.startsWith('s') ? '--a' : '-----a')
      const consumption = new Consumption(helpers, queue, way, (source) => pipe(source, mergeMap(takes(2), 1)))
      expect(await consumption.cancelAt(4)).toEqual(nothing)
      expect(helpers.scheduler.frame).toBe(9)
    }),
  )

  it('repeats a settlement whose answer was lost, and it counts once', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('a', undefined, { latencies: { settle: ['s-#', 'r'] } })
      helpers.expectObservable(queue.acks).toBe('--a')
      const consumption = new Consumption(helpers, queue, way, (source) => pipe(source, mergeMap(takes(2), 1)))
      expect(await consumption.cancelAt(3)).toEqual(nothing)
    }))

  it('ends 5 s after the grace, whatever the store does', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('a', undefined, { latencies: { settle: '-' } })
      const handled = mergeMap(works(90_000), 1)
      const consumption = new Consumption(helpers, queue, way, (source) => pipe(source, handled), { graceMs: 50 })
      expect(await consumption.cancelAt(3)).toEqual({ ...nothing, abandoned: 1 })
      expect(helpers.scheduler.frame).toBe(5_053)
    }))

  it('counts a message as abandoned when its lease ends during the grace', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('a', undefined, { leaseMs: 50, latencies: { renew: '-' } })
      const consumption = new Consumption(helpers, queue, way, (source) => pipe(source, mergeMap(works(900), 1)))
      expect(await consumption.cancelAt(10)).toEqual({ ...nothing, abandoned: 1 })
      await frames(50)
      expect(await takeRest(queue)).toEqual(['a 2 2'])
    }))
})
