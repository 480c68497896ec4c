/** The waits for the cooldowns of one step. The test moves the clock, so it can look between the end of a cooldown and its timer. */

import { type Delivery, drain, mergeMap, pipe, RetryAfter, retryInPlace } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it, vi } from 'vitest'
import { CooldownWaits } from '../../../src/engine/recovery/cooldowns/cooldown-waits.ts'
import { HandClock } from '../../support/hand-clock.ts'
import { quiet, wait } from '../../support/pipelines.ts'

/** Begins a cooldown of so many milliseconds for each key. */
function cooling(msByKey: Record<string, number>) {
  const [clock, cooldowns] = [new HandClock(), new CooldownWaits()]
  const start = clock.now()
  const queue = { name: 'orders', clock, settings: { perKey: {} } }
  function claimOf(key: string) {
    const over = Promise.withResolvers<void>()
    const held = { queue, claim: { key }, isHeld: true, whenOver: () => over.promise, end }
    function end() {
      held.isHeld = false
      over.resolve()
      return clock.yieldToEventLoop()
    }
    return held
  }
  function waitFor(...keys: string[]) {
    const wait = { claims: keys.map(claimOf), announced: [], isOver: false }
    const over = cooldowns.wait(wait.claims, (until) => wait.announced.push(until - start))
    return Object.assign(wait, { over: over.then(() => Object.assign(wait, { isOver: true })) })
  }
  function pass(ms: number) {
    clock.advance(ms)
    return clock.yieldToEventLoop()
  }
  for (const [key, ms] of Object.entries(msByKey)) cooldowns.begin(claimOf(key), ms, false)
  return { clock, cooldowns, claimOf, waitFor, pass }
}

it.each([
  { a: 10, b: 30 },
  { a: 30, b: 10 },
  { a: 30, b: 30 },
])('a wait for %j announces the last end once, and lasts until then', async (msByKey) => {
  const { waitFor, pass, clock } = cooling(msByKey)
  const wait = waitFor('a', 'b')
  await pass(29)
  expect(wait.isOver).toBe(false)
  await pass(1)
  expect([wait.isOver, wait.announced, clock.pending]).toEqual([true, [30], 0])
})

it('a batch whose cooldowns end together stays ahead of a later call', async () => {
  const { waitFor, pass } = cooling({ a: 10, b: 10 })
  const waits = [waitFor('a', 'b'), waitFor('a')]
  const first = Promise.race(waits.map(({ over }) => over))
  await pass(10)
  expect(await first).toBe(waits[0])
})

it('a wait announces a prolonged cooldown at its old end, although another one still lasts', async () => {
  const { waitFor, pass, cooldowns, claimOf } = cooling({ a: 10, b: 20 })
  const wait = waitFor('a', 'b')
  cooldowns.begin(claimOf('a'), 50, false)
  await pass(10)
  expect(wait).toMatchObject({ announced: [20, 50], isOver: false })
})

it('a wait goes on if a key whose cooldown has ended cools down again', async () => {
  const { waitFor, pass, cooldowns, claimOf } = cooling({ a: 10, b: 20 })
  const wait = waitFor('a', 'b')
  await pass(15)
  cooldowns.begin(claimOf('a'), 25, false)
  await pass(24)
  expect(wait).toMatchObject({ announced: [20, 40], isOver: false })
  await pass(1)
  expect(wait.isOver).toBe(true)
})

it('each claim that ends takes its cooldown and its timer out of the wait', async () => {
  const { waitFor, clock } = cooling({ a: 30, b: 20, c: 10 })
  const wait = waitFor('a', 'b', 'c')
  for (const [index, delays] of [[10, 20], [10], []].entries()) {
    await wait.claims[index].end()
    expect(clock.delays).toEqual(delays)
  }
  expect(wait).toMatchObject({ announced: [30, 20, 10], isOver: true })
})

