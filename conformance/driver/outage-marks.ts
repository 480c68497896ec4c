/**
 * The mark of a message that waits for the end of an outage, and what becomes of its time to live and its lost leases.
 */
import assert from 'node:assert/strict'
import type { KeyFailure } from '../../src/contract/driver/driver.ts'
import { type Concern, having, scenario, waitingScenario } from '../kit.ts'
import { isAboutNow, until } from '../time.ts'
import { type End, onStage, type Stage } from './lifecycle-stage.ts'

export const HOUR_MS = 3_600_000
export const RETRY = { kind: 'requeue', delayMs: 0, countAttempt: true } as const
export const POSTPONE = { ...RETRY, countAttempt: false } as const
export const RELEASE: End = { kind: 'release', delivered: true }
export const WAIT = { ...POSTPONE, isWait: true } as const
export const ADVANCE = { newCursor: { bytes: Buffer.from('1') } } as const

/** The end of a call that has failed for `hours`. */
export function outage(delayMs: number, hours = 1, calls = 1, key?: KeyFailure): End {
  return { ...WAIT, delayMs, outage: { ms: hours * HOUR_MS, calls, ...(key && { key }) } }
}

export function hoursOf(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : Math.round(ms / HOUR_MS)
}

async function putMarked(stage: Stage): Promise<void> {
  await stage.put({})
  await stage.settle(await stage.one(), outage(0, 2, 3))
}

function untilOne(stage: Stage, counter: 'ready' | 'dead' | 'expiredTotal'): Promise<void> {
  return until(`${counter} is 1`, async () => (await stage.driver.stats())[counter] === 1)
}

const LONG_DELAYS = [
  ['the delay of an outage ends with the time to live', outage(5 * HOUR_MS), 2],
  ['the delay of a later retry outlasts the time to live', { ...RETRY, delayMs: 5 * HOUR_MS }, 5],
] as const

const EXPIRIES = [
  ['delayed', HOUR_MS, 'always-drop', 'expired'],
  ['delayed', HOUR_MS, 'dead-letter', 'dead'],
  ['ready', 0, 'always-drop', 'expired'],
] as const

