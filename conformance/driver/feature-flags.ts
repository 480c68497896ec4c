/**
 * Features that a backend lacks. A call that needs one must fail with an error that names it.
 */

import assert from 'node:assert/strict'
import type { DriverFeatures } from '../../src/contract/driver/driver.ts'
import { RetryAfter, UnsupportedError } from '../../src/contract/errors/errors.ts'
import { type Bench, type Concern, lacking, scenario } from '../kit.ts'
import { assertDepth, nextNow } from '../steps.ts'
import { all } from '../wait.ts'

type Flag = keyof DriverFeatures

function unsupported(flag: Flag): (error: unknown) => boolean {
  return (error) => error instanceof UnsupportedError && error.feature === flag
}

async function noOwnTransactions(bench: Bench): Promise<void> {
  const queue = bench.queue()
  assert.throws(() => queue.enqueueIn({}, 'a'), unsupported('ownTransactions'))
  await queue.enqueue('a')
  const delivery = await nextNow(queue)
  assert.throws(() => delivery.ackIn({}), unsupported('ownTransactions'))
  assert.equal(await delivery.ack(), 'settled')
}

async function noAsyncTransactions(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const transaction = { query: () => assert.fail('the transaction got a statement') }
  await assert.rejects(queue.enqueueWithin(transaction, 'a'), unsupported('asyncTransactions'))
  await queue.enqueue('a')
  const delivery = await nextNow(queue)
  await assert.rejects(delivery.ackWithin(transaction), unsupported('asyncTransactions'))
  assert.equal(await delivery.ack(), 'settled')
}

/** Refuses the settings before it sends anything. A `RetryAfter` lets only its own message wait. */
async function noClaimLimits(bench: Bench): Promise<void> {
  const rate = { limit: 1, perMs: 1_000 }
  for (const options of [{ perKey: {} }, { rate }, { limits: { maxClaimed: 1 } }])
    assert.throws(() => bench.queue(options), unsupported('claimLimits'))
  const queue = bench.queue()
  await assert.rejects(queue.configure({ rate }), unsupported('claimLimits'))
  await assert.rejects(queue.pause({ key: 'a' }), unsupported('claimLimits'))
  assert.deepEqual(bench.backend.calls, [])
  await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
  await (await nextNow(queue)).fail(new RetryAfter(60_000))
  await assertDepth(queue, { ready: 1, delayed: 1 })
  assert.equal((await nextNow(queue)).payload, 'b')
}

/** A line of a log fails no handler. */
async function noHistory(bench: Bench): Promise<void> {
  assert.throws(() => bench.queue({ history: {} }), unsupported('history'))
  const warnings: string[] = []
  const queue = bench.queue({ onWarning: ({ code }) => warnings.push(code) })
  await assert.rejects(queue.configure({ history: {} }), unsupported('history'))
  await assert.rejects(all(queue.peek({ state: 'finished' })), unsupported('history'))
  await assert.rejects(queue.rerun('a'), unsupported('history'))
  await queue.enqueue('a')
  const delivery = await nextNow(queue)
  delivery.log('lost')
  assert.equal(await delivery.ack(), 'settled')
  assert.ok(warnings.includes('MILLRACE_NO_LOGS'))
}

async function noCursors(bench: Bench): Promise<void> {
  const queue = bench.queue()
  await assert.rejects(
    queue.work(() => {}, { resumable: true }),
    unsupported('cursors'),
  )
  await queue.enqueue('a')
  const delivery = await nextNow(queue)
  assert.throws(() => delivery.advance(1), unsupported('cursors'))
  assert.equal(await delivery.ack(), 'settled')
}

export const featureFlags: Concern = {
  name: 'feature flags',
  scenarios: [
    scenario(
      'a backend without cursors refuses them with an error that names the feature',
      noCursors,
      lacking('cursors'),
    ),
    scenario('a backend without a history refuses the setting, and warns of a log', noHistory, lacking('history')),
    scenario(
      'a backend without limits on storage refuses them with an error that names the feature',
      async (bench) => assert.throws(() => bench.queue({ retention: { maxDead: 0 } }), unsupported('storageLimits')),
      lacking('storageLimits'),
    ),
    scenario(
      'a backend without own transactions refuses them with an error that names the feature',
      noOwnTransactions,
      lacking('ownTransactions'),
    ),
    scenario(
      'a backend without asynchronous transactions refuses them with an error that names the feature',
      noAsyncTransactions,
      lacking('asyncTransactions'),
    ),
    scenario(
      'a backend without limits on claims refuses them with an error that names the feature',
      noClaimLimits,
      lacking('claimLimits'),
    ),
    scenario(
      'a backend without limits of single keys refuses them with an error that names the feature',
      (bench) => assert.rejects(bench.queue().setKeyLimits('a', { concurrency: 2 }), unsupported('keyLimits')),
      lacking('keyLimits'),
    ),
    scenario(
      'a backend without follow-ups refuses to store a message again, with an error that names the feature',
      (bench) => assert.rejects(bench.queue().enqueue('a', { id: 'a', ifExists: 'again' }), unsupported('followUps')),
      lacking('followUps'),
    ),
    scenario(
      "a backend without keepsOpen refuses ifExists: 'keepOpen' with an error that names the feature",
      (bench) =>
        assert.rejects(bench.queue().enqueue('a', { id: 'a', ifExists: 'keepOpen' }), unsupported('keepsOpen')),
      lacking('keepsOpen'),
    ),
    scenario(
      'a backend without bounds on delays refuses maxDelayMs with an error that names the feature',
      (bench) => assert.rejects(bench.queue().enqueue('a', { maxDelayMs: 1 }), unsupported('maxDelays')),
      lacking('maxDelays'),
    ),
    scenario(
      'a backend without topics refuses them with an error that names the feature',
      async (bench) => assert.throws(() => bench.topic(), unsupported('topics')),
      lacking('topics'),
    ),
    scenario(
      'a backend without ephemeral queues refuses them with an error that names the feature',
      async (bench) => assert.throws(() => bench.queue({ ephemeral: true }), unsupported('ephemeral')),
      lacking('ephemeral'),
    ),
  ],
}
