/**
 * Settlements, by a handler or by hand.
 */

import assert from 'node:assert/strict'
import type { Delivery, Settlement } from '../../src/contract/api/delivery.ts'
import type { Queue } from '../../src/queue.ts'
import { doomed, stopRenewing, whileLeased } from '../doomed.ts'
import { type Bench, type Concern, scenario, type WaitingBench, waitingScenario } from '../kit.ts'
import { assertDepths, firstOf, receive } from '../steps.ts'
import { all, callsOf, tick } from '../wait.ts'

async function ackTwice(bench: Bench): Promise<void> {
  const queue = bench.queue()
  await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
  const delivery = await receive(queue)
  assert.equal(await delivery.ack('first'), 'settled')
  assert.equal(await delivery.ack('second'), 'already-settled')
  assert.deepEqual(await queue.outcome(delivery.id, { timeoutMs: 0 }), { state: 'done', result: 'first' })
  const other = await receive(queue)
  assert.deepEqual(await Promise.all([other.ack(), other.ack(), other.ack()]), [
    'settled',
    'already-settled',
    'already-settled',
  ])
  assert.equal(callsOf(bench.backend, 'settle'), 2, 'a second ack is not sent')
  await assertDepths(queue, { ackedTotal: 2 })
}

export type Verb = 'ack' | 'requeue' | 'deadLetter' | 'release' | 'fail'

export const VERBS: Readonly<Record<Verb, (delivery: Delivery<string>) => Promise<Settlement>>> = {
  ack: (delivery) => delivery.ack(),
  requeue: (delivery) => delivery.requeue(),
  deadLetter: (delivery) => delivery.deadLetter('why'),
  release: (delivery) => delivery.release(),
  fail: (delivery) => delivery.fail(new Error('failed')),
}

/** Returns a delivery whose lease has ended unnoticed, and the next delivery of the same message. */
async function claimedAgain(bench: WaitingBench, claimAgain: 'another' | 'the same') {
  const options = { leaseMs: 3_600_000, consumer: 'worker' }
  const other = bench.queue(options)
  const { queue, client } = await doomed(bench, other, options)
  await other.enqueue('job')
  stopRenewing(client)
  const old = await whileLeased(bench, queue, () => firstOf(queue.source({ leaseMs: bench.shortLeaseMs })))
  const holder: Queue<string> = claimAgain === 'another' ? other : queue
  const current = await bench.within(bench.shortLeaseMs, 'the next delivery', receive(holder))
  assert.deepEqual([current.payload, current.attempt, current.deliveryCount], ['job', 2, 2])
  assert.ok(current.fence > old.fence, 'the fence rises')
  return { old, current, queue: other }
}

async function settlesTooLate(bench: WaitingBench, claimAgain: 'another' | 'the same'): Promise<void> {
  const { old, current, queue } = await claimedAgain(bench, claimAgain)
  assert.equal(old.settled, true)
  assert.equal(old.signal.aborted, true)
  assert.equal(await old.extend(60_000), 'stale')
  for (const settle of Object.values(VERBS)) assert.equal(await settle(old), 'stale')
  await assertDepths(queue, { claimed: 1 })
  const [listed] = await all(queue.peek({ state: 'claimed' }))
  assert.deepEqual([listed?.attempt, listed?.deliveryCount], [2, 2])
  assert.equal(current.settled, false)
  assert.equal(await current.ack(), 'settled')
  await assertDepths(queue, { ackedTotal: 1 })
}

/** The claim has ended in the store, but the delivery does not know it. So the store must compare the token. */
async function storeCompares(bench: Bench): Promise<void> {
  for (const [verb, settle] of Object.entries(VERBS)) {
    const queue = bench.queue({ consumer: 'worker', retention: { maxOutcomes: 0 } })
    await queue.enqueue('old', { id: 'job' })
    const old = await receive(queue)
    assert.equal(await queue.purge({ state: 'claimed' }), 1)
    assert.equal((await queue.enqueue('new', { id: 'job' })).status, 'enqueued')
    const current = await receive(queue)
    assert.deepEqual([current.id, current.payload, current.attempt], ['job', 'new', 1])
    assert.equal(await settle(old), 'stale', `${verb} of the old claim`)
    await tick()
    await assertDepths(queue, { claimed: 1, purgedTotal: 1 })
    assert.equal(old.signal.aborted, true)
    assert.equal(current.signal.aborted, false)
    assert.equal(await current.ack(), 'settled')
  }
}

export const settling: Concern = {
  name: 'settling',
  scenarios: [
    scenario('a second ack answers already-settled, and changes nothing', ackTwice),
    waitingScenario(
      'a settlement is stale after another consumer has received the message, and does not affect it',
      (bench) => settlesTooLate(bench, 'another'),
    ),
    waitingScenario(
      'a settlement is stale after the same consumer has received the message again, and does not affect it',
      (bench) => settlesTooLate(bench, 'the same'),
    ),
    scenario('the store compares the token of a claim, not the id or the consumer', storeCompares),
  ],
}
