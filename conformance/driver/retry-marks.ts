/**
 * The mark by which a worker's `forMs` counts from the first failure, and by which operators see the worker's limits.
 */
import assert from 'node:assert/strict'
import type { QueueOptions } from '../../src/contract/api/queue.ts'
import type { RetryMark } from '../../src/contract/driver/driver.ts'
import { type Bench, type Concern, having, havingVerb, scenario, waitingScenario } from '../kit.ts'
import { until } from '../time.ts'
import { type End, onStage, type Stage } from './lifecycle-stage.ts'
import { ADVANCE, outage, POSTPONE, RELEASE, RETRY, WAIT } from './outage-marks.ts'

const retryMark: RetryMark = {
  since: 1_800_000_000_001,
  delivery: 1,
  after: 'outage',
  error: 'Error: 429 für "a"',
  isUntried: true,
  isAwaited: true,
  attempts: 3,
  forMs: 1e10,
}

async function putMarked(stage: Stage): Promise<void> {
  await stage.put({})
  await stage.settle(await stage.one(), { ...RETRY, retryMark })
}

/** Fails a message with a mark that allows seven attempts. A queue with a `maxLength` allows five by default. */
async function assertDeadAfter(bench: Bench, options: Partial<QueueOptions<string>>, attempts: number): Promise<void> {
  const queue = bench.queue(options)
  await queue.enqueue('a')
  const driver = bench.backend.open(queue.name, { close: async () => {} })
  let seq = 0
  const nextToken = () => ({ session: 'failing consumer', seq: ++seq, floor: seq })
  for (let attempt = 1; attempt <= attempts; attempt += 1) {
    const { claims } = await driver.claim({ token: nextToken(), max: 1, leaseMs: 60_000, take: false, consumer: 'c' })
    const [claim] = claims
    assert.equal(claim?.attempt, attempt)
    const mark = { ...retryMark, delivery: attempt, attempts: 7 }
    await driver.settle([{ ...RETRY, id: claim.id, token: claim.token, retryMark: mark }], nextToken())
  }
  await driver.close()
  assert.equal((await queue.stats()).dead, 1)
}

const RETURNS: Readonly<Record<string, End>> = { 'a retry': RETRY, 'a wait': WAIT }

const FRESH_STARTS: Readonly<Record<string, (stage: Stage) => Promise<unknown>>> = {
  'a postponed message': async (stage) => stage.settle(await stage.one(), POSTPONE),
  'a replacement': (stage) => stage.put({ ifExists: 'replace' }),
  async 'a requeued dead letter'(stage) {
    await stage.settle(await stage.one(), { kind: 'dead-letter', reason: 'given up' })
    await stage.driver.requeueDead(['a'], stage.token())
  },
}

export const retryMarks: Concern = {
  name: 'marks of retries',
  needs: having('retryMarks'),
  scenarios: [
    scenario('each return to the queue keeps the mark of retries, or replaces it with its own', (bench) =>
      onStage(bench, {}, async (stage) => {
        await putMarked(stage)
        let expected = retryMark
        for (const end of [...Object.values(RETURNS), outage(0), RELEASE]) {
          await stage.settle(await stage.one(), end)
          const claim = await stage.one()
          assert.deepEqual(claim.retryMark, expected)
          expected = { since: expected.since, delivery: claim.deliveryCount, after: 'failure' }
          await stage.settle(claim, { ...end, retryMark: expected })
        }
        assert.deepEqual((await stage.one()).retryMark, expected)
      }),
    ),

    scenario(
      'inspect shows the mark of retries of a waiting and of a claimed message',
      (bench) =>
        onStage(bench, {}, async (stage) => {
          await putMarked(stage)
          const waiting = await stage.driver.inspect?.('a')
          assert.deepEqual(waiting?.state === 'ready' && waiting.retryMark, retryMark)
          await stage.one()
          const claimed = await stage.driver.inspect?.('a')
          assert.deepEqual(claimed?.state === 'claimed' && claimed.retryMark, retryMark)
        }),
      havingVerb('inspect'),
    ),

    scenario('the attempts in a retry mark replace the default maxDeliveries', (bench) =>
      assertDeadAfter(bench, { limits: { maxLength: 9 } }, 7),
    ),

    scenario('the attempts in a retry mark do not raise an explicit maxDeliveries', (bench) =>
      assertDeadAfter(bench, { maxDeliveries: 5 }, 5),
    ),

    ...Object.entries(FRESH_STARTS).map(([name, begin]) =>
      scenario(`${name} has no mark of retries`, (bench) =>
        onStage(bench, {}, async (stage) => {
          await putMarked(stage)
          await begin(stage)
          assert.equal((await stage.one()).retryMark, undefined)
        }),
      ),
    ),

    scenario(
      'a cursor that advances clears the mark of retries, before the command of its settlement',
      (bench) =>
        onStage(bench, {}, async (stage) => {
          await putMarked(stage)
          await stage.settle(await stage.one(), { ...RELEASE, ...ADVANCE })
          const claim = await stage.one()
          assert.equal(claim.retryMark, undefined)
          await stage.settle(claim, { ...RETRY, retryMark, newCursor: { bytes: Buffer.from('2') } })
          assert.deepEqual((await stage.one()).retryMark, retryMark)
        }),
      having('cursors'),
    ),

    ...Object.entries(RETURNS).map(([name, end]) =>
      waitingScenario(`with keepsAge, ${name} keeps its position`, (bench) =>
        onStage(bench, {}, async (stage) => {
          await stage.put({}, { id: 'b' })
          await stage.settle(await stage.one(), { ...end, delayMs: 1, keepsAge: true } as End)
          await until('it is due', async () => (await stage.driver.stats()).ready === 2)
          assert.deepEqual(await stage.order(), ['a', 'b'])
        }),
      ),
    ),
  ],
}
