import { flatMapPayload, mergeMap, RetryAfter, rateLimit } from 'millrace'
import { expect, it } from 'vitest'
import { peakOf, shareOf } from '../../support/operators/rate-limit/windows.ts'
import { upTo, wait } from '../../support/pipelines.ts'
import { scaled } from '../../support/scale.ts'
import { onFleet } from './fleet.ts'

it.each(upTo(scaled(24)))('fleet %d keeps its limits through freezes, stops, outages and lost answers', (seed) =>
  onFleet(async (fleet) => {
    const pick = <T>(...all: T[]): T => all[Math.floor(fleet.random() * all.length)]
    const rate = { limit: pick(6, 12, 30), perMs: pick(1_000, 2_000, 10_000) }
    const [mostCost, prefetch, burst, keys] = [pick(1, 3), pick(0, 5), pick(1, rate.limit), pick([0], [0], [0, 1])]
    const hasSecondLimit = keys.length === 1 && pick(false, true)
    Object.assign(fleet.network, { tripMs: pick(2, 10, 40), lostAnswers: pick(0, 0.05) })
    let refusals = 0.02
    function* rows() {
      for (let n = 0; ; n++) yield { cost: pick(1, mostCost), key: n % keys.length }
    }
    async function call({ payload }) {
      fleet.call(payload.cost, payload.key)
      await wait(pick(1, 20, 80))
      if (fleet.random() < refusals) throw new RetryAfter(rate.perMs / 2)
    }
    const by = keys.length > 1 ? ({ payload }) => payload.key : undefined
    const start = (count: number) =>
      fleet.start(count, (backend) => [
        flatMapPayload(rows),
        rateLimit({ name: 'tokens', backend, ...rate, burst, by, cost: ({ payload }) => payload.cost }),
        ...(hasSecondLimit ? [rateLimit({ name: 'calls', backend, ...rate, burst })] : []),
        mergeMap(call, 4, { prefetch }),
      ])
    await fleet.fill(upTo(20), { maxDeliveries: 100 })
    const workers = start(pick(1, 3, 6))
    for (const _ of upTo(12)) {
      await wait(Math.round(fleet.random() * rate.perMs))
      const n = pick(...workers.keys())
      pick<() => unknown>(
        () => workers[n].freeze(),
        () => workers[n].thaw(),
        () => workers.splice(n, 1, ...start(1))[0].stop(),
        () => Object.assign(fleet.network, { isDown: pick(true, false) }),
      )()
    }

    refusals = 0
    Object.assign(fleet.network, { isDown: false, lostAnswers: 0 })
    for (const worker of workers) worker.thaw()
    const calmAt = fleet.now + 3_000
    await wait(3_000 + 5 * rate.perMs)
    for (const key of keys) {
      expect(peakOf(fleet.callsOf(key), rate.perMs)).toBeLessThanOrEqual(rate.limit)
      // Uneven costs cannot fill each window.
      expect(shareOf(fleet.callsOf(key), rate, calmAt, fleet.now)).toBeGreaterThan(
        0.85 * (1 - (mostCost - 1) / rate.limit),
      )
    }
  }, seed * 7_919),
)
