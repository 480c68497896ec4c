import { consume, type Delivery, drain, mergeMap, pipe, Queue } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { hinted } from '../../../conformance/hinted.ts'
import { eventsOf } from '../../support/events.ts'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { frames } from '../../support/marbles/handlers.ts'
import { expectStats, memoryQueue } from '../../support/queues.ts'
import { gate } from '../../support/wait.ts'

describe('leases while handling', () => {
  it('a handler that blocks the event loop for two leases has lost its message, and its ack is stale', () =>
    onFakeClock(async () => {
      const { queue } = memoryQueue({ leaseMs: 50 })
      await queue.enqueue('a')
      const source = queue.source()
      const events = eventsOf(source)
      const iterator = source[Symbol.asyncIterator]()
      const { value } = await iterator.next()
      // The clock goes on, and no timer fires.
      vi.setSystemTime(Date.now() + 110)
      expect(value?.signal.aborted).toBe(true)
      expect(value?.signal.reason).toMatchObject({ code: 'ERR_MILLRACE_LEASE_LOST' })
      expect(await value?.ack()).toBe('stale')
      expect(events).toContainEqual({ type: 'lease-expired', id: value?.id })
      await iterator.return?.()
      expect(await queue.receive()).toMatchObject({ attempt: 2 })
    }))

  it('a handler that drains for two leases keeps its message, which is acked once', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('', undefined, { leaseMs: 300 })
      await queue.enqueue('a')
      const started = gate()
      const stop = new AbortController()
      const running = consume(
        queue.source(),
        async () => {
          started.open()
          await frames(700)
        },
        { signal: stop.signal, drainMs: 2_000 },
      )
      await started.promise
      stop.abort()
      expect(await running).toMatchObject({ acked: 1, settledDuringGrace: 1, released: 0 })
      await expectStats(queue, { ackedTotal: 1, ready: 0 })
    }))

  it('reports no restored lease for a message whose renewals have never failed', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('a 399ms b', undefined, { leaseMs: 300 })
      const source = queue.source()
      const events = eventsOf(source)
      const iterator = source[Symbol.asyncIterator]()
      const { value: first } = await iterator.next()
      queue.backend.inject({ verb: 'renew', kind: 'fail-request', error: new Error('vanished') })
      await frames(110)
      expect(events.map(({ type }) => type)).toContain('error')
      await first?.ack()
      await iterator.next()
      await frames(300)
      expect(events.map(({ type }) => type)).not.toContain('lease-restored')
      await source.stop({ graceMs: 0 })
    }))

  it('a renewal that fails, or finds its message purged, does not stop the consumer', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('', undefined, { leaseMs: 300 })
      await queue.enqueue('a')
      const source = queue.source()
      const events = eventsOf(source)
      const { value } = await source[Symbol.asyncIterator]().next()
      queue.backend.inject({ verb: 'renew', kind: 'fail-request', error: new Error('vanished') })
      await frames(300)
      expect(events.map(({ type }) => type)).toEqual(expect.arrayContaining(['error', 'lease-restored']))
      await queue.purge({ state: 'claimed' })
      await frames(300)
      expect(events.map(({ type }) => type)).toContain('lease-lost')
      expect(value?.signal.aborted).toBe(true)
      expect(await value?.ack()).toBe('stale')
      await source.stop()
    }))

  it('a cancel aborts the signal although an older renewal is still on its way', () =>
    onFakeClock(async () => {
      const { queue, backend } = memoryQueue()
      await queue.enqueueAll(['a', 'b'].map((id) => ({ payload: id, id })))
      const source = queue.source()
      const iterator = source[Symbol.asyncIterator]()
      const [{ value: first }, { value: second }] = [await iterator.next(), await iterator.next()]
      const renewal = backend.inject({ verb: 'renew', kind: 'hold-reply' })
      expect(await queue.cancel('a')).toBe('cancelling')
      await renewal.reached
      expect(await queue.cancel('b')).toBe('cancelling')
      renewal.release()
      // No regular renewal is due yet. Only the renewal after the cancel can abort the signal.
      await pass(1)
      expect([first?.signal.aborted, second?.signal.aborted]).toEqual([true, true])
      expect(second?.signal.reason).toMatchObject({ code: 'ERR_MILLRACE_MESSAGE_CANCELLED' })
      await source.stop({ graceMs: 0 })
    }))

  it('a handler that hangs loses its lease after maxLeaseMs, and its signal aborts', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('', undefined, { leaseMs: 60 })
      await queue.enqueue('a')
      const source = queue.source({ maxLeaseMs: 100 })
      const events = eventsOf(source)
      const { value } = await source[Symbol.asyncIterator]().next()
      await frames(200)
      expect(events.map(({ type }) => type)).toContain('stuck')
      expect(value?.signal.reason).toMatchObject({ why: 'capped' })
      expect(await queue.receive()).toMatchObject({ attempt: 2 })
      await source.stop()
    }))

  it('hints do not renew the lease of a handler that hangs', () =>
    marbles(async ({ testQueue }) => {
      const hints = hinted(testQueue('').backend)
      const queue = new Queue<string>('q', { backend: hints.backend, leaseMs: 60 })
      await queue.enqueue('a')
      const source = queue.source({ maxLeaseMs: 100 })
      const { value } = await source[Symbol.asyncIterator]().next()
      for (let hint = 0; hint < 40; hint += 1) {
        hints.tell({ kind: 'up' })
        await frames(5)
      }
      expect(value?.signal.reason).toMatchObject({ why: 'capped' })
      await source.stop()
    }))

  it('a handler that takes two leases and then forwards stores one message', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('', undefined, { leaseMs: 300 })
      const next = new Queue<string>('next', { backend: queue.backend })
      await queue.enqueue('a')
      await drain(
        pipe(
          queue.source(),
          mergeMap(async (delivery) => {
            await frames(650)
            await delivery.forward(next, 'b')
          }, 1),
        ),
      )
      expect(await next.size()).toBe(1)
      await expectStats(queue, { forwardedTotal: 1 })
    }))

  it('a source reports a handler that forgets to settle', () =>
    marbles(async ({ testQueue }) => {
      const source = testQueue('(ab)', undefined, { leaseMs: 50 }).source()
      const events = eventsOf(source)
      const subscription = source.subscribe()
      await frames(1_000)
      subscription.unsubscribe()
      expect(events).toContainEqual({ type: 'stalled', oldestUnsettledId: 'a' })
      expect(events).toContainEqual({ type: 'credit-limited', credit: 1 })
    }))

  it('a handler that calls progress() keeps its lease, and one that hangs loses it', async () => {
    const log: string[] = []
    await marbles(({ testQueue, expectSubscriptions }) => {
      const queue = testQueue('(ab)', undefined, { leaseMs: 300 })
      const work = async (delivery: Delivery<string>) => {
        const { id, attempt, signal } = delivery
        signal.addEventListener('abort', () => log.push(`${id}${attempt} ${signal.reason.why}`))
        if (id === 'b' && attempt === 1)
          await new Promise((_resolve, reject) => signal.addEventListener('abort', reject))
        for (let step = 1; step <= 10 && id === 'a'; step += 1) {
          await frames(800)
          delivery.progress(step)
        }
      }
      const source = queue.source({ maxLeaseMs: 1_000 })
      source.events.subscribe((event) => {
        if (event.type === 'settled') log.push(`${event.id} ${event.as}`)
        if (event.type === 'stuck') log.push(`${event.id} stuck`)
      })
      pipe(source, mergeMap(work, 2)).subscribe()
      expectSubscriptions(queue.claimsOf('a')).toBe('^ 7999ms !')
    })
    expect(log).toEqual(['b stuck', 'b1 capped', 'b acked', 'a acked'])
  })
})
