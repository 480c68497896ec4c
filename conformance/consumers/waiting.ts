/**
 * Consumers that wait on an empty queue.
 */

import assert from 'node:assert/strict'
import { getEventListeners } from 'node:events'
import { withoutPolls } from '../hinted.ts'
import { type Bench, type Concern, scenario, steadyScenario, type WaitingBench } from '../kit.ts'
import { assertDepths, receive } from '../steps.ts'
import { callsOf, range, roundTrips, soon, startWaiting, tick } from '../wait.ts'

async function boundedWait(bench: WaitingBench): Promise<void> {
  const queue = bench.queue()
  const { signal } = new AbortController()
  await queue.stats()
  for (const receiving of [
    () => queue.receive({ timeoutMs: 200, signal }),
    () => queue.take({ timeoutMs: 200, signal }),
  ]) {
    const clock = bench.stopwatch()
    assert.equal(await receiving(), undefined)
    bench.assertTook(clock(), 200)
    assert.equal(getEventListeners(signal, 'abort').length, 0)
  }
}

async function deregisters(bench: WaitingBench): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  await queue.size()
  for (let waiter = 0; waiter < 20; waiter += 1) assert.equal(await queue.receive({ timeoutMs: 5 }), undefined)
  await tick()
  const claims = callsOf(bench.backend, 'claim')
  await peer.enqueue('late')
  await bench.pass(100)
  assert.equal(callsOf(bench.backend, 'claim'), claims, 'a waiter that has left claims')
  const delivery = await receive(peer)
  assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], ['late', 1, 1])
}

async function lateArrival(bench: Bench, from: 'the same queue' | 'a peer'): Promise<void> {
  const queue = bench.queue<number>({ backend: withoutPolls(bench.backend) })
  const producer = from === 'a peer' ? await bench.peer(queue) : queue
  await producer.stats()
  for (const index of range(3)) {
    const { delivered } = await startWaiting(bench.backend, () => ({ delivered: receive(queue) }))
    await roundTrips(queue)
    await producer.enqueue(index)
    const delivery = await bench.atOnce('what arrived late', delivered)
    assert.equal(delivery?.payload, index)
    assert.equal(await delivery?.ack(), 'settled')
  }
  await assertDepths(queue, { ackedTotal: 3 })
}

/** Enqueues while the first claim, or its empty answer, is on its way. */
async function arrivalInTheGap(bench: Bench, kind: 'hold-reply' | 'hold-request'): Promise<void> {
  const queue = bench.queue({ backend: withoutPolls(bench.backend) })
  const peer = await bench.peer(queue)
  await queue.stats()
  const fault = bench.backend.inject({ verb: 'claim', kind })
  const waiter = receive(queue)
  await soon('the claim', fault.reached)
  await peer.enqueue('in the gap')
  await tick()
  fault.release()
  const delivery = await bench.atOnce('what arrived in the gap', waiter)
  assert.deepEqual([delivery?.payload, delivery?.attempt, delivery?.deliveryCount], ['in the gap', 1, 1])
}

async function arrivalBeforeSettings(bench: Bench): Promise<void> {
  const queue = bench.queue({ backend: withoutPolls(bench.backend) })
  const peer = await bench.peer(queue)
  const fault = bench.backend.inject({ verb: 'settings', kind: 'hold-reply' })
  const waiter = receive(queue)
  await soon('the first use', fault.reached)
  await peer.enqueue('early')
  fault.release()
  assert.equal((await bench.atOnce('what arrived before the first claim', waiter))?.payload, 'early')
}

async function arrivalsForAllInTheGap(bench: Bench): Promise<void> {
  const queue = bench.queue({ backend: withoutPolls(bench.backend) })
  await queue.stats()
  const fault = bench.backend.inject({ verb: 'claim', kind: 'hold-reply', times: 3 })
  const waiters = [0, 1, 2].map(() => receive(queue))
  await soon('the claims', fault.reached)
  await tick()
  await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }, { payload: 'c' }])
  fault.release()
  const deliveries = await bench.atOnce('one message for each waiter', Promise.all(waiters))
  assert.deepEqual(deliveries.map(({ payload }) => payload).toSorted(), ['a', 'b', 'c'])
}

export const waiting: Concern = {
  name: 'waiting',
  scenarios: [
    steadyScenario('a wait on an empty queue ends in time with undefined', boundedWait),
    steadyScenario('a wait that has ended claims no later message', deregisters),
    scenario('a waiting consumer gets a new message promptly', (bench) => lateArrival(bench, 'the same queue')),
    scenario('a waiting consumer gets a message of another client promptly', (bench) => lateArrival(bench, 'a peer')),
    scenario('a message that arrives between an empty answer and the wait is delivered at once', (bench) =>
      arrivalInTheGap(bench, 'hold-reply'),
    ),
    scenario('a message that arrives before the claim runs is delivered at once', (bench) =>
      arrivalInTheGap(bench, 'hold-request'),
    ),
    scenario('a message that arrives while the queue opens is delivered at once', arrivalBeforeSettings),
    scenario('three messages that arrive right before three consumers wait reach all three', arrivalsForAllInTheGap),
  ],
}
