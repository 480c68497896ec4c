/**
 * Limits on claims, which the store keeps for all processes: keys that take turns, `concurrency`, `maxClaimed` and `rate`.
 */

import assert from 'node:assert/strict'
import type { Claim, NewMessage, Rate, SharedSettings } from '../../src/contract/driver/driver.ts'
import { InvalidOptionError } from '../../src/contract/errors/errors.ts'
import { DEFAULT_SETTINGS } from '../../src/contract/settings/settings.ts'
import { type Concern, having, type Scenario, scenario, waitingScenario } from '../kit.ts'
import type { Time } from '../time.ts'
import { range } from '../wait.ts'
import { onStage, type Stage } from './lifecycle-stage.ts'

export const TURNS = { perKey: { concurrency: null, whenFailed: 'wait' } } as const
export const IN_ORDER = { perKey: { concurrency: 1, whenFailed: 'wait' } } as const
const DROPPING = { ...TURNS, limits: { ...DEFAULT_SETTINGS.limits, maxLength: 3, whenFull: 'dropOldest' } } as const
const HOUR_MS = 3_600_000

export function limited(
  title: string,
  settings: Partial<SharedSettings>,
  play: (stage: Stage) => Promise<void>,
): Scenario {
  return scenario(title, (bench) => onStage(bench, settings, play))
}

function waiting(
  title: string,
  settings: Partial<SharedSettings>,
  play: (stage: Stage, time: Time) => Promise<void>,
): Scenario {
  return waitingScenario(title, (bench) => onStage(bench, settings, (stage) => play(stage, bench)))
}

/** Stores messages in this order. The first letter of an id is the key of the message, and `-` stands for none. */
export function put(stage: Stage, ids: readonly string[], more: Partial<NewMessage> = {}): Promise<unknown> {
  return stage.put(...ids.map((id) => ({ ...more, id, ...(id[0] !== '-' && { key: id.charAt(0) }) })))
}

export async function claimIds(stage: Stage, max = 100): Promise<string[]> {
  return (await stage.claim(max)).map(({ id }) => id)
}

/** Says for each ready message why nobody can claim it. */
export async function whyOf(stage: Stage, ...ids: readonly string[]): Promise<unknown[]> {
  const found = await Promise.all(ids.map((id) => stage.driver.explain(id)))
  return found.map((each) => (each.state === 'limited' ? each.limit : each.state))
}

const retry = (stage: Stage, claim: Claim, delayMs: number) =>
  stage.settle(claim, { kind: 'requeue', delayMs, countAttempt: true })

const TURNS_OF_KEYS: readonly Scenario[] = [
  limited('the keys take turns, in one claim as in many', TURNS, async (stage) => {
    await put(stage, ['a1', 'a2', 'a3', 'b1', 'b2', 'c1'])
    assert.deepEqual(await claimIds(stage, 1), ['a1'])
    assert.deepEqual(await claimIds(stage, 1), ['b1'])
    assert.deepEqual(await claimIds(stage), ['c1', 'a2', 'b2', 'a3'])
  }),

  limited('a new key comes at its next turn, however many messages another key has', TURNS, async (stage) => {
    await put(
      stage,
      range(200).map((n) => `a${n}`),
    )
    await stage.claim(50)
    await put(stage, ['b1', 'b2', 'c1'])
    assert.deepEqual(await claimIds(stage, 5), ['a50', 'b1', 'c1', 'a51', 'b2'])
  }),

  limited('a key keeps its turn when its new message pushes out its only one', DROPPING, async (stage) => {
    await put(stage, ['a1', 'b1', 'a2'])
    await stage.claim(1)
    await put(stage, ['b2'])
    assert.deepEqual(await claimIds(stage), ['b2', 'a2'])
  }),

  limited('a key whose single messages follow each other does not hold up another key', TURNS, async (stage) => {
    await put(stage, ['a1', 'a2', 'a3', 'a4'])
    const claimed: string[] = []
    for (const n of range(6)) {
      await put(stage, [`b${n}`])
      const claim = await stage.one()
      claimed.push(claim.id)
      await stage.settle(claim, { kind: 'ack' })
    }
    assert.deepEqual(
      claimed.map((id) => id[0]),
      ['a', 'b', 'a', 'b', 'a', 'b'],
    )
  }),

  limited('an urgent message comes first, whichever key had the last turn', TURNS, async (stage) => {
    await put(stage, ['a1', 'b1'], { priority: 5 })
    await put(stage, ['a2', 'a3'])
    assert.deepEqual(await claimIds(stage), ['a2', 'a3', 'b1', 'a1'])
  }),

  limited('messages without a key take turns as if they had one', TURNS, async (stage) => {
    await put(stage, ['-1', '-2', '-3', 'a1', 'a2'])
    assert.deepEqual(await claimIds(stage), ['-1', 'a1', '-2', 'a2', '-3'])
  }),
]