export const outageMarks: Concern = {
  name: 'marks of outages',
  needs: having('outageMarks'),
  scenarios: [
    scenario('a mark keeps its start, and outlasts a counted attempt, a release and another wait', (bench) =>
      onStage(bench, {}, async (stage) => {
        await putMarked(stage)
        for (const end of [outage(0, 5, 7), RETRY, RELEASE, WAIT]) await stage.settle(await stage.one(), end)
        const [listed] = await stage.listed('ready')
        assert.ok(isAboutNow(Number(listed?.outageSince) + 2 * HOUR_MS))
        const claim = await stage.one()
        assert.deepEqual([hoursOf(claim.outage?.ms), claim.outage?.calls, claim.attempt], [2, 7, 2])
      }),
    ),

    scenario('a postponed message has no mark', (bench) =>
      onStage(bench, {}, async (stage) => {
        await putMarked(stage)
        await stage.settle(await stage.one(), POSTPONE)
        assert.equal((await stage.one()).outage, undefined)
      }),
    ),

    scenario('a requeued dead letter has no mark', (bench) =>
      onStage(bench, {}, async (stage) => {
        await putMarked(stage)
        await stage.settle(await stage.one(), { kind: 'dead-letter', reason: 'given up' })
        await stage.driver.requeueDead(['a'], stage.token())
        assert.equal((await stage.one()).outage, undefined)
      }),
    ),

    scenario('a replacement has no mark', (bench) =>
      onStage(bench, {}, async (stage) => {
        await putMarked(stage)
        await stage.put({ ifExists: 'replace' })
        assert.equal((await stage.one()).outage, undefined)
      }),
    ),

    scenario(
      'only a cursor that advances clears the mark, before the command of its settlement',
      (bench) =>
        onStage(bench, {}, async (stage) => {
          await putMarked(stage)
          for (const hours of [1, 5]) await stage.settle(await stage.one(), { ...outage(0, hours), ...ADVANCE })
          const claim = await stage.one()
          assert.equal(hoursOf(claim.outage?.ms), 1)
          await stage.settle(claim, { ...RELEASE, newCursor: { bytes: Buffer.from('2') } })
          assert.equal((await stage.one()).outage, undefined)
        }),
      having('cursors'),
    ),

    ...LONG_DELAYS.map(([title, last, hours]) =>
      scenario(title, (bench) =>
        onStage(bench, {}, async (stage) => {
          await stage.put({ ttlMs: 2 * HOUR_MS })
          for (const end of [outage(0), last]) {
            const claim = await stage.one()
            assert.equal(hoursOf(claim.ttlLeftMs), 2)
            await stage.settle(claim, end)
          }
          const [listed] = await stage.listed('delayed')
          assert.ok(isAboutNow(Number(listed?.dueAt) - hours * HOUR_MS))
        }),
      ),
    ),

    scenario(
      'a job that has advanced waits beyond its time to live',
      (bench) =>
        onStage(bench, {}, async (stage) => {
          await stage.put({ ttlMs: HOUR_MS })
          await stage.settle(await stage.one(), { ...outage(0), ...ADVANCE })
          const claim = await stage.one()
          assert.equal(claim.ttlLeftMs, undefined)
          await stage.settle(claim, outage(5 * HOUR_MS))
          const [listed] = await stage.listed('delayed')
          assert.ok(isAboutNow(Number(listed?.dueAt) - 5 * HOUR_MS))
        }),
      having('cursors'),
    ),

    ...EXPIRIES.map(([state, delayMs, whenExpired, where]) =>
      waitingScenario(`a marked message that is ${state} ends as ${where} with its time to live`, (bench) =>
        onStage(bench, {}, async (stage) => {
          const claim = await bench.briefly(async () => {
            await stage.put({ ttlMs: bench.briefMs, whenExpired })
            return stage.one()
          })
          await stage.settle(claim, outage(delayMs))
          await untilOne(stage, where === 'dead' ? where : 'expiredTotal')
          await stage.endsIn(where)
        }),
      ),
    ),

    waitingScenario(
      'by default, a marked message leaves a dead letter with its last error, and frees its id',
      (bench) =>
        onStage(bench, {}, async (stage) => {
          const claim = await bench.briefly(async () => {
            await stage.put({ ttlMs: bench.briefMs })
            return stage.one()
          })
          await stage.settle(claim, { ...WAIT, delayMs: HOUR_MS, outage: { ms: 0, calls: 1, error: 'Error: 503' } })
          await untilOne(stage, 'dead')
          const outcome = await stage.driver.outcome('a', false)
          assert.equal(outcome.state === 'dead' && outcome.reason, 'it expired in an outage: Error: 503')
          assert.deepEqual(await stage.put({}), ['enqueued'])
          await stage.has({ ready: 1, enqueuedTotal: 2, purgedTotal: 1 })
        }),
    ),

    waitingScenario('a marked message expires only if an outage has ended its latest delivery', (bench) =>
      onStage(bench, {}, async (stage) => {
        const ends: Record<string, End> = { a: RELEASE, b: RETRY, c: { kind: 'release', delivered: false } }
        const claims = await bench.briefly(async () => {
          await stage.put(...Object.keys(ends).map((id) => ({ id, ttlMs: bench.briefMs })))
          for (const claim of await stage.claim(3)) await stage.settle(claim, outage(0))
          return stage.claim(3)
        })
        for (const claim of claims) await stage.settle(claim, ends[claim.id] as End)
        await until('a message expires', async () => (await stage.driver.stats()).dead > 0)
        assert.deepEqual(
          (await stage.claim(3)).map(({ id }) => id),
          ['a', 'b'],
        )
      }),
    ),

    waitingScenario('only a call that the worker has survived clears the lost leases', (bench) =>
      onStage(bench, { maxDeliveries: 10 }, async (stage) => {
        await stage.put({})
        for (const end of [RELEASE, RETRY]) {
          await stage.one({ leaseMs: bench.shortLeaseMs })
          await untilOne(stage, 'ready')
          await stage.settle(await stage.one(), end)
          const suspect = await stage.one()
          assert.equal(suspect.lostLeases, 1)
          await stage.settle(suspect, { ...end, hasSurvived: true })
        }
        assert.equal((await stage.one()).lostLeases, undefined)
      }),
    ),
  ],
}
