/**
 * The rules of driver requests: a repeat changes nothing, and each command is atomic.
 */

import assert from 'node:assert/strict'
import type { QueueDriver, RequestToken } from '../../src/contract/driver/driver.ts'
import { QueueFullError, TokenExpiredError } from '../../src/contract/errors/errors.ts'
import { WORKFLOW } from '../../src/contract/reserved/names.ts'
import { type Bench, type Concern, having, scenario, type WaitingBench, waitingScenario } from '../kit.ts'
import { range } from '../wait.ts'
import { MESSAGE, onStage, refusesAt, type Stage } from './lifecycle-stage.ts'

const CLAIM = { max: 1, leaseMs: 60_000, take: false, consumer: 'c' }
const MORE = { ...MESSAGE, id: 'more', priority: 0, delayMs: 0 }

/** Each method that changes something, on a queue with the messages 'ready' and 'dead'. */
const CHANGES: Readonly<Record<string, (driver: QueueDriver, token: RequestToken) => Promise<unknown>>> = {
  enqueue: (driver, token) => driver.enqueue([MORE], token),
  claim: (driver, token) => driver.claim({ ...CLAIM, token }),
  requeueDead: (driver, token) => driver.requeueDead(['dead'], token),
  purgeDead: (driver, token) => driver.purgeDead(['dead'], token),
  purge: (driver, token) => driver.purge(['ready'], 1, token),
  cancel: (driver, token) => driver.cancel('ready', token),
}

async function answersAsBefore({ driver, ...stage }: Stage, change: (typeof CHANGES)[string]): Promise<void> {
  const token = { session: `again ${stage.name}`, seq: 1, floor: 1 }
  const [first, together] = await Promise.all([change(driver, token), change(driver, token)])
  const { oldestReadyAgeMs: _, ...before } = await driver.stats()
  const later = await change(driver, token)
  const { oldestReadyAgeMs: __, ...after } = await driver.stats()
  assert.deepEqual([together, later], [first, first])
  assert.deepEqual(after, before)
}

async function repeats(bench: Bench): Promise<void> {
  const cases = Object.values(CHANGES).map((change) =>
    onStage(bench, {}, async (stage) => {
      await stage.put({ id: 'dead' }, { id: 'ready' }, { id: 'other' })
      await stage.settle(await stage.one(), { kind: 'dead-letter', reason: 'no' })
      await answersAsBefore(stage, change)
    }),
  )
  await Promise.all(cases)
}

async function repeatedSettlement(stage: Stage): Promise<void> {
  await stage.put({})
  const { id, token } = await stage.one()
  const request = { session: `again ${stage.name}`, seq: 1, floor: 1 }
  const requeue = () => stage.driver.settle([{ id, token, kind: 'requeue', delayMs: 0, countAttempt: true }], request)
  assert.deepEqual(await requeue(), [{ state: 'ready' }])
  const next = await stage.one()
  assert.deepEqual(await requeue(), [{ state: 'ready' }])
  assert.equal((await stage.settle(next, { kind: 'ack' })).state, 'acked', 'the next claim is live')
}

/** The caller may have heard the first answer, so it must stay true. */
async function refusedForGood(stage: Stage): Promise<void> {
  const token = { session: `refused ${stage.name}`, seq: 1, floor: 1 }
  await stage.put({})
  await stage.limit({ maxLength: 1 })
  await refusesAt('maxLength', stage.driver.enqueue([MORE], token))
  await stage.driver.purge(['ready'], 1, stage.token())
  await refusesAt('maxLength', stage.driver.enqueue([MORE], token))
  await stage.has({ enqueuedTotal: 1, purgedTotal: 1 })
}