const CONCURRENCY: readonly Scenario[] = [
  limited(
    'as many messages of a key are claimed at once as `concurrency` allows',
    { perKey: { ...TURNS.perKey, concurrency: 2 } },
    async (stage) => {
      await put(stage, ['a1', 'a2', 'a3', 'a4', 'b1', '-1', '-2', '-3'])
      const claims = await stage.claim(100)
      assert.deepEqual(claims.map(({ id }) => id).sort(), ['-1', '-2', '-3', 'a1', 'a2', 'b1'])
      assert.equal((await stage.driver.stats()).limited, 2)
      assert.deepEqual(await whyOf(stage, 'a3', 'a4'), ['perKey', 'perKey'])
      await stage.settle(claims.find(({ id }) => id === 'a2') as Claim, { kind: 'ack' })
      assert.deepEqual(await whyOf(stage, 'a3', 'a4'), ['ready', 'ready'])
      assert.deepEqual(await claimIds(stage), ['a3'])
    },
  ),

  ...(['ack', 'dead-letter', 'release', 'cancel', 'purge'] as const).map((way) =>
    limited(`the next message of a key can start after a ${way} of the last one`, IN_ORDER, async (stage) => {
      await put(stage, ['a1', 'a2'])
      const claim = await stage.one()
      assert.deepEqual(await claimIds(stage), [])
      if (way === 'purge') await stage.driver.purge(['claimed'], 1, stage.token())
      else if (way === 'dead-letter') await stage.settle(claim, { kind: way, reason: 'no' })
      else if (way === 'ack') await stage.settle(claim, { kind: way })
      else {
        if (way === 'cancel') await stage.driver.cancel('a1', stage.token())
        await stage.settle(claim, { kind: 'release', delivered: true })
      }
      assert.deepEqual(await claimIds(stage), [way === 'release' ? 'a1' : 'a2'])
    }),
  ),

  waiting('a message that waits for its retry keeps the place of its key', IN_ORDER, async (stage, time) => {
    await put(stage, ['a1', 'a2', 'b1'])
    await time.briefly(async () => {
      await retry(stage, await stage.one(), time.briefMs)
      assert.deepEqual(await claimIds(stage), ['b1'])
      assert.deepEqual(await whyOf(stage, 'a1', 'a2'), ['delayed', 'perKey'])
    })
    await time.pass(time.briefMs + 10)
    assert.deepEqual(await claimIds(stage), ['a1'])
  }),

  waiting(
    "with whenFailed 'pass' a message that waits for its retry lets the others of its key go on",
    { perKey: { concurrency: 1, whenFailed: 'pass' } },
    async (stage, time) => {
      await put(stage, ['a1', 'a2', 'a3'])
      await retry(stage, await stage.one(), 60)
      const second = await stage.one()
      assert.equal(second.id, 'a2')
      await time.pass(70)
      await stage.settle(second, { kind: 'ack' })
      assert.deepEqual(await claimIds(stage), ['a3'])
    },
  ),

  limited('a message that was put off before its first try does not hold up its key', IN_ORDER, async (stage) => {
    await put(stage, ['a1'], { delayMs: HOUR_MS })
    await put(stage, ['a2'])
    assert.deepEqual(await claimIds(stage), ['a2'])
  }),
]

const MAX_CLAIMED: readonly Scenario[] = [
  limited('as many messages are claimed at once as `maxClaimed` allows', {}, async (stage) => {
    await stage.limit({ maxClaimed: 2 })
    await put(stage, ['a1', 'a2', 'b1', 'b2'])
    const [first] = await stage.claim(100)
    assert.deepEqual(await claimIds(stage), [])
    await stage.has({ ready: 2, claimed: 2, limited: 2, enqueuedTotal: 4 })
    assert.deepEqual(await whyOf(stage, 'b1'), ['maxClaimed'])
    await stage.settle(first as Claim, { kind: 'requeue', delayMs: HOUR_MS, countAttempt: true })
    assert.deepEqual(await claimIds(stage), ['b1'])
  }),
]

const RATE: Rate = { limit: 2, perMs: HOUR_MS, perKey: false }

