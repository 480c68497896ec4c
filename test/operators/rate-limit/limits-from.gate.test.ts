import { mergeMap, RetryAfter, rateLimit } from 'millrace'
import { describe, expect, it } from 'vitest'
import { peakOf } from '../../support/operators/rate-limit/windows.ts'
import { upTo, wait } from '../../support/pipelines.ts'
import { onFleet } from './fleet.ts'

const HOUR_MS = 3_600_000
const many = (count: number, ...keys: unknown[]) => upTo(count).flatMap(() => keys)
const plan = (api: unknown) => ({ rateLimits: { api } })
const never = () => new Promise(() => {})

describe.each([
  ['in one process', 1],
  ['of three workers', 3],
])('a limit with limitsFrom, %s,', (_, workers) => {
  const start = (fleet, limitsFrom, more = {}, call = ({ key }) => fleet.call(1, key)) =>
    fleet.start(workers, (backend) => [
      rateLimit({
        name: 'api',
        by: ({ key }) => key,
        limit: 2,
        perMs: 1_000,
        limitsFrom,
        ...(workers > 1 && { backend }),
        ...more,
      }),
      mergeMap(call, 4),
    ])

  it('gives two plans 100 and 2 calls a second, and swaps them within 10 s', () =>
    onFleet(async (fleet) => {
      const queue = await fleet.fill(many(1_200, 'a', 'b'), { perKey: { concurrency: 20 } })
      await queue.setKeyLimits('a', plan(100))
      start(fleet, queue)
      await wait(5_100)
      await queue.setKeyLimits('a', null)
      await queue.setKeyLimits('b', plan(100))
      await wait(13_000)
      for (const [paid, free, from] of [
        ['a', 'b', 2_000],
        ['b', 'a', 15_100],
      ]) {
        const callsOf = (key) => fleet.callsOf(key).filter(({ at }) => at >= from && at < from + 3_000)
        expect(callsOf(paid).length).toBeGreaterThan(270)
        expect(peakOf(fleet.callsOf(paid), 1_000)).toBeLessThanOrEqual(100)
        expect(peakOf(callsOf(free), 1_000)).toBe(2)
      }
      expect(fleet.warnings).toEqual([])
    }))

  it('keeps a lower limit from the first call on, also below the burst', () =>
    onFleet(async (fleet) => {
      await fleet.fill(many(9, 'a'))
      start(fleet, { keyLimits: () => wait(300).then(() => plan(1)) }, { limit: 9, burst: 9 })
      await wait(3_000)
      expect([fleet.calls.length, peakOf(fleet.calls, 1_000)]).toEqual([3, 1])
    }))

  it('uses no old limit for a key that has paused for some seconds', () =>
    onFleet(async (fleet) => {
      const queue = await fleet.fill(['a'])
      start(fleet, { keyLimits: () => wait(300).then(() => (fleet.now < 1_000 ? plan(100) : null)) })
      await wait(7_000)
      await queue.enqueueAll(upTo(12).map((payload) => ({ payload, key: 'a' })))
      await wait(2_000)
      expect(peakOf(fleet.calls, 1_000)).toBe(2)
    }))

  it('ends the long wait of a message when its key gets a higher limit', () =>
    onFleet(async (fleet) => {
      const queue = await fleet.fill(many(6, 'a'))
      start(fleet, queue, { limit: 1, perMs: HOUR_MS })
      await wait(6_000)
      expect(fleet.calls).toHaveLength(1)
      await queue.setKeyLimits('a', plan(3_600))
      await wait(10_000)
      expect(fleet.calls).toHaveLength(6)
    }))

  it('keeps the cooldown of a key that gets a higher limit', () =>
    onFleet(async (fleet) => {
      const queue = await fleet.fill(many(4, 'a'))
      start(fleet, queue, {}, () => {
        fleet.call()
        if (fleet.calls.length === 1) throw new RetryAfter(12_000)
      })
      await wait(100)
      await queue.setKeyLimits('a', plan(100))
      await wait(11_800)
      expect(fleet.calls).toHaveLength(1)
      await wait(2_000)
      expect(fleet.calls).toHaveLength(5)
    }))

  it.each([
    ['rejects', () => Promise.reject(new Error('no database')), 'no database'],
    ['throws', () => JSON.parse('{'), 'JSON'],
    ['hangs', never, 'no answer within 1000 ms'],
    ['gives a bad number', () => plan('9'), 'limits.rateLimits.api must be a whole number'],
    ['gives a bare number', () => 9, 'limits must be an object'],
  ])('goes on with the last limit, or the usual one, if its source %s', (_, fail, text) =>
    onFleet(async (fleet) => {
      await fleet.fill(many(60, 'known', 'new'))
      start(fleet, { keyLimits: (key) => (key === 'known' && fleet.now < 4_000 ? plan(4) : fail()) })
      await wait(12_000)
      const lately = (key) => fleet.callsOf(key).filter(({ at }) => at > 7_000)
      expect(['known', 'new'].map((key) => peakOf(lately(key), 1_000))).toEqual([4, 2])
      expect(fleet.callsOf('new')[0].at).toBeLessThan(1_100)
      expect(fleet.warnings[0]).toContain('keeps using the limit 2 for key "new"')
      expect(fleet.warnings[0]).toContain(text)
      expect(fleet.failures).toEqual([])
    }),
  )

  it.each([
    [{ api: 50 }, 1],
    [{ rateLimit: { api: 50 } }, 1],
    [{ concurrency: 5, plan: 'free' }, 0],
  ])('answers %o with %i warnings that show the right form', (answer, count) =>
    onFleet(async (fleet) => {
      await fleet.fill(many(2, 'a', 'b'))
      start(fleet, { keyLimits: () => answer })
      await wait(2_000)
      expect(fleet.warnings).toEqual(Array(count).fill(expect.stringContaining('{ rateLimits: { api: 50 } }')))
    }),
  )

  it.each([{ api: null }, { api: undefined }, { api: 2, mail: 0 }])('ends a paid plan at the answer %o', (rateLimits) =>
    onFleet(async (fleet) => {
      await fleet.fill(many(40, 'a'))
      start(fleet, { keyLimits: () => (fleet.now < 4_000 ? plan(4) : { rateLimits }) })
      await wait(9_000)
      const lately = fleet.calls.filter(({ at }) => at > 7_000)
      expect([peakOf(lately, 1_000), fleet.warnings]).toEqual([2, []])
    }),
  )

  it('lets no further key wait for a source that hangs', () =>
    onFleet(async (fleet) => {
      await fleet.fill(upTo(40))
      start(fleet, { keyLimits: never }, { lookAhead: 0 })
      await wait(1_100)
      expect(fleet.calls).toHaveLength(40)
    }))

  it('releases a message at once that waits for its limit, and asks no more', () =>
    onFleet(async (fleet) => {
      const queue = await fleet.fill(['a'])
      const asked: string[] = []
      start(fleet, { keyLimits: (key) => asked.push(key) && never() })
      await wait(100)
      await fleet.stop()
      expect([fleet.now, (await queue.stats()).ready]).toEqual([100, 1])
      await wait(20_000)
      expect([asked, fleet.calls]).toEqual([['a'], []])
    }))

  it('passes the next message if the first is cancelled while its limit is unknown', () =>
    onFleet(async (fleet) => {
      const queue = await fleet.fill([])
      await queue.enqueueAll(['x', 'y'].map((id) => ({ id, payload: id, key: 'a' })))
      start(fleet, { keyLimits: () => wait(500).then(() => null) }, {}, ({ id }) => fleet.call(1, id))
      await wait(100)
      await queue.cancel('x')
      await wait(2_000)
      expect(fleet.calls).toMatchObject([{ key: 'y' }])
    }))

  it('lets no late answer replace a newer one', () =>
    onFleet(async (fleet) => {
      await fleet.fill(many(40, 'a'))
      start(fleet, { keyLimits: () => (fleet.now < 4_000 ? wait(7_000).then(() => plan(100)) : undefined) })
      await wait(9_000)
      expect(peakOf(fleet.calls, 1_000)).toBe(2)
    }))
})

it.each([
  [{ name: undefined }, 'rateLimit.name'],
  [{ by: undefined }, 'rateLimit.by'],
  [{ limitsFrom: () => 5 }, 'rateLimit.limitsFrom'],
])('limitsFrom refuses %o', (wrong, field) => {
  const options = { name: 'api', by: () => 'a', limit: 1, perMs: 1, limitsFrom: { keyLimits: never }, ...wrong }
  expect(() => rateLimit(options)).toThrow(expect.objectContaining({ code: 'ERR_MILLRACE_INVALID_OPTION', field }))
})
