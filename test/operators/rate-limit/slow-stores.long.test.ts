/** A shared limit on a store that is busy, far away or uneven. */
import { mergeMap, RetryAfter, rateLimit } from 'millrace'
import { describe, expect, it } from 'vitest'
import { askLimit } from '../../../src/diagnosis/shared-limit.ts'
import { peakOf } from '../../support/operators/rate-limit/windows.ts'
import { upTo, wait } from '../../support/pipelines.ts'
import { type Fleet, onFleet } from './fleet.ts'

const RATE = { limit: 2, perMs: 1_000 }

async function crawl(fleet: Fleet, workers: number, pages: number, call = (_host: number): unknown => {}) {
  await fleet.fill(upTo(pages).map((n) => n % 1_000))
  return fleet.start(workers, (backend) => [
    rateLimit({ name: 'crawl', backend, ...RATE, by: ({ payload }) => payload }),
    mergeMap(({ payload }) => fleet.call(1, payload) ?? call(payload), 32),
  ])
}

describe('a limit with 1,000 keys', () => {
  it.each([1, 20])('works on a store with 100 answers a second, in %d workers', (workers) =>
    onFleet(async (fleet) => {
      fleet.network.serviceMs = 10
      await crawl(fleet, workers, 1_000)
      await wait(10_000)
      expect(fleet.calls.length).toBeGreaterThan(workers > 1 ? 200 : 400)
      expect(fleet.network.requests).toBeLessThan(1_200)
      expect(fleet.warnings).toEqual([])
    }),
  )

  it('sends fewer bookings when its store becomes busy', () =>
    onFleet(async (fleet) => {
      await crawl(fleet, 1, 1_000)
      await wait(10)
      fleet.network.serviceMs = 10
      await wait(10_000)
      const before = fleet.calls.length
      await wait(3_000)
      expect(fleet.calls.length - before).toBeGreaterThan(90)
    }))

  it('sends many bookings at once to a store that is only far away', () =>
    onFleet(async (fleet) => {
      fleet.network.tripMs = 300
      await crawl(fleet, 1, 1_000)
      await wait(6_000)
      expect(fleet.calls).toHaveLength(1_000)
    }))

  it('sends no booking after its stop', () =>
    onFleet(async (fleet) => {
      fleet.network.serviceMs = 10
      await crawl(fleet, 1, 1_000)
      await wait(1_000)
      await fleet.stop()
      const { requests } = fleet.network
      await wait(5_000)
      expect(fleet.network.requests).toBe(requests)
    }))

  it('sends a cooldown ahead of the bookings that wait', () =>
    onFleet(async (fleet) => {
      fleet.network.serviceMs = 10
      await crawl(fleet, 1, 1_000, () => Promise.reject(new RetryAfter(60_000)))
      await wait(1_000)
      const reply = await askLimit(fleet.store, 'crawl', String(fleet.calls[0].key))
      expect(reply.cooldownMs).toBeGreaterThan(50_000)
    }))
})

it.each([1, 2, 3])('a costly call gets its turns among cheap ones while the delays vary, with seed %d', (seed) =>
  onFleet(async (fleet) => {
    fleet.network.jitterMs = 100
    await fleet.fill(upTo(640))
    for (const cost of [1, 1, 8])
      fleet.start(1, (backend) => [
        rateLimit({ name: 'api', backend, limit: 20, perMs: 1_000, cost: () => cost }),
        mergeMap(() => fleet.call(cost, cost), 8 / cost),
      ])
    await wait(30_000)
    const starts = [0, ...fleet.callsOf(8).map(({ at }) => at), fleet.now]
    expect(Math.max(...starts.slice(1).map((at, n) => at - starts[n]))).toBeLessThan(3_000)
    expect(peakOf(fleet.calls, 1_000)).toBeLessThanOrEqual(20)
  }, seed * 7_919),
)

it('permits outlast the wait for a lane, so that few calls book again in their lanes', () =>
  onFleet(async (fleet) => {
    fleet.network.tripMs = 10
    await fleet.fill(upTo(800).map((n) => n % 100))
    fleet.start(1, (backend) => [
      rateLimit({ name: 'crawl', backend, ...RATE, by: ({ payload }) => payload }),
      mergeMap(() => fleet.call() ?? wait(5), 8),
    ])
    await wait(3_800)
    expect(fleet.calls).toHaveLength(800)
  }))