const RATES: readonly Scenario[] = [
  waiting('as many messages start in a time as `rate` allows', {}, async (stage, time) => {
    await stage.driver.configure({ rate: { ...RATE, perMs: time.briefMs } })
    await put(stage, ['a1', 'a2', 'a3', 'a4'])
    const dueMs = await time.briefly(async () => {
      const first = await stage.claim(100)
      for (const claim of first) await stage.settle(claim, { kind: 'ack' })
      const { claims, limited: isLimited, nextDueMs = 0 } = await stage.reply(100)
      assert.deepEqual([first.length, claims, isLimited], [2, [], true])
      assert.deepEqual(await whyOf(stage, 'a3'), ['rate'])
      return nextDueMs
    })
    assert.ok(dueMs > 0 && dueMs <= time.briefMs + 1, `the next start is in ${dueMs} ms`)
    await time.pass(dueMs + 1)
    assert.deepEqual(await claimIds(stage), ['a3', 'a4'])
  }),

  limited(
    'a start that nobody has seen does not count towards the rate, but a retry does',
    { rate: RATE },
    async (stage) => {
      await put(stage, ['a1'])
      for (const delivered of [false, false, false, true, true])
        await stage.settle(await stage.one(), { kind: 'release', delivered })
      assert.deepEqual(await claimIds(stage), [])
    },
  ),

  limited(
    'with `perKey` each key has its own rate',
    { rate: { limit: 1, perMs: HOUR_MS, perKey: true } },
    async (stage) => {
      await put(stage, ['a1', 'a2', 'b1', '-1', '-2'])
      for (const claim of await stage.claim(100)) await stage.settle(claim, { kind: 'ack' })
      assert.deepEqual(await whyOf(stage, 'a2', 'b1', '-2'), ['rate', 'done', 'done'])
      await put(stage, ['b2', 'c1'])
      assert.deepEqual(await claimIds(stage), ['c1'])
    },
  ),
]

const COOLDOWNS: readonly Scenario[] = [
  limited('a release with `restMs` lets the queue rest, and counts no attempt', {}, async (stage) => {
    await put(stage, ['a1', 'b1'])
    await stage.settle(await stage.one(), { kind: 'release', delivered: true, restMs: HOUR_MS })
    assert.deepEqual(await claimIds(stage), [])
    assert.deepEqual(await whyOf(stage, 'a1', 'b1'), ['retryAfter', 'retryAfter'])
    await stage.has({ ready: 2, limited: 2, enqueuedTotal: 2 })
    await stage.driver.resume()
    const [claim] = await stage.claim(100)
    assert.deepEqual([claim?.id, claim?.attempt, claim?.deliveryCount], ['a1', 1, 2])
  }),

  waiting('if keys take turns, only the key of the message has a cooldown', TURNS, async (stage, time) => {
    await put(stage, ['a1', 'a2', 'b1'])
    const [first, , second] = await stage.claim(3)
    await stage.settle(first as Claim, { kind: 'release', delivered: true, restMs: HOUR_MS })
    await stage.settle(second as Claim, { kind: 'release', delivered: true, restMs: 50 })
    await put(stage, ['b2'])
    await time.pass(60)
    assert.deepEqual(await claimIds(stage), ['b2'])
    assert.deepEqual(await whyOf(stage, 'a1', 'a2'), ['retryAfter', 'retryAfter'])
    await stage.driver.resume('a')
    assert.deepEqual(await claimIds(stage), ['a1', 'a2'])
  }),

  waiting('a cooldown ends by itself', {}, async (stage, time) => {
    await put(stage, ['a1'])
    const { nextDueMs = 0 } = await time.briefly(async () => {
      await stage.settle(await stage.one(), { kind: 'release', delivered: true, restMs: time.briefMs })
      return stage.reply(1)
    })
    assert.ok(nextDueMs > 0 && nextDueMs <= time.briefMs + 1, `it ends in ${nextDueMs} ms`)
    await time.pass(nextDueMs + 1)
    assert.deepEqual(await claimIds(stage), ['a1'])
  }),
]

