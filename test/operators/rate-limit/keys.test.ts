import { batch, flatMapPayload, mergeMap, oneAtATime, pipe, RetryAfter, rateLimit } from 'millrace'
import { brokerSource } from 'millrace/broker'
import { describe, expect, it } from 'vitest'
import { peakOf, shareOf } from '../../support/operators/rate-limit/windows.ts'
import { upTo, wait } from '../../support/pipelines.ts'
import { onFleet, Worker } from './fleet.ts'

const RATE = { limit: 4, perMs: 1_000 }
const many = (count: number, ...keys: unknown[]) => upTo(count).flatMap(() => keys)

describe.each([
  ['in one process', 1],
  ['of three workers', 3],
])('a limit with by, %s,', (_, workers) => {
  const limited = (backend, more = {}) =>
    rateLimit({ ...RATE, by: ({ payload }) => payload, ...(workers > 1 && { name: 'api', backend }), ...more })

  it('gives each key the whole limit on one lane, behind the backlog of another key', () =>
    onFleet(async (fleet) => {
      const queue = await fleet.fill([...many(100, 'big'), ...many(30, 'a', 'b')])
      fleet.start(workers, (backend) => [limited(backend), mergeMap(({ payload }) => fleet.call(1, payload), 1)])
      await wait(5_000)
      for (const key of ['big', 'a', 'b']) {
        expect(peakOf(fleet.callsOf(key), 1_000)).toBe(4)
        expect(shareOf(fleet.callsOf(key), RATE, 0, 5_000)).toBeGreaterThan(0.9)
      }
      await fleet.stop()
      expect([fleet.now, fleet.warnings]).toEqual([5_000, []])
      expect(await queue.stats()).toMatchObject({ claimed: 0, ready: 160 - fleet.calls.length })
    }))

  it('pauses only the split of a key with a backlog', () =>
    onFleet(async (fleet) => {
      let made = 0
      function* rows(key) {
        for (let n = 0; key === 'big' || n < 3; n++, made++) yield key
      }
      const queue = await fleet.fill(['big'])
      fleet.start(workers, (backend) => [
        flatMapPayload(rows, { concurrency: 2 }),
        limited(backend),
        mergeMap(({ payload }) => fleet.call(1, payload), 2),
      ])
      await wait(2_000)
      await queue.enqueue('small')
      await wait(600)
      expect(fleet.callsOf('small')).toHaveLength(3)
      expect(made).toBeLessThan(100)
    }))

  it.each([
    ['a message', 30, 1, {}],
    ['a message of a queue with the same keys', 30, 1, { perKey: {} }],
    ['a part', 1, 2, {}],
  ])('blocks only its key after the RetryAfter of %s, and repeats only that call', (_, count, lanes, settings) =>
    onFleet(async (fleet) => {
      await fleet.fill(many(count, 'bad', 'good'), settings)
      const call = ({ payload }): void => {
        fleet.call(1, payload)
        if (payload === 'bad' && fleet.callsOf('bad').length === 3) throw new RetryAfter(5_000)
      }
      const split = count === 1 ? [flatMapPayload((key) => many(30, key), { concurrency: 2 })] : []
      fleet.start(workers, (backend) => [...split, limited(backend), mergeMap(call, lanes)])
      await wait(5_000)
      expect(fleet.callsOf('bad')).toHaveLength(3)
      expect(shareOf(fleet.callsOf('good'), RATE, 0, 5_000)).toBeGreaterThan(0.9)
      await wait(10_000)
      expect([fleet.calls.length, fleet.failures]).toEqual([61, []])
    }),
  )

  it('keeps the order of an upstream oneAtATime through a RetryAfter', () =>
    onFleet(async (fleet) => {
      await fleet.fill(upTo(4))
      const call = ({ payload }): void => {
        fleet.call(1, payload)
        if (fleet.calls.length === 2) throw new RetryAfter(5_000)
      }
      fleet.start(1, (backend) => [
        oneAtATime({ by: () => 'k' }),
        limited(backend, { by: () => 'k' }),
        mergeMap(call, 4),
      ])
      await wait(8_000)
      expect(fleet.calls.map(({ key }) => key)).toEqual([0, 1, 1, 2, 3])
    }))

  it('blocks only one key of a broker, and keeps the refused message', () =>
    onFleet(async (fleet) => {
      const left = many(8, 1, 2).map((key, n) => ({ id: `${n}`, receipt: n, bytes: Buffer.from(`${key}`) }))
      const broker = { receive: (max) => wait(5).then(() => left.splice(0, max)), ack() {}, release() {}, extend() {} }
      const call = ({ payload }): void => {
        fleet.call(1, payload)
        if (payload === 1 && fleet.callsOf(1).length === 1) throw new RetryAfter(3_000)
      }
      const worker = new Worker(fleet)
      worker.run(pipe(brokerSource('broker', broker), limited(worker.backend), mergeMap(call, 2)))
      await wait(2_000)
      expect([fleet.callsOf(1).length, fleet.callsOf(2).length]).toEqual([1, 8])
      await wait(4_000)
      expect(fleet.callsOf(1)).toHaveLength(9)
    }))

  it('lets no key pile up values while the lanes are busy', () =>
    onFleet(async (fleet) => {
      const queue = await fleet.fill(many(60, 'big'))
      const call = ({ payload }) => fleet.call(1, payload) ?? wait(Math.max(0, fleet.now > 100 ? 5_000 - fleet.now : 0))
      fleet.start(workers, (backend) => [limited(backend), mergeMap(call, 1)])
      await wait(5_000)
      await queue.enqueue('small')
      await wait(100)
      expect(fleet.callsOf('small')).toHaveLength(1)
    }))

  it('counts the batches of each key, also if their first member is cancelled', () =>
    onFleet(async (fleet) => {
      const queue = await fleet.fill([])
      await queue.enqueueAll(many(24, 'a', 'b').map((payload, n) => ({ id: `m${n}`, payload })))
      fleet.start(1, (backend) => [
        batch({ size: 3, withinMs: 10, by: ({ payload }) => payload }),
        limited(backend, { by: ([first]) => first.payload }),
        mergeMap(([first]) => fleet.call(1, first.payload), 2),
      ])
      await wait(100)
      await queue.cancel('m18')
      await wait(2_000)
      expect([fleet.calls.length, peakOf(fleet.callsOf('a'), 1_000), await queue.size()]).toEqual([16, 4, 0])
    }))

  it('lets a value without a key pass, and fails one whose key or cost is bad', () =>
    onFleet(async (fleet) => {
      await fleet.fill([...many(10, null), {}, 'costly'])
      fleet.start(workers, (backend) => [limited(backend, { cost: () => -1 }), mergeMap(() => fleet.call(), 1)])
      await wait(10)
      expect(fleet.calls).toHaveLength(10)
      expect(fleet.failures.map(String).sort().join()).toMatch(
        /the by function of rateLimit.*the cost function of rateLimit/,
      )
    }))
})

it('remembers a busy key while it forgets idle ones', () =>
  onFleet(async (fleet) => {
    await fleet.fill(['busy', ...upTo(1_100), 'busy'])
    const limit = rateLimit({ limit: 1, perMs: 1_000, by: ({ payload }) => payload })
    fleet.start(1, () => [limit, mergeMap(({ payload }) => fleet.call(1, payload), 50)])
    await wait(1_500)
    expect(fleet.callsOf('busy').map(({ at }) => at)).toEqual([0, 1_000])
  }))
