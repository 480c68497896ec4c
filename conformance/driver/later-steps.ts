/**
 * State that a later, unrelated step must keep or forget. Each scenario leaves some state, takes such a step, and checks the state.
 */

import assert from 'node:assert/strict'
import { DEFAULT_SETTINGS, type SharedSettings } from '../../src/contract/driver/driver.ts'
import { type Bench, type Concern, having, scenario } from '../kit.ts'
import { drainWithGaps } from '../steps.ts'
import { range } from '../wait.ts'
import { onStage, type Stage } from './lifecycle-stage.ts'

const HOUR_MS = 3_600_000
/** A message may return so often in a row before it has to wait. */
const FREE_RETURNS = 10

const HISTORY = { history: { keepMs: HOUR_MS, maxMessages: 10 } } as const

const ACK = { kind: 'ack' } as const
const RELEASE = { kind: 'release', delivered: true } as const
const DEAD = { kind: 'dead-letter', reason: 'dead' } as const

function keeping(maxOutcomes: number): Partial<SharedSettings> {
  return { retention: { ...DEFAULT_SETTINGS.retention, maxOutcomes } }
}

async function finish(stage: Stage, id: string): Promise<void> {
  await stage.put({ id })
  await stage.settle(await stage.one(), ACK)
}

async function statesOf(stage: Stage, ...ids: readonly string[]): Promise<string[]> {
  return (await Promise.all(ids.map((id) => stage.driver.outcome(id, false)))).map(({ state }) => state)
}

/** A store may delete outcomes by the batch, or only after a change of the retention. So the scenario causes both. */
async function keepsDeadLetters(stage: Stage): Promise<void> {
  await stage.put({ id: 'dead' })
  await stage.settle(await stage.one(), DEAD)
  for (const n of range(4)) await finish(stage, String(n))
  await stage.driver.configure(keeping(0))
  await stage.driver.sweep(100)
  assert.deepEqual(await statesOf(stage, 'dead', '0'), ['dead', 'unknown'])
  assert.deepEqual(await stage.driver.requeueDead(['dead'], stage.token()), [true])
  assert.deepEqual(await stage.order(), ['dead'])
}

async function keepsHeirsOfIds(stage: Stage): Promise<void> {
  for (const id of ['waits', 'ends']) {
    await stage.put({ id })
    await stage.driver.cancel(id, stage.token())
  }
  await stage.put({ id: 'waits', delayMs: HOUR_MS })
  for (const id of ['ends', 'other']) await finish(stage, id)
  await stage.driver.configure(keeping(2))
  await stage.driver.sweep(100)
  assert.deepEqual(await statesOf(stage, 'waits', 'ends', 'other'), ['pending', 'done', 'done'])
}

async function forgetsTheCancel(stage: Stage): Promise<void> {
  await stage.put({})
  await stage.one()
  assert.equal(await stage.driver.cancel('a', stage.token()), 'cancelling')
  assert.equal(await stage.driver.purge(['claimed'], 1, stage.token()), 1)
  await stage.put({})
  assert.equal((await stage.settle(await stage.one(), RELEASE)).state, 'ready')
}

/** Each ends a row of uncounted returns, and leaves the message ready. */
const BREAKS: Readonly<Record<string, (stage: Stage) => Promise<unknown>>> = {
  'a failed attempt': async (stage) =>
    stage.settle(await stage.one(), { kind: 'requeue', delayMs: 0, countAttempt: true }),
  'a requeue of its dead letter': async (stage) => {
    await stage.settle(await stage.one(), DEAD)
    await stage.driver.requeueDead(['a'], stage.token())
  },
}

async function forgetsReturns(stage: Stage, endRow: (stage: Stage) => Promise<unknown>): Promise<void> {
  await stage.put({})
  for (const _ of range(FREE_RETURNS)) await stage.settle(await stage.one(), RELEASE)
  await endRow(stage)
  assert.equal((await stage.settle(await stage.one(), RELEASE)).state, 'ready')
}

async function keepsStarts(stage: Stage, perKey: boolean): Promise<void> {
  const { driver } = stage
  await driver.configure({ rate: { limit: 1, perMs: HOUR_MS, perKey } })
  await stage.put({ id: 'first', key: 'k' }, { id: 'second', key: 'k' })
  await stage.settle(await stage.one(), ACK)
  await driver.pause()
  await driver.resume()
  assert.deepEqual(await stage.claim(1), [], 'the rate holds after a resume')
  await driver.configure({ perKey: { concurrency: 2, whenFailed: 'wait' } })
  assert.deepEqual(await stage.claim(1), [], 'the rate holds after a change of `perKey`')
}

async function forgetsTheGap(bench: Bench): Promise<void> {
  const queue = bench.queue({ ephemeral: true, limits: { maxLength: 1, whenFull: 'dropOldest' } })
  for (const payload of ['dropped', 'first']) await queue.enqueue(payload)
  assert.deepEqual(await drainWithGaps(queue), [{ type: 'gap', missed: 1 }, 'first'])
  await queue.enqueue('second')
  assert.deepEqual(await drainWithGaps(queue), ['second'])
}

/** A store may run the removal and the next opening in one transaction. */
async function forgetsTheHistory(stage: Stage): Promise<void> {
  const { driver } = stage
  const open = () => driver.settings({ ...DEFAULT_SETTINGS, ...HISTORY })
  await finish(stage, 'a')
  const [isRemoved] = await Promise.all([driver.remove?.(), open()])
  assert.equal(isRemoved, true)
  await open()
  assert.deepEqual((await driver.finished?.({ limit: 1 }))?.items, [])
}

export const laterSteps: Concern = {
  name: 'what a later step keeps or forgets',
  scenarios: [
    scenario('the deletion of old outcomes keeps an older dead letter', (bench) =>
      onStage(bench, keeping(1), keepsDeadLetters),
    ),
    scenario('the deletion of an old outcome keeps the later message of its id, and its outcome', (bench) =>
      onStage(bench, keeping(2), keepsHeirsOfIds),
    ),
    scenario('the cancel of a purged message does not end the next message of its id', (bench) =>
      onStage(bench, {}, forgetsTheCancel),
    ),
    ...Object.entries(BREAKS).map(([name, endRow]) =>
      scenario(`a message that has returned ten times need not wait after ${name}`, (bench) =>
        onStage(bench, {}, (stage) => forgetsReturns(stage, endRow)),
      ),
    ),
    ...[false, true].map((perKey) =>
      scenario(
        `the rate of a ${perKey ? 'key' : 'queue'} keeps its starts through a pause and a change of another limit`,
        (bench) => onStage(bench, {}, (stage) => keepsStarts(stage, perKey)),
        having('claimLimits'),
      ),
    ),
    scenario('an ephemeral queue reports a gap only once', forgetsTheGap, having('ephemeral')),
    scenario(
      'a queue that is opened again right after its removal has no history',
      (bench) => onStage(bench, HISTORY, forgetsTheHistory),
      { ...having('history'), text: 'with history, whose driver has remove', verb: 'remove' },
    ),
  ],
}