const PAUSES: readonly Scenario[] = [
  limited('a paused key holds back its messages alone, also new ones', TURNS, async (stage) => {
    await stage.driver.pause('a')
    await put(stage, ['a1', 'b1'])
    assert.deepEqual(await claimIds(stage), ['b1'])
    assert.deepEqual(await whyOf(stage, 'a1'), ['paused'])
    await stage.has({ ready: 1, claimed: 1, limited: 1, enqueuedTotal: 2 })
    await stage.driver.resume('a')
    assert.deepEqual(await claimIds(stage), ['a1'])
  }),

  ...[undefined, 'a'].map((key) =>
    limited(
      `a resume that keeps the pause of ${key ? 'a key' : 'the queue'} ends only its cooldown`,
      key ? TURNS : {},
      async (stage) => {
        await put(stage, ['a1'])
        await stage.settle(await stage.one(), { kind: 'release', delivered: true, restMs: HOUR_MS })
        await stage.driver.resume(key, 'keep')
        await stage.settle(await stage.one(), { kind: 'release', delivered: true })
        await stage.driver.pause(key)
        await stage.driver.resume(key, 'keep')
        assert.deepEqual(await whyOf(stage, 'a1'), ['paused'])
      },
    ),
  ),

  ...[undefined, 'a'].map((key) =>
    limited(
      `a resume of ${key ? 'a key' : 'the queue'} that names the pauses leaves a later one`,
      key ? TURNS : {},
      async (stage) => {
        const { driver } = stage
        if (!driver.resumeUnlessPausedAgain) return
        await put(stage, ['a1'])
        for (const verb of ['pause', 'resume', 'pause', 'pause'] as const) await driver[verb](key)
        assert.equal((await driver.stats()).pausesTotal, 2)
        assert.deepEqual([await driver.resumeUnlessPausedAgain(key, 1), await claimIds(stage)], [false, []])
        assert.deepEqual([await driver.resumeUnlessPausedAgain(key, 2), await claimIds(stage)], [true, ['a1']])
      },
    ),
  ),

  limited('pausedKeys lists a key without a message, but none in a cooldown', TURNS, async (stage) => {
    const { driver } = stage
    if (!driver.pausedKeys) return
    await put(stage, ['a1', 'b1'])
    await stage.settle(await stage.one(), { kind: 'release', delivered: true, restMs: HOUR_MS })
    for (const key of ['b', 'c', 'd']) await driver.pause(key)
    await driver.resume('d')
    assert.deepEqual((await driver.pausedKeys(10)).toSorted(), ['b', 'c'])
    assert.equal((await driver.pausedKeys(1)).length, 1)
    await driver.configure({ perKey: null })
    await driver.configure(TURNS)
    assert.deepEqual(await driver.pausedKeys(10), [])
  }),

  limited('a queue whose keys take no turns refuses to pause one', {}, async (stage) => {
    await assert.rejects(stage.driver.pause('a'), InvalidOptionError)
  }),
]

const CHANGES: readonly Scenario[] = [
  limited('changed limits on claims hold at once', {}, async (stage) => {
    const configure = (changes: Partial<SharedSettings>) => stage.driver.configure(changes)
    await put(stage, ['a1', 'a2', 'a3', 'a4', 'a5', 'b1', 'b2', 'b3'])
    assert.deepEqual(await claimIds(stage, 1), ['a1'])
    await configure(IN_ORDER)
    assert.deepEqual(await claimIds(stage), ['b1'])
    await configure({ perKey: { concurrency: 2, whenFailed: 'wait' } })
    assert.deepEqual(await claimIds(stage), ['a2', 'b2'])
    assert.equal((await stage.driver.stats()).limited, 4)
    await configure({ perKey: null, rate: { limit: 1, perMs: HOUR_MS, perKey: false } })
    assert.deepEqual(await claimIds(stage), ['a3'])
    await configure({ rate: { limit: 2, perMs: HOUR_MS, perKey: false } })
    assert.deepEqual(await claimIds(stage), ['a4'])
    await configure({ rate: null })
    assert.deepEqual(await claimIds(stage), ['a5', 'b3'])
  }),

  ...Object.entries({ perKey: TURNS, 'rate.perKey': { rate: { limit: 9, perMs: HOUR_MS, perKey: true } } }).map(
    ([name, turns]) =>
      limited(`a queue with \`${name}\` obeys \`ageing\`, or refuses it`, turns, async (stage) => {
        const answer = await stage.driver.configure({ ageing: { stepMs: 1, cap: 9 } }).catch((error) => error)
        await put(stage, ['a1', 'a2'])
        await put(stage, ['b1'], { priority: 9 })
        const order = answer instanceof InvalidOptionError ? ['a1', 'a2', 'b1'] : ['a1', 'b1', 'a2']
        assert.deepEqual(await claimIds(stage), order)
      }),
  ),
]

export const claimLimits: Concern = {
  name: 'limits on claims',
  needs: having('claimLimits'),
  scenarios: [...TURNS_OF_KEYS, ...CONCURRENCY, ...MAX_CLAIMED, ...RATES, ...COOLDOWNS, ...PAUSES, ...CHANGES],
}
