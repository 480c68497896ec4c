import { getEventListeners } from 'node:events'
import { BackendError, BackendUnavailableError, Queue } from 'millrace'
import type { BackendOwner } from 'millrace/driver'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, type MarbleHelpers, marbles } from 'millrace/testing'
import { interval } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { hinted } from '../../../conformance/hinted.ts'
import { onFakeClock } from '../../support/fake-clock.ts'
import { frames } from '../../support/marbles/handlers.ts'
import { queueOn } from '../../support/queues.ts'
import { tick } from '../../support/wait.ts'

/** How long a message may wait for the slow poll when no hint comes. */
const POLL_MS = 2_000

/** Consumes a queue in virtual time whose hints the test controls. Records when each message came. */
function listening({ scheduler }: MarbleHelpers, features?: { readonly exactHints: boolean }) {
  const hints = hinted(faultyBackend(memoryBackend({ scheduler })), features)
  const queue = new Queue<string>('hints', { backend: hints.backend })
  const seen: { readonly message: string; readonly frame: number }[] = []
  queue.source().subscribe(async (delivery) => {
    seen.push({ message: `${delivery.payload} ${delivery.attempt}`, frame: scheduler.frame })
    await delivery.ack()
  })
  return { hints, queue, seen }
}

it('the claim of a woken consumer replaces the next poll and the claim for an earlier hint, and misses no delay', () =>
  marbles(async (helpers) => {
    const { hints, queue, seen } = listening(helpers, { exactHints: false })
    await queue.enqueue('delayed', { delayMs: 2_500 })
    await frames(1_000)
    hints.tell({ kind: 'due', inMs: 100 })
    hints.tell({ kind: 'ready' })
    await frames(1)
    hints.mute(true)
    await queue.enqueue('found by the next claim')
    await frames(5_000)
    expect(seen.map(({ frame }) => frame)).toEqual([2_500, 2_500])
  }))

