/** User code that never ends, and ignores its signal. */

import {
  batch,
  collect,
  consume,
  type Delivery,
  deadLetter,
  filter,
  mergeMap,
  mergeMapSettled,
  pipe,
  Queue,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock } from '../../support/fake-clock.ts'
import { frames } from '../../support/marbles/handlers.ts'
import { memoryQueue } from '../../support/queues.ts'

const NEVER = new Promise<never>(() => {})
/** A lease of 300 ms is capped at 600 ms, and lost at 770 ms. */
const SOURCE = { leaseMs: 300, maxLeaseMs: 600, graceMs: 50, until: 'empty' } as const

/** Runs a test on the messages a and b, of which the work on a hangs. Notes when the work on each begins. */
function withHung(test, options = {}) {
  return marbles(async ({ testQueue, scheduler }) => {
    const codes: string[] = []
    const began: Record<string, number> = {}
    const values = { a: { payload: 'a', key: 'k' }, b: { payload: 'b', key: 'k' } }
    const queue = testQueue('(ab)', values, { maxDeliveries: 1, onWarning: ({ code }) => codes.push(code), ...options })
    const work = ({ id }: Pick<Delivery<string>, 'id'>) => {
      began[id] = scheduler.now()
      return id === 'a' ? NEVER : Promise.resolve(true)
    }
    await frames(0)
    await test({ queue, work, began, codes })
  })
}

describe('a handler that never ends', () => {
  it('frees its lane when the grace after its lease is over, and a warning says so', () =>
    withHung(async ({ queue, work, began, codes }) => {
      expect(await consume(queue.source(SOURCE), work)).toMatchObject({ acked: 1, lost: 1 })
      expect(began).toEqual({ a: 0, b: 820 })
      expect(codes).toEqual(['MILLRACE_STUCK', 'MILLRACE_GIVEN_UP'])
    }))

  it('frees its lane and its key when the grace after a cancel of its message is over', () =>
    withHung(
      async ({ queue, work, began, codes }) => {
        const working = consume(queue.source({ graceMs: 50, until: 'empty' }), work)
        await frames(10)
        expect(await queue.cancel('a')).toBe('cancelling')
        await working
        expect(began).toEqual({ a: 0, b: 60 })
        expect(await queue.outcome('a')).toEqual({ state: 'cancelled' })
        expect(codes).toEqual(['MILLRACE_GIVEN_UP'])
      },
      { perKey: { concurrency: 1 } },
    ))

  it('frees its lane after its message was purged', () =>
    withHung(async ({ queue, work, began }) => {
      const working = consume(queue.source(SOURCE), work)
      await frames(10)
      await queue.purge({ state: 'claimed' })
      await working
      // The renewal at 100 ms finds out.
      expect(began).toEqual({ a: 0, b: 150 })
    }))

  it('frees its lane after the timeout of its request', () =>
    withHung(async ({ queue, work }) => {
      await queue.purge()
      const source = queue.source({ graceMs: 50 })
      const working = consume(source, ({ payload }) => work({ id: payload }))
      await expect(queue.request('a', { timeoutMs: 100 })).rejects.toMatchObject({ name: 'RequestTimeoutError' })
      expect(await queue.request('b', { timeoutMs: 100 })).toBe(true)
      await source.stop()
      await working
    }))

  it('frees its lane after maxLeaseMs and the grace, although it has acked its message', () =>
    withHung(async ({ queue, work, began, codes }) => {
      expect(await consume(queue.source({ ...SOURCE, autoAck: true }), work)).toMatchObject({ acked: 2 })
      expect(began).toEqual({ a: 0, b: 650 })
      expect(codes).toEqual(['MILLRACE_GIVEN_UP'])
    }))

  it('holds up no later result, and is emitted once as lost', () =>
    withHung(async ({ queue, work }) => {
      const ends = await collect(pipe(queue.source(SOURCE), mergeMapSettled(work, 2, { ordered: true })))
      expect(ends.map(({ delivery, outcome }) => `${delivery.id} ${outcome}`)).toEqual(['a lost', 'b acked'])
    }))

  it('keeps its lane while it works on the other members of a batch', () =>
    withHung(async ({ queue, began }) => {
      const work = async ([{ id }]: Delivery<string>[]) => {
        began[id] = 1
        await frames(200)
        expect(began).toEqual({ a: 1, ...(id === 'c' && { c: 1 }) })
      }
      const source = queue.source({ graceMs: 50, until: 'empty' })
      const working = collect(pipe(source, batch({ size: 2, withinMs: 0 }), mergeMap(work, 1)))
      await frames(10)
      await Promise.all([queue.cancel('a'), queue.enqueue('c', { id: 'c' })])
      await frames(60)
      expect(await queue.stats()).toMatchObject({ cancelledTotal: 1, claimed: 1, ready: 1 })
      await working
      expect(await queue.stats()).toMatchObject({ cancelledTotal: 1, ackedTotal: 2 })
    }))
})

describe('a lane is free again although', () => {
  const validate = (work) => ({
    '~standard': { version: 1, vendor: 'test', validate: (id) => work({ id }).then(() => ({ value: id })) },
  })
  const fail = ({ id }: Delivery<string>) => (id === 'a' ? Promise.reject(new Error('no')) : id)
  const id = (delivery: Delivery<string>) => delivery.id

  it('a filter never answers', () =>
    withHung(async ({ queue, work }) => {
      const flow = pipe(queue.source(SOURCE), filter(work, { otherwise: 'ack' }), mergeMap(id, 1))
      expect(await collect(flow)).toEqual(['b'])
    }))

  it('a failure policy never answers', () =>
    withHung(async ({ queue }) => {
      expect(await collect(pipe(queue.source(SOURCE), deadLetter({ when: () => NEVER }), mergeMap(fail, 1)))).toEqual([
        'b',
      ])
    }))

  it('a schema never answers', () =>
    withHung(async ({ queue, work }) => {
      const checked = new Queue(queue.name, { backend: queue.backend, schema: validate(work) })
      expect(await collect(pipe(checked.source(SOURCE), mergeMap(id, 1)))).toEqual(['b'])
    }))
})

it('a loop whose body never ends holds a cancelled message only for the grace', () =>
  withHung(async ({ queue }) => {
    const { value } = await queue.source({ graceMs: 50 })[Symbol.asyncIterator]().next()
    await queue.cancel('a')
    await frames(51)
    expect(await queue.outcome('a', { timeoutMs: 0 })).toEqual({ state: 'cancelled' })
    expect(await value.ack()).toBe('stale')
  }))

it('the signal of a handler with a time limit knows at once that a blocked event loop has cost the lease', () =>
  onFakeClock(async () => {
    const { queue } = memoryQueue({ leaseMs: 1_000 })
    await queue.enqueue('a')
    const aborted: boolean[] = []
    const blockOnce = (delivery: Delivery<string>) => {
      // Time passes, and no timer fires.
      if (delivery.attempt === 1) vi.setSystemTime(Date.now() + 1_000)
      aborted.push(delivery.signal.aborted)
    }
    await consume(queue.source({ until: 'idle' }), blockOnce, { timeoutMs: 60_000 })
    expect(aborted).toEqual([true, false])
  }))