it('claims that end together cause one announcement', async () => {
  const { claims, announced } = cooling({ a: 30, b: 20, c: 10 }).waitFor('a', 'b', 'c')
  await Promise.all([claims[0].end(), claims[1].end()])
  expect(announced).toEqual([30, 10])
})

it('a wait that loses a claim keeps its place', async () => {
  const { waitFor, pass } = cooling({ a: 10 })
  const waits = [waitFor('a', 'a'), waitFor('a')]
  const first = Promise.race(waits.map(({ over }) => over))
  await waits[0].claims[0].end()
  await pass(10)
  expect(await first).toBe(waits[0])
})

it('a wait that leaves does not take the timer from the others', async () => {
  const { waitFor, clock } = cooling({ a: 10 })
  const waits = [waitFor('a'), waitFor('a')]
  await waits[0].claims[0].end()
  expect(clock.delays).toEqual([10])
})

it('a wait that is over does not join a later cooldown', async () => {
  const { waitFor, pass, cooldowns, claimOf, clock } = cooling({ a: 10 })
  const { claims, announced } = waitFor('a', 'a')
  await pass(10)
  cooldowns.begin(claimOf('a'), 10, false)
  await claims[0].end()
  expect([announced, clock.pending]).toEqual([[10], 0])
})

it.each([
  ['wakes its waits at once', ['a'], [0]],
  ['sets no timer without a wait', [], []],
])('a cooldown that is ended early %s', (_, keys, delays) => {
  const { waitFor, cooldowns, claimOf, clock } = cooling({ a: 10 })
  waitFor(...keys)
  cooldowns.causedBy(claimOf('a')).endNow()
  expect(clock.delays).toEqual(delays)
})

it.each([
  ['holds for a new call while older ones wait for its late timer', ['a'], 1],
  ['is forgotten if no call waits', [], 0],
])('a cooldown that has ended %s', (_, keys, count) => {
  const { waitFor, cooldowns, claimOf, clock } = cooling({ a: 10 })
  waitFor(...keys)
  const end = clock.now() + 10
  vi.spyOn(clock, 'now').mockReturnValue(end)
  expect([cooldowns.of(claimOf('a')).length, cooldowns.isEmpty]).toEqual([count, count === 0])
})

it.each([
  [9, true],
  [10, false],
])('a refusal %i ms into a stored cooldown of 10 ms counts as known to the store: %s', (ms, isStored) => {
  const { cooldowns, claimOf, clock } = cooling({ a: 10 })
  cooldowns.causedBy(claimOf('a')).isStored = true
  clock.advance(ms)
  cooldowns.begin(claimOf('a'), 10, true)
  expect(cooldowns.causedBy(claimOf('a'))).toMatchObject({ isStored, isFinal: true, leftMs: 10 })
})

it('a look-up checks one other cooldown on average, however many keys cool down', () => {
  const { cooldowns, claimOf, clock } = cooling(Object.fromEntries([...'abcdefghij'].map((key) => [key, 10])))
  const now = vi.spyOn(clock, 'now')
  for (let looks = 0; looks < 30; looks += 1) cooldowns.of(claimOf('free'))
  expect(now).toHaveBeenCalledTimes(30)
})

it('a handler runs at once, and again in place, when a resume has ended the cooldown of an earlier RetryAfter', () =>
  marbles(async ({ testQueue, scheduler }) => {
    const queue = testQueue('a', undefined, { latencies: { claim: 's-r' } })
    const errors = [new RetryAfter(1_000), new Error('down')]
    const deliveryCounts: number[] = []
    const work = async ({ deliveryCount }: Delivery<string>) => {
      deliveryCounts.push(deliveryCount)
      await wait(1)
      if (errors.length > 0) throw errors.shift()
    }
    const draining = drain(pipe(queue.source(), retryInPlace({ times: 1 }), mergeMap(work, 1)), quiet)
    await wait(10)
    await queue.resume()
    await draining
    expect(deliveryCounts).toEqual([1, 2, 2])
    expect(scheduler.now()).toBeLessThan(100)
  }))