describe('hints that do not come', () => {
  it('a handler learns of a missed cancel when hints come again, although another call still fails', () =>
    marbles(async ({ scheduler }) => {
      const faulty = faultyBackend(memoryBackend({ scheduler }))
      const hints = hinted(faulty)
      const queue = new Queue<string>('hints', { backend: hints.backend })
      await queue.enqueue('a', { id: 'a' })
      const delivery = await queue.receive()
      hints.mute(true)
      faulty.inject({ verb: 'stats', kind: 'fail-request', times: 5 })
      faulty.inject({ verb: 'explain', kind: 'fail-request' })
      const failing = queue.stats()
      // This answer ends the outage before the hints are back.
      await queue.explain('a')
      await frames(1)
      await queue.cancel('a')
      await frames(1)
      expect(delivery?.signal.aborted).toBe(false)

      hints.mute(false)
      hints.tell({ kind: 'up' })
      await frames(1)
      expect(delivery?.signal.aborted).toBe(true)
      await Promise.all([failing, delivery?.release()])
    }))

  it('when hints stop silently, a poll finds the message, and later hints work again', () =>
    marbles(async (helpers) => {
      const { hints, queue, seen } = listening(helpers, { exactHints: false })
      await frames(100)
      hints.mute(true)
      await frames(900)
      await queue.enqueue('unhinted')
      await frames(9_000)
      hints.end(new BackendUnavailableError('the connection was half open'))
      await frames(1)
      hints.mute(false)
      await frames(99)
      await queue.enqueue('in the gap')
      await frames(10_400)
      await queue.enqueue('hinted')
      await frames(60_000)
      expect(seen.map(({ message }) => message)).toEqual(['unhinted 1', 'in the gap 1', 'hinted 1'])
      const [unhinted, gap, late] = seen.map(({ frame }) => frame)
      expect(unhinted).toBeLessThanOrEqual(1_000 + POLL_MS)
      expect(gap).toBeLessThanOrEqual(10_100 + POLL_MS)
      expect(late).toBe(20_500)
      expect(hints.opened).toBe(2)
    }))

  it('when hints break off again and again, every message still comes once', () =>
    marbles(async (helpers) => {
      const { hints, queue, seen } = listening(helpers)
      const breaking = interval(700).subscribe(() => hints.end(new BackendError('the revision was compacted')))
      for (let index = 0; index < 60; index += 1) {
        await frames(300)
        await queue.enqueue(String(index))
      }
      breaking.unsubscribe()
      await frames(60_000)
      expect(seen.map(({ message }) => message)).toEqual(Array.from({ length: 60 }, (_, index) => `${index} 1`))
      expect(seen.filter(({ frame }, index) => frame > 300 * (index + 1) + POLL_MS)).toEqual([])
      expect(hints.live).toBe(1)
    }))

  it('a queue subscribes again and again until the backend sends hints', () =>
    marbles(async (helpers) => {
      const { hints, queue, seen } = listening(helpers)
      const expired = new BackendError('Unauthenticated: the token has expired')
      await frames(60_000)
      hints.refuse(3, expired)
      hints.end(expired)
      await frames(500)
      await queue.enqueue('meanwhile')
      await frames(14_800)
      await queue.enqueue('afterwards')
      await frames(10_000)
      expect(seen.map(({ message }) => message)).toEqual(['meanwhile 1', 'afterwards 1'])
      expect(seen[0]?.frame).toBeLessThanOrEqual(60_500 + POLL_MS)
      expect(seen[1]?.frame).toBe(75_300)
      expect(hints.opened).toBe(1 + 3 + 1)
    }))

  it.each(['before', 'after'])(
    'a cancel in an outage aborts the signal, if hints come back %s the claim is answered',
    (when) =>
      marbles(async ({ scheduler }) => {
        const store = faultyBackend(memoryBackend({ scheduler }))
        const hints = hinted(store)
        const queue = new Queue<string>('hints', { backend: hints.backend })
        await queue.enqueue('a', { id: 'a' })
        hints.mute(true)
        const reply = store.inject({ verb: 'claim', kind: 'hold-reply' })
        const receiving = queue.receive()
        await frames(1)
        hints.tell({ kind: 'down', error: new BackendUnavailableError('the connection was closed') })
        expect(await queue.cancel('a')).toBe('cancelling')
        if (when === 'before') hints.tell({ kind: 'up' })
        reply.release()
        const delivery = await receiving
        if (when === 'after') hints.tell({ kind: 'up' })
        await frames(1)
        expect(delivery?.signal.aborted).toBe(true)
      }),
  )

  it('a poll that fails is not repeated after the last consumer has left', () =>
    marbles(async ({ scheduler }) => {
      const store = faultyBackend(memoryBackend({ scheduler }))
      const queue = new Queue<string>('hints', { backend: hinted(store, { exactHints: false }).backend })
      const sweeps = () => store.calls.filter((verb) => verb === 'sweep').length
      await queue.enqueue('a')
      const delivery = await queue.receive()
      store.inject({ verb: 'sweep', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
      await frames(POLL_MS + 1)
      expect(sweeps()).toBe(1)
      await delivery?.ack()
      await frames(10_000)
      expect(sweeps()).toBe(1)
    }))

  it('a thousand waits share one stream of hints, and leave none open', () =>
    onFakeClock(async () => {
      const hints = hinted(faultyBackend(memoryBackend()))
      const queue = queueOn(faultyBackend(hints.backend))
      const stop = new AbortController()
      const ends: unknown[] = []
      const round = async (index: number) => {
        const own = new AbortController()
        const subscription = queue.source({ signal: own.signal }).subscribe({ error: (error) => ends.push(error.name) })
        if (index % 2 === 0) await tick()
        if (index % 3 === 0) own.abort()
        else subscription.unsubscribe()
        return getEventListeners(own.signal, 'abort').length
      }
      for (let index = 0; index < 1_000; index += 1) {
        expect(await round(index)).toBe(0)
        expect(hints.live).toBe(0)
      }
      await tick()
      expect(ends).toEqual(Array.from({ length: 334 }, () => 'AbortError'))
      const waiting = queue.receive({ signal: stop.signal })
      await tick()
      const before = hints.opened
      for (let index = 0; index < 1_000; index += 1) await round(index)
      expect(hints.opened).toBe(before)
      expect(hints.live).toBe(1)
      stop.abort()
      await expect(waiting).rejects.toMatchObject({ name: 'AbortError' })
      expect(hints.live).toBe(0)
    }))

  it('an outcome that is read without waiting opens no stream of hints', () =>
    onFakeClock(async () => {
      const looks: boolean[] = []
      const backend = faultyBackend(memoryBackend())
      const watched = {
        ...backend,
        open: (queue: string, owner: BackendOwner) => {
          const driver = backend.open(queue, owner)
          const outcome: typeof driver.outcome = (id, watch) => {
            looks.push(watch)
            return driver.outcome(id, watch)
          }
          return { ...driver, outcome }
        },
      }
      const hints = hinted(watched)
      const queue = new Queue<string>('looks', { backend: hints.backend })
      await queue.enqueue('x', { id: 'x' })
      expect(await queue.outcome('x', { timeoutMs: 0 })).toEqual({ state: 'pending' })
      expect([looks, hints.opened]).toEqual([[false], 0])
      expect(await queue.outcome('x', { timeoutMs: 1 })).toEqual({ state: 'pending' })
      expect([looks.at(-1), hints.opened]).toEqual([true, 1])
      await queue.close()
    }))

  it('a source reports that hints are back, and that they are lost again', () =>
    marbles(async ({ scheduler }) => {
      const hints = hinted(faultyBackend(memoryBackend({ scheduler })))
      const queue = new Queue<string>('q', { backend: hints.backend })
      const source = queue.source()
      const events: string[] = []
      source.events.subscribe(({ type }) => {
        if (type.startsWith('reconnect')) events.push(type)
      })
      source.subscribe((delivery) => delivery.ack())
      for (const payload of ['x', 'y']) {
        await frames(10)
        hints.end(new BackendError('Unauthenticated'))
        await frames(5_000)
        await queue.enqueue(payload)
      }
      await frames(10_000)
      expect(events).toEqual(['reconnecting', 'reconnected', 'reconnecting', 'reconnected'])
    }))

  it('a message comes although hints are lost and a slow claim is on its way', () =>
    marbles(async ({ scheduler }) => {
      const faulty = faultyBackend(memoryBackend({ scheduler }))
      const hints = hinted(faulty)
      const queue = new Queue<string>('q', { backend: hints.backend })
      const claim = faulty.inject({ verb: 'claim', kind: 'hold-reply' }) // run at 0: the queue is empty
      const seen: string[] = []
      queue.source().subscribe(({ payload }) => seen.push(payload))
      await frames(10)
      hints.end(new BackendError('gone'))
      await frames(10)
      await queue.enqueue('x') // no hint: nobody listens
      await frames(3_980)
      claim.release() // after the poll at 2 010 has listened again
      await frames(10_000)
      expect(seen).toEqual(['x'])
    }))
})
