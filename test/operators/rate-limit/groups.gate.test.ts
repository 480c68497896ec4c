/** A quick shared limit with a `burst` books its calls in groups. The pipeline is that of the guide's import. */
import { batch, flatMapPayload, mapPayload, mergeMap, rateLimit } from 'millrace'
import { expect, it } from 'vitest'
import { onDriver } from '../../../src/diagnosis/open.ts'
import { peakOf, shareOf } from '../../support/operators/rate-limit/windows.ts'
import { upTo, wait } from '../../support/pipelines.ts'
import { type Fleet, onFleet, type Worker } from './fleet.ts'

const RATE = { limit: 50, perMs: 1_000, burst: 5 }

async function start(
  fleet: Fleet,
  count: number,
  { concurrency = 16, callMs = 10, rate = RATE } = {},
): Promise<Worker[]> {
  await fleet.fill(upTo(20 * count))
  return fleet.start(count, (backend, worker) => [
    flatMapPayload(() => upTo(1_000), { resumable: true }),
    rateLimit({ name: 'api', backend, ...rate }),
    mapPayload(() => fleet.call(1, worker) ?? wait(Math.round(callMs * (0.5 + fleet.random()))), { concurrency }),
    batch({ size: 100, withinMs: 500 }),
    mergeMap(() => {}, 2),
  ])
}

it.each([
  [1, 0.5],
  [3, 0.6],
])('%d workers send at most %d requests for a row, and keep the limit, the burst and even shares', (count, requests) =>
  onFleet(async (fleet) => {
    const workers = await start(fleet, count)
    const { calls, network } = fleet
    // Groups begin when the limit is reached.
    await wait(2_000)
    const [requestsBefore, callsBefore] = [network.requests, calls.length]
    await wait(3_000)
    expect((network.requests - requestsBefore) / (calls.length - callsBefore)).toBeLessThanOrEqual(requests)
    expect([peakOf(calls, 1_000), peakOf(calls.slice(callsBefore), 10)]).toEqual([50, 5])
    expect(shareOf(calls, RATE, 0, 5_000)).toBeGreaterThan(0.96)
    for (const worker of workers) expect(fleet.callsOf(worker).length).toBeGreaterThan(220 / count)
  }),
)

it('a worker with one lane gets its share beside the groups of another', () =>
  onFleet(async (fleet) => {
    await start(fleet, 1)
    const [narrow] = await start(fleet, 1, { concurrency: 1 })
    await wait(4_000)
    expect(fleet.callsOf(narrow).length / fleet.calls.length).toBeGreaterThan(0.4)
  }))

it.each([
  ['no burst', { rate: { ...RATE, burst: 1 } }],
  ['a slow limit', { rate: { ...RATE, limit: 15 } }],
  ['a limit that groups cannot fill', { rate: { ...RATE, limit: 53 } }],
])('with %s, the calls come one by one', (_, options) =>
  onFleet(async (fleet) => {
    await start(fleet, 1, options)
    await wait(450)
    expect(peakOf(fleet.calls.slice(8), 10)).toBe(1)
  }),
)

it('the groups of a frozen and of a stopped worker do not hold up the third', () =>
  onFleet(async (fleet) => {
    const [frozen, stopped] = await start(fleet, 3)
    await wait(1_000)
    frozen.freeze()
    await stopped.stop()
    await wait(3_000)
    expect(shareOf(fleet.calls, RATE, 1_300, fleet.now)).toBeGreaterThan(0.9)
    frozen.thaw()
    await wait(1_000)
    expect(peakOf(fleet.calls, 1_000)).toBe(50)
  }))

it('only the group that has its permit goes on after the cooldown of another worker', () =>
  onFleet(async (fleet) => {
    await start(fleet, 3)
    await wait(1_500)
    await onDriver(fleet.store, '@limit/api', (driver) => driver.book('', { cooldownMs: 5_000 }))
    await wait(4_900)
    expect(fleet.calls.at(-1).at).toBeLessThan(1_600)
  }))
