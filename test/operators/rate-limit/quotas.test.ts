/** The quota of one key, on a clock that the test moves. The test also answers each request of a shared quota. */
import { describe, expect, it, vi } from 'vitest'
import { RatePayment, UNTIL_WOKEN } from '../../../src/engine/step/rates/rate-window.ts'
import { BookingLine } from '../../../src/operators/rate-limit/booking-line.ts'
import { Limit } from '../../../src/operators/rate-limit/limit.ts'
import { LocalQuota } from '../../../src/operators/rate-limit/local-quota.ts'
import { SharedQuota } from '../../../src/operators/rate-limit/shared-quota.ts'
import { HandClock } from '../../support/hand-clock.ts'
import { upTo } from '../../support/pipelines.ts'

const TERMS = { limit: 10, perMs: 1_000, burst: 1 }
const HIGH = { limit: 1_000 }
const MARGIN_MS = 26
const STORE_NOW = 7_000

function shared(terms = {}, key?: string) {
  const [clock, requests, pending] = [new HandClock(), [], []]
  const book = (_, requestOf) =>
    new Promise((resolve, reject) => {
      const request = requestOf(`${requests.length}`)
      requests.push(request)
      pending.push({ resolve, reject, request, sentAt: clock.now() })
    })
  const store = { clock, tripMs: 0, isInUse: true, line: new BookingLine(), book, checkName() {}, warn: vi.fn() }
  const quota = new SharedQuota({ ...TERMS, ...terms }, store, key)
  const delayMs = (gate: string, cost = 1): number => quota[gate].delayMs(cost, clock.now())
  /** Answers the oldest open request, by default with a grant. */
  async function answer(reply = {}) {
    const { resolve, reject, ...sent } = pending.shift()
    if (reply instanceof Error) reject(reply)
    else
      resolve({ now: STORE_NOW, isGranted: true, waitMs: 0, cooldownMs: 0, answeredAt: clock.now(), ...sent, ...reply })
    await clock.yieldToEventLoop()
  }
  function ask(gate: string, reply = {}, cost = 1) {
    delayMs(gate, cost)
    return answer(reply)
  }
  return { quota, clock, store, requests, delayMs, answer, ask }
}

describe('a local quota', () => {
  it('blocks both values and calls during a cooldown', () => {
    const quota = new LocalQuota(TERMS)
    quota.coolDown(500, 100)
    expect([quota.passes.delayMs(1, 200), quota.calls.delayMs(1, 200)]).toEqual([400, 400])
    expect([quota.isIdle(599), quota.isIdle(600)]).toEqual([false, true])
  })

  it.each(['passes', 'calls'])('is idle a window after the last of its %s, unless a turn still waits', (gate) => {
    const [quota, clock] = [new LocalQuota(TERMS), new HandClock()]
    const endsAt = clock.now() + 1_000
    quota[gate].add(10, clock.now())
    const turn = new RatePayment([[quota[gate], 1]], clock)
    expect(quota.isIdle(endsAt - 1)).toBe(false)
    turn.wait(() => {})
    expect(quota.isIdle(endsAt)).toBe(false)
    turn.leave()
    expect(quota.isIdle(endsAt)).toBe(true)
  })
})

it.each([
  [0, 1_000],
  [600, 1_200],
])('a limit that has found %i of 1,000 keys busy looks for idle keys again beyond %i', (busy, next) => {
  const limit = new Limit({ name: 'api', kind: 'limit' }, TERMS, undefined, undefined)
  for (const n of upTo(1_000)) limit.quotaOf(`old ${n}`, 0).coolDown(n < busy ? 99 : 0, 0)
  const [idle] = upTo(next - busy).map((n) => limit.quotaOf(`new ${n}`, 0))
  expect(limit.quotaOf('new 0', 0)).toBe(idle)
  limit.quotaOf('one more', 0)
  expect(limit.quotaOf('new 0', 0)).not.toBe(idle)
})

