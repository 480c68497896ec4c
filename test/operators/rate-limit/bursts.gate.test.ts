import { flatMapPayload, mapPayload, mergeMap, rateLimit } from 'millrace'
import { describe, expect, it } from 'vitest'
import { peakOf, shareOf } from '../../support/operators/rate-limit/windows.ts'
import { upTo, wait } from '../../support/pipelines.ts'
import { onFleet } from './fleet.ts'

const cost = ({ payload }) => payload

describe.each([
  ['in one process', 1],
  ['of three workers', 3],
])('a limit %s', (_, workers) => {
  const limited = (backend, options) => rateLimit({ name: 'api', ...(workers > 1 && { backend }), ...options })

  it('lets a burst pass at once, and then keeps its pace', () =>
    onFleet(async (fleet) => {
      await fleet.fill(upTo(60))
      const daily = { limit: 1_000, perMs: 86_400_000, burst: 50 }
      fleet.start(workers, (backend) => [limited(backend, daily), mergeMap(() => fleet.call(), 4)])
      await wait(1_000)
      expect(fleet.calls).toHaveLength(50)
      await wait(86_400)
      expect(fleet.calls).toHaveLength(51)
    }))

  it('with bursts loses no time to a second limit, and keeps both windows', () =>
    onFleet(async (fleet) => {
      const [calls, tokens] = [100, 40_000].map((limit) => ({ limit, perMs: 60_000, burst: limit }))
      await fleet.fill(upTo(600).map((n) => (n % 40 < 4 ? 3_000 : 100)))
      fleet.start(workers, (backend) => [
        limited(backend, { ...calls, name: 'calls' }),
        limited(backend, { ...tokens, cost }),
        mergeMap(({ payload }) => fleet.call(payload), 8),
      ])
      await wait(300_000)
      const counted = fleet.calls.map(({ at }) => ({ at }))
      expect(peakOf(counted, 60_000)).toBeLessThanOrEqual(calls.limit)
      expect(peakOf(fleet.calls, 60_000)).toBeLessThanOrEqual(tokens.limit)
      expect(shareOf(counted, calls, 0, 300_000)).toBeGreaterThanOrEqual(0.9)
    }))

  it('warns of the long pause after a cost far above it', () =>
    onFleet(async (fleet) => {
      await fleet.fill([2_000, 900_000])
      fleet.start(workers, (backend) => [limited(backend, { limit: 1_000, perMs: 1_000, cost }), mergeMap(String, 1)])
      await wait(3_000)
      expect(fleet.warnings).toEqual([expect.stringMatching(/costs 900000, .* waits for 900 s/)])
    }))

  it.each([
    ['a stage', () => mapPayload(async (n) => n, { concurrency: 2 })],
    ['an async split', () => flatMapPayload(async (n) => [n], { concurrency: 2 })],
  ])('warns when a wait beyond maxLeaseMs repeats %s', (_, upstream) =>
    onFleet(async (fleet) => {
      await fleet.fill(upTo(5))
      const operatorsOf = (backend) => [
        upstream(),
        limited(backend, { limit: 10, perMs: 86_400_000 }),
        mergeMap(String, 1),
      ]
      fleet.start(workers, operatorsOf, { maxLeaseMs: 60_000 })
      await wait(59_000)
      expect(fleet.warnings).toEqual([])
      await wait(30_000)
      expect(fleet.warnings[0]).toMatch(/^MILLRACE_STALLED .*maxLeaseMs/)
    }),
  )
})