async function belowTheFloor({ driver, name }: Stage): Promise<void> {
  const enqueue = (id: string, seq: number, floor: number) =>
    driver.enqueue([{ ...MORE, id }], { session: `floor ${name}`, seq, floor })
  await enqueue('b', 2, 1)
  assert.deepEqual(await enqueue('a', 1, 1), ['enqueued'], 'a request that was overtaken is run')
  await enqueue('d', 4, 4)
  await assert.rejects(enqueue('a', 1, 1), TokenExpiredError)
  await assert.rejects(enqueue('c', 3, 1), TokenExpiredError)
  assert.equal((await driver.stats()).enqueuedTotal, 3)
}

async function independentCommands(bench: Bench): Promise<void> {
  await onStage(bench, {}, (stage) =>
    onStage(bench, {}, (free) =>
      onStage(bench, {}, async (full) => {
        await full.put({})
        await full.limit({ maxLength: 1 })
        await stage.put({ id: '0' }, { id: '1' }, { id: '2' })
        const claims = await stage.claim(3)
        const carry = [free, full].map(({ name }) => ({ queue: name, message: MORE }))
        const results = await stage.driver.settle(
          claims.map(({ id, token }) => ({ id, token, kind: 'ack', ...(id === '1' && { carry }) })),
          stage.token(),
        )
        assert.deepEqual(
          results.map(({ state }) => state),
          ['acked', 'refused', 'acked'],
        )
        assert.ok(results[1]?.error instanceof QueueFullError)
        await free.has({})
        await stage.has({ claimed: 1, ackedTotal: 2, enqueuedTotal: 3 })
      }),
    ),
  )
}

async function sweepsInParts(stage: Stage<WaitingBench>): Promise<void> {
  await stage.put(...range(4).map((n) => ({ id: String(n), delayMs: 20 })), { id: 'late', delayMs: 600_000 })
  await stage.bench.pass(40)
  const { moved, nextDueMs } = await stage.driver.sweep(3)
  assert.deepEqual([moved, nextDueMs], [3, 0])
  const rest = await stage.driver.sweep(3)
  assert.equal(rest.moved, 1)
  assert.ok((rest.nextDueMs ?? 0) > 300_000, `due in ${rest.nextDueMs} ms`)
}

/** A driver may leave each head out. But a wrong or an old one would take a run back. */
async function bringsHeads(stage: Stage): Promise<void> {
  const record = { id: 'run', key: 'run', delayMs: 600_000, ifExists: 'replace' } as const
  await stage.put({ id: 'dead' })
  await stage.settle(await stage.one(), { kind: 'dead-letter', reason: 'no' })
  for (const version of ['first', 'second']) {
    await stage.put({ ...record, bytes: Buffer.from(version) }, { id: `report ${version}`, key: 'run' })
    const { head } = await stage.one()
    if (head) assert.equal(Buffer.from(head).toString(), version)
  }
  await stage.put({ id: 'own', key: 'own' }, { id: 'bare' }, { id: 'b', key: 'unknown' }, { id: 'c', key: 'dead' })
  const heads = (await stage.claim(4)).map(({ head }) => head)
  assert.deepEqual(heads, new Array(4).fill(undefined))
}

export const requests: Concern = {
  name: 'requests of a driver',
  scenarios: [
    scenario('a repeated request gets its first answer again, and changes nothing', repeats),
    scenario('a repeated settlement does not settle the next claim', (bench) => onStage(bench, {}, repeatedSettlement)),
    scenario('a repeated request that was refused is refused again', (bench) => onStage(bench, {}, refusedForGood)),
    scenario('a request below the floor is refused with a TokenExpiredError', (bench) =>
      onStage(bench, {}, belowTheFloor),
    ),
    scenario('a refused command does not affect the other commands of its call', independentCommands),
    scenario(
      'the head of a claim is the present record of its run, or absent',
      (bench) => onStage(bench, {}, bringsHeads, WORKFLOW),
      having('claimLimits'),
    ),
    waitingScenario('a sweep changes as many messages as its limit allows, and answers when the next is due', (bench) =>
      onStage(bench, {}, sweepsInParts),
    ),
  ],
}
