/** A service keeps answering 429, as when a credit has run out. */
import { mapPayload, mergeMap, RetryAfter, rateLimit, runWorker } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait } from '../../support/pipelines.ts'

const MINUTE = 60_000

/** `refusalOf` returns the error for a call, or nothing. */
function play(keys: readonly string[], test) {
  return marbles(
    async (helpers) => {
      const { queue, seen } = await numbers(helpers, 0, { perKey: {} })
      await queue.enqueueAll(keys.map((key, payload) => ({ payload, key })))
      async function work(ms, refusalOf, stepsOf = (call) => [mergeMap(call, 8)]) {
        const calls = { refused: [], passed: [] }
        async function call({ key }) {
          const now = helpers.scheduler.now()
          const refusal = refusalOf(now, key)
          calls[refusal ? 'refused' : 'passed'].push(now)
          await wait(100)
          if (refusal) throw refusal
        }
        const options = { signal: stopAt(ms), handleSignals: false, publishReports: false }
        await runWorker(queue.source().pipe(...stepsOf(call)), options)
        return calls
      }
      await test({ work, queue, warnings: seen.warnings })
    },
    { maxFrames: 70 * MINUTE },
  )
}

describe('without a header', () => {
  it.each([
    ['a handler throws it', undefined],
    ['a handler passes it to fail', (call) => [mergeMap((each) => call(each).catch(each.fail), 8)]],
    ['a mapPayload without options throws it', (call) => [mapPayload((_, each) => call(each)), mergeMap(() => {}, 8)]],
  ])('the wait grows to a minute, and the worker warns, if %s', (_, stepsOf) =>
    play(['a'], async ({ work, warnings }) => {
      const { refused, passed } = await work(
        21 * MINUTE + 999,
        (now) => now < 20 * MINUTE && new RetryAfter(null),
        stepsOf,
      )
      expect(refused.length).toBeLessThan(70)
      expect([passed.length, [...new Set(warnings)]]).toEqual([1, ['MILLRACE_STALLED']])
    }),
  )

  it('a success brings the wait back to a second', () =>
    play(['a'], async ({ work, queue, warnings }) => {
      void wait(2 * MINUTE).then(() => queue.enqueue(1, { key: 'a' }))
      const { passed } = await work(3 * MINUTE, (now) => (now < MINUTE || now === 2 * MINUTE) && new RetryAfter(null))
      expect([passed[1], warnings]).toEqual([2 * MINUTE + 1_100, []])
    }))
})

describe('a quota without a header stays in full use', () => {
  /** Allows three calls in two seconds. */
  function quota() {
    const used: number[] = []
    return (now) => {
      const window = Math.floor(now / 2_000)
      used[window] = (used[window] ?? 0) + 1
      return used[window] > 3 && new RetryAfter(null)
    }
  }

  it('by a handler that only polls', () =>
    play(Array(20).fill('a'), async ({ work }) => {
      const poll = (call) => [
        mergeMap((each) => call(each).then(() => each.requeue({ delayMs: 1_000, countAttempt: false })), 2),
      ]
      expect((await work(2 * MINUTE, quota(), poll)).passed.length).toBeGreaterThan(170)
    }))

  it('if some workers always lose the race for that quota', () =>
    play(Array(200).fill(undefined), async ({ work }) => {
      const refusalOf = quota()
      const workers = await Promise.all(upTo(8).map(() => work(2 * MINUTE, refusalOf, (call) => [mergeMap(call, 2)])))
      expect(workers.flatMap(({ passed }) => passed).length).toBeGreaterThan(170)
    }))
})

it('a wait that the service names does not grow', () =>
  play(['a'], async ({ work }) => {
    expect((await work(MINUTE, () => new RetryAfter('1'))).refused).toHaveLength(Math.ceil(MINUTE / 1_100))
  }))

describe('a shared limit', () => {
  const limitedOn = (backend) => (call) => [
    rateLimit({ limit: 100, perMs: 1_000, name: 'api', backend }),
    mergeMap(call, 8),
  ]

  it('closes if all keys are refused, and opens again', () =>
    play(upTo(200).map(String), async ({ work, queue }) => {
      const refusalOf = (now) => now < 2 * MINUTE && new RetryAfter(30_000)
      const { refused, passed } = await work(3 * MINUTE, refusalOf, limitedOn(queue.backend))
      // An open limit lets 800 calls through.
      expect(refused.length).toBeLessThan(160)
      expect(passed).toHaveLength(200)
    }))

  it('delays a healthy key behind 30 refused ones only by seconds', () =>
    play([...upTo(30).map(String), 'healthy'], async ({ work, queue }) => {
      const refusalOf = (_, key) => key !== 'healthy' && new RetryAfter(2 * MINUTE)
      expect((await work(10_000, refusalOf, limitedOn(queue.backend))).passed).toHaveLength(1)
    }))

  it('closes for half a minute at most, even after hundreds of refused keys', () =>
    play(upTo(400).map(String), async ({ work, queue }) => {
      const { refused } = await work(30 * MINUTE, () => new RetryAfter(60 * MINUTE), limitedOn(queue.backend))
      expect(refused).toHaveLength(400)
      expect(Math.max(...refused.slice(1).map((at, index) => at - refused[index]))).toBeLessThan(32_000)
    }))

  it('stays open for keys that are always refused', () =>
    play(upTo(20).map(String), async ({ work, queue }) => {
      await queue.enqueue(0, { key: 'healthy', delayMs: 5 * MINUTE })
      const refusalOf = (_, key) => key !== 'healthy' && new RetryAfter(50_000)
      const { passed } = await work(6 * MINUTE, refusalOf, limitedOn(queue.backend))
      expect(passed[0] - 5 * MINUTE).toBeLessThan(500)
    }))
})
