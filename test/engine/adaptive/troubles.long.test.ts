/** `adaptive` beside failures, hanging calls, troubled tenants, and the features that leave lanes idle. */
import { adaptive, mapPayload, mergeMap, pipe, RetryAfter, rateLimit, run, runWorker } from 'millrace'
import { describe, expect, it } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { pass } from '../../support/fake-clock.ts'
import { CALL_MS, scene, UNAVAILABLE } from './scene.ts'

const hang = () => new Promise(() => {})
const refuse = () => pass(100).then(() => Promise.reject(UNAVAILABLE))

describe('a service that refuses its seventh call', () => {
  it.each([
    ['throws', refuse, () => undefined],
    ['throws a RetryAfter', () => Promise.reject(new RetryAfter(500)), () => undefined],
    ['requeues by hand', (delivery) => pass(100).then(() => delivery.requeue()), () => undefined],
    ['throws for three tenants', refuse, (n) => `tenant ${n % 3}`],
    ['throws, and each message has its own key', refuse, String],
  ])('gets about six if the handler %s', (_, onRefusal, keyOf) =>
    scene({}, async ({ queue, work, service, rateFor }) => {
      let refused = 0
      await queue.enqueueAll(range(900).map((payload) => ({ payload, key: keyOf(payload) })))
      work((delivery) => (service.inside < 6 ? service.call() : ++refused && onRefusal(delivery)))
      expect(await rateFor(120)).toBeGreaterThan(5)
      expect(refused / service.done).toBeLessThan(0.08)
    }),
  )
})

describe('calls that hang', () => {
  it.each([2, 4])('%i of the first four do not keep the step from its max', (count) =>
    scene({}, async ({ send, work, service, rateFor }) => {
      await send(1_500)
      work(({ payload }) => (payload < count ? hang() : service.call()))
      await rateFor(60)
      expect(service.peak).toBe(16 - count)
    }),
  )

  it('the timeouts of one tenant do not keep the limit from rising, even without isolateKeys', () =>
    scene({ perKey: {} }, async ({ send, work, limit }) => {
      for (const key of ['anna', 'ben', 'cleo']) await send(400, key)
      work(({ key }) => pass(key === 'anna' ? 400 : 8), { timeoutMs: 390 })
      await pass(5_001)
      expect(limit()).toBe(16)
    }))

  it('a service that hangs altogether gets only a few more calls', () =>
    scene({}, async ({ queue, send, work, rateFor }) => {
      await send(100)
      work(hang, { concurrency: adaptive({ max: 100 }) })
      await rateFor(600)
      expect(await queue.stats()).toMatchObject({ claimed: 9 })
    }))
})

describe('under isolateKeys', () => {
  it('a lone key raises the limit, although lanes stay free', () =>
    scene({ perKey: {} }, async ({ send, work, service, limit, rateFor }) => {
      await send(1_000, 'anna')
      work(service.call, { isolateKeys: true })
      await rateFor(40)
      expect([limit(), service.peak < 16]).toEqual([16, true])
    }))

  const saturated = () => {
    let freeAt = 0
    return () => {
      freeAt = Math.max(freeAt, Date.now()) + 2 * CALL_MS
      return pass(freeAt - Date.now())
    }
  }
  const troubles = {
    fails: () => refuse,
    hangs: () => hang,
    'is slow': () => () => pass(20 * CALL_MS),
    'has a saturated endpoint': saturated,
    'waits in its lanes': () => () => Promise.reject(new RetryAfter(20_000, { inPlace: true })),
  }
  describe.each([0, 40])('from second %i', (from) => {
    it.each(Object.entries(troubles))('a tenant that %s leaves the others their rate', async (_, makeTrouble) => {
      const rates: number[] = []
      for (const concurrency of [12, adaptive({ max: 12 })])
        await scene({ perKey: {} }, async ({ send, work, service, rateFor }) => {
          for (const key of ['anna', 'ben', 'cleo']) await send(700, key)
          const [trouble, troubleAt] = [makeTrouble(), Date.now() + from * CALL_MS]
          const handler = ({ key }) => (key === 'anna' && Date.now() >= troubleAt ? trouble() : service.call())
          work(handler, { concurrency, isolateKeys: true, timeoutMs: 60_000 })
          await rateFor(80)
          rates.push(await rateFor(40))
        })
      expect(rates[1] / rates[0]).toBeGreaterThan(0.75)
    })
  })
})

it('calls wait out an outage in their lanes, repeat no stage, and the rate is soon back', () =>
  scene({}, async ({ queue, send, service, sink, rateFor }) => {
    let isDown = false
    const paid: number[] = []
    await send(1_200)
    const pay = mapPayload((n: number) => paid.push(n), { concurrency: 2 })
    const ship = mergeMap(() => (isDown ? refuse() : service.call()), adaptive({ max: 16 }))
    void runWorker(pipe(queue.source(), pay, ship), { ...sink, handleSignals: false })
    await rateFor(40)
    isDown = true
    await rateFor(300)
    isDown = false
    while ((await rateFor(1)) === 0);
    expect(await rateFor(25)).toBeGreaterThan(8)
    expect(await rateFor(20)).toBeGreaterThan(13)
    expect(paid.length).toBe(new Set(paid).size)
    expect(await queue.stats()).toMatchObject({ dead: 0 })
  }))

it('a pause of the queue costs no lane', () =>
  scene({}, async ({ queue, send, work, service, rateFor }) => {
    await send(1_000)
    work(service.call)
    await rateFor(40)
    await queue.pause()
    await rateFor(600)
    await queue.resume()
    expect(await rateFor(10)).toBeGreaterThan(13)
  }))

it('downstream of a rateLimit, the step reaches that rate and stops rising', () =>
  scene({}, async ({ queue, send, service, sink, limit, rateFor }) => {
    await send(1_000)
    const quota = rateLimit({ limit: 6, perMs: CALL_MS })
    void run(pipe(queue.source(), quota, mergeMap(service.call, adaptive({ max: 200 }))), sink)
    expect(await rateFor(150)).toBeGreaterThan(5.5)
    expect(limit()).toBeLessThanOrEqual(32)
  }))

it.each([0, 40])('if the only tenant waits in its lanes from second %i, a new tenant still gets a lane', (from) =>
  scene({ perKey: {} }, async ({ send, work, service, rateFor }) => {
    const troubleAt = Date.now() + from * CALL_MS
    const later = new RetryAfter(2_000, { inPlace: true })
    await send(1_000, 'anna')
    work(({ key }) => (key === 'anna' && Date.now() >= troubleAt ? Promise.reject(later) : service.call()), {
      isolateKeys: true,
    })
    await rateFor(100)
    await send(10, 'ben')
    expect(await rateFor(2)).toBeGreaterThan(0)
  }),
)
