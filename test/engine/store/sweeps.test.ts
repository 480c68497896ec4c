import { Queue, type QueueOptions } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { intercepted } from '../../support/intercepted.ts'
import { frames } from '../../support/marbles/handlers.ts'
import { idsOf } from '../../support/traffic.ts'

const HOUR_MS = 3_600_000

/** A worker whose only lane is taken, on a store that can lose hints. Records the frame of each sweep. */
async function busyWorker({ scheduler }: MarbleHelpers, options: Partial<QueueOptions<string>> = {}) {
  const store = { othersKeepTime: true }
  const sweeps: number[] = []
  const inner = intercepted({ sweep: (send) => sweeps.push(scheduler.frame) && send() }, memoryBackend({ scheduler }))
  const backend = {
    ...inner,
    features: { ...inner.features, exactHints: false },
    open: (name, owner) => Object.assign(inner.open(name, owner), { othersKeepTime: () => store.othersKeepTime }),
  }
  const queue = new Queue<string>('jobs', { backend, leaseMs: HOUR_MS, ...options })
  await queue.enqueue('takes the lane')
  const source = queue.source({ graceMs: 0 })
  await source[Symbol.asyncIterator]().next()
  const delayBy = (...delays: number[]) => queue.enqueueAll(delays.map((delayMs) => ({ payload: 'later', delayMs })))
  return { queue, store, sweeps, delayBy, source }
}

describe('a process whose consumers are all busy', () => {
  it('sweeps no more often than it polls, however many delays end', () =>
    marbles(async (helpers) => {
      const { sweeps, delayBy, source } = await busyWorker(helpers)
      await delayBy(...Array.from({ length: 50 }, (_, index) => 100 * (index + 1)))
      await frames(7_000)
      expect(sweeps).toEqual([100, 2_100, 4_100, 6_100])
      await source.stop()
    }))

  it('sweeps at each due time while the driver says that no other process keeps the time', () =>
    marbles(async (helpers) => {
      const { store, sweeps, delayBy, source } = await busyWorker(helpers)
      store.othersKeepTime = false
      await delayBy(100, 200, 300, 400)
      await frames(250)
      store.othersKeepTime = true
      await frames(1_000)
      expect(sweeps).toEqual([100, 200])
      await source.stop()
    }))

  it('goes on at once after a sweep that has left due messages behind', () =>
    marbles(async (helpers) => {
      const { queue, sweeps, source } = await busyWorker(helpers)
      await queue.enqueueAll(idsOf(600).map((payload) => ({ payload, ttlMs: 100 })))
      await frames(1_000)
      expect(sweeps).toEqual([100, 100, 100])
      await source.stop()
    }))

  it('lets a message expire on time while a call waits for its outcome', () =>
    marbles(async (helpers) => {
      const { queue, delayBy, source } = await busyWorker(helpers)
      await delayBy(100, 200)
      await queue.enqueue('expires', { id: 'a', ttlMs: 300 })
      const { state } = await queue.outcome('a', { timeoutMs: HOUR_MS })
      expect([state, helpers.scheduler.frame]).toEqual(['expired', 300])
      await source.stop()
    }))

  it('keeps an ephemeral queue alive whose idle time is shorter than a poll', () =>
    marbles(async (helpers) => {
      const { queue, delayBy, source } = await busyWorker(helpers, { ephemeral: { idleMs: 1_200 } })
      await delayBy(100, 200)
      await frames(10_000)
      expect(await queue.stats()).toMatchObject({ ready: 2, claimed: 1 })
      await source.stop()
    }))
})