describe('a shared quota', () => {
  it('is not idle while a call waits, and warns of a failed request only then', async () => {
    const { quota, clock, store, answer } = shared()
    const [turn, error] = [new RatePayment([[quota.calls, 1]], clock), new Error('down')]
    turn.wait(() => {})
    await answer(error)
    expect(quota.isIdle(clock.now())).toBe(false)
    clock.advance(500)
    turn.leave()
    await answer(error)
    expect([quota.isIdle(clock.now()), store.warn.mock.calls]).toEqual([true, [[error]]])
  })

  it('is not idle until its longest cooldown has ended, or the store has confirmed that one', async () => {
    const { quota, clock, answer } = shared()
    const now = clock.now()
    quota.coolDown(100, now)
    quota.coolDown(500, now)
    await answer()
    expect([quota.isIdle(now + 499), quota.isIdle(now + 500)]).toEqual([false, true])
    await answer()
    expect(quota.isIdle(now)).toBe(true)
  })

  it.each(['passes', 'calls'])('voids the grant for its %s at a cooldown, before the store answers', async (gate) => {
    const { quota, clock, requests, delayMs, ask } = shared()
    await ask(gate)
    expect(delayMs(gate)).toBe(0)
    quota.coolDown(100, clock.now())
    expect(requests[1]).toStrictEqual({ spent: [], cooldownMs: 100 })
    expect(delayMs(gate)).toBe(UNTIL_WOKEN)
  })

  it.each([
    ['passes', 'the request', 30],
    ['calls', 'the answer', 40],
  ])('counts the wait of its %s from %s', async (gate, _, leftMs) => {
    const { clock, delayMs, answer } = shared()
    delayMs(gate)
    clock.advance(10)
    await answer({ waitMs: 40 })
    expect(delayMs(gate)).toBe(leftMs)
  })

  it('may book the next turn at once after a grant that lies far ahead', async () => {
    const { requests, delayMs, ask } = shared()
    await ask('passes', { waitMs: 1_900 })
    expect([delayMs('passes', 2), requests.length]).toEqual([UNTIL_WOKEN, 2])
  })

  it.each([
    ['passes', 10_000, 0, 9_000],
    ['passes', 10_000, 0.5, 8_500],
    ['calls', 1_000, 0, 975],
    ['calls', 1_000, 1, 950],
    ['calls', 10_000, 0, 2_000],
  ])(
    'whose %s are refused for %i ms, and which draws %d, asks again in %i ms',
    async (gate, waitMs, random, pauseMs) => {
      const { clock, delayMs, ask } = shared()
      clock.random = () => random
      await ask(gate, { isGranted: false, waitMs })
      expect(delayMs(gate)).toBe(pauseMs)
    },
  )

  it.each([
    ['without a key', ['turn'], undefined, 'passes'],
    ['with a key', ['turn', 'permit'], 'a', 'passes'],
    ['for a loop', ['turn', 'permit'], undefined, 'passesAsCalls'],
  ])('lets a value %s wait for %j', async (_, kinds, key, gate) => {
    const { requests, delayMs, ask } = shared({}, key)
    for (const _ of kinds) await ask(gate)
    expect([delayMs(gate), requests.map(({ wish }) => wish.kind)]).toEqual([0, kinds])
  })

  it('is due earlier by its burst and by 40 ms of slack, and saves up no more', () => {
    const { quota } = shared({ burst: 3 })
    expect(quota.dueAt(1_000)).toBe(760)
    quota.passes.add(2, 1_000)
    quota.passes.add(3, 1_000)
    expect([quota.dueAt(1_000), quota.dueAt(5_000)]).toEqual([1_260, 4_760])
  })

  it('books nothing for a free value after a cooldown', () => {
    const { quota, clock, requests, delayMs } = shared(HIGH)
    quota.coolDown(1, clock.now())
    delayMs('passes', 0)
    expect(requests[1].wish).toMatchObject({ kind: 'turn', cost: 0 })
  })
})

describe('a permit', () => {
  it('that stays unused is given back just after its end, by a timer that keeps no process alive', async () => {
    const { clock, requests, ask } = shared()
    const after = vi.spyOn(clock, 'after')
    await ask('calls', { waitMs: 30 })
    expect(after.mock.calls).toEqual([[46, expect.any(Function), { unref: true }]])
    clock.advance(46)
    expect(requests[1]).toEqual({ spent: [{ id: '0', cost: 0, until: STORE_NOW + 45 + MARGIN_MS }] })
  })

  it('that is used up leaves no timer, and is reported with the next request', async () => {
    const { quota, clock, requests, delayMs, ask } = shared()
    await ask('calls')
    clock.advance(5)
    quota.calls.add(1, clock.now())
    delayMs('passes')
    expect([clock.pending, requests[1].spent]).toEqual([0, [{ id: '0', cost: 1, until: STORE_NOW + 5 + MARGIN_MS }]])
  })

  it.each([
    [15, 15],
    [16, 30],
  ])('that is given up after %i ms is followed by one of %i ms', async (ms, validMs) => {
    const { clock, requests, delayMs, ask } = shared()
    await ask('calls')
    clock.advance(ms)
    delayMs('calls', 2)
    expect(requests.at(-1).wish.validMs).toBe(validMs + MARGIN_MS)
  })

  it('lasts two seconds at most, however many have stayed unused', async () => {
    const { clock, store, requests, ask } = shared()
    store.isInUse = false
    for (const _ of upTo(10)) {
      await ask('calls')
      clock.advance(3_000)
    }
    expect(requests.map(({ wish }) => wish.validMs - MARGIN_MS)).toEqual([
      15, 30, 60, 120, 240, 480, 960, 1_920, 2_000, 2_000,
    ])
  })

  it.each([
    [15, 6],
    [16, 3],
  ])('that is booked %i ms after one of cost 3 covers a cost of %i', async (ms, cost) => {
    const { quota, clock, requests, delayMs, ask } = shared(HIGH)
    await ask('calls', {}, 3)
    quota.calls.add(3, clock.now())
    clock.advance(ms)
    delayMs('calls')
    expect(requests[1].wish.cost).toBe(cost)
  })
})
