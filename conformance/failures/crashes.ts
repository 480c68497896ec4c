/**
 * Consumers that die before or after each of their calls.
 */

import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import type { EnqueueOptions } from '../../src/contract/api/queue.ts'
import type { Queue } from '../../src/queue.ts'
import type { FaultKind } from '../../src/testing/faulty-backend.ts'
import { type Doomed, doomed, whileLeased } from '../doomed.ts'
import {
  alone,
  type Bench,
  type Concern,
  scenario,
  steadyScenario,
  type WaitingBench,
  waitingScenario,
} from '../kit.ts'
import { assertDepths, gate, receive } from '../steps.ts'
import { all, assertConserved, callsOf, range, soon, tick, until } from '../wait.ts'

/** Only the dying consumer has a short lease, unless the test is about the other one. */
async function holdsFive(bench: WaitingBench, leaseMs: number, ofOwner?: { readonly leaseMs: number }) {
  const owner = bench.queue<number>(ofOwner)
  const dying = await doomed(bench, owner, { leaseMs })
  await owner.enqueueAll(range(5).map((payload) => ({ payload })))
  const held: Delivery<number>[] = []
  const five = gate()
  const next = (delivery: Delivery<number>) => held.push(delivery) === 5 && five.open()
  await whileLeased(bench, dying.queue, () => {
    dying.queue.source({ credit: 5 }).subscribe({ next, error: () => {} })
    return five.opened
  })
  return { owner, dying, held }
}

async function killed(bench: WaitingBench): Promise<void> {
  const leaseMs = bench.shortLeaseMs
  const { owner, dying } = await holdsFive(bench, leaseMs)
  dying.kill()
  const clock = bench.stopwatch()
  for (const payload of range(5)) {
    const delivery = await receive(owner)
    assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], [payload, 2, 2])
    assert.equal(await delivery.ack(), 'settled')
  }
  bench.assertTook(clock(), 0, leaseMs)
  await assertDepths(owner, { ackedTotal: 5 })
}

/** The consumer is alive, but was cut off for longer than its leases. */
async function comesBack(bench: WaitingBench): Promise<void> {
  const leaseMs = bench.shortLeaseMs
  const { owner, dying, held } = await holdsFive(bench, leaseMs)
  dying.kill()
  const current: Delivery<number>[] = []
  for (const _ of held) current.push(await receive(owner))
  dying.revive()
  assert.deepEqual(await soon('late acks', Promise.all(held.map((delivery) => delivery.ack()))), Array(5).fill('stale'))
  assert.ok(held.every(({ signal }) => signal.aborted))
  await assertDepths(owner, { claimed: 5 })
  for (const delivery of current) assert.equal(await delivery.ack(), 'settled')
}

async function livesOn(bench: WaitingBench): Promise<void> {
  const leaseMs = bench.shortLeaseMs
  const { owner, dying } = await holdsFive(bench, leaseMs, { leaseMs })
  await owner.enqueue(5)
  const mine = await receive(owner)
  dying.kill()
  for (const _ of range(5)) assert.equal((await receive(owner)).attempt, 2)
  assert.equal(mine.signal.aborted, false)
  assert.equal(await mine.ack(), 'settled')
}

/** What a consumer does with the messages of the queue. */
interface Play {
  readonly entries: readonly EnqueueOptions[]
  act(queue: Queue<string>): Promise<unknown>
}

const ONE: readonly EnqueueOptions[] = [{}]

async function onReceived(queue: Queue<string>, act: (delivery: Delivery<string>) => Promise<unknown>): Promise<void> {
  await act(await receive(queue))
}

async function severalAtOnce(queue: Queue<string>): Promise<void> {
  const held = await Promise.all(range(5).map(() => receive(queue)))
  held.sort((one, other) => one.payload.localeCompare(other.payload))
  const [a, b, c, d, e] = held as [Held, Held, Held, Held, Held]
  await Promise.all([a.ack(), b.requeue(), c.deadLetter('why'), d.release(), e.requeue({ delayMs: 20 })])
}

type Held = Delivery<string>

export const PLAYS: Readonly<Record<string, Play>> = {
  claim: { entries: ONE, act: (queue) => onReceived(queue, async () => {}) },
  ack: { entries: ONE, act: (queue) => onReceived(queue, (delivery) => delivery.ack()) },
  requeue: { entries: ONE, act: (queue) => onReceived(queue, (delivery) => delivery.requeue()) },
  'delayed requeue': {
    entries: ONE,
    act: (queue) => onReceived(queue, (delivery) => delivery.requeue({ delayMs: 20 })),
  },
  release: { entries: ONE, act: (queue) => onReceived(queue, (delivery) => delivery.release()) },
  promotion: { entries: [{ delayMs: 20 }], act: (queue) => onReceived(queue, (delivery) => delivery.ack()) },
  'dead letter': { entries: ONE, act: (queue) => onReceived(queue, (delivery) => delivery.deadLetter('why')) },
  forward: { entries: ONE, act: (queue) => onReceived(queue, (delivery) => delivery.forward(queue, 'forwarded')) },
  batch: { entries: [{}, {}, {}, {}, {}], act: severalAtOnce },
}

/** Each message is in one state: delivered here, dead, or counted as acked or forwarded. */
interface Found {
  readonly deliveries: readonly Delivery<string>[]
  readonly dead: number
  readonly gone: number
}

/**
 * Acks messages until none is left, and checks after each that every message is in exactly one state. It holds none, because a message
 * that has lost two leases on a slow machine would keep the next such message waiting.
 */
async function findAll(owner: Queue<string>): Promise<Found> {
  const deliveries: Delivery<string>[] = []
  let stats = await owner.stats()
  const nothingLeft = async () => {
    const delivery = await owner.tryReceive()
    if (delivery) {
      deliveries.push(delivery)
      assert.equal(await delivery.ack(), 'settled')
    }
    stats = await owner.stats()
    assertConserved(stats)
    return stats.ready + stats.delayed + stats.claimed === 0
  }
  await until('everything is found', nothingLeft)
  const dead = (await all(owner.deadLetters)).map(({ id }) => id)
  const held = deliveries.map(({ id }) => id)
  assert.equal(new Set([...dead, ...held]).size, dead.length + held.length, 'in two states')
  assert.equal(dead.length, stats.dead)
  assert.equal(stats.forwardedTotal, deliveries.filter(({ payload }) => payload === 'forwarded').length)
  return { deliveries, dead: dead.length, gone: stats.ackedTotal - deliveries.length + stats.forwardedTotal }
}

interface Stage {
  readonly owner: Queue<string>
  readonly actor: Doomed<string>
}

async function setTheStage(bench: Bench, play: Play, leaseMs: number): Promise<Stage> {
  const owner = bench.queue()
  const actor = await doomed(bench, owner, { leaseMs })
  await owner.enqueueAll(play.entries.map((entry, index) => ({ ...entry, payload: `message ${index}` })))
  return { owner, actor }
}

/** Counts the calls that a play makes without faults. */
async function callsOfPlay(bench: Bench, play: Play): Promise<number> {
  const { actor } = await setTheStage(bench, play, 30_000)
  await soon('the play', play.act(actor.queue))
  return actor.client.calls.length
}

/** The actor dies right before or right after one of its calls. Another consumer then finds each message once. */
async function crashAt(bench: WaitingBench, play: Play, call: number, when: 'before' | 'after'): Promise<void> {
  const leaseMs = bench.shortLeaseMs
  const { owner, actor } = await setTheStage(bench, play, leaseMs)
  actor.kill({ call, when })
  play.act(actor.queue).catch(() => {})
  await tick()
  const { deliveries, dead, gone } = await findAll(owner)
  const total = play.entries.length
  const forwarded = deliveries.filter(({ payload }) => payload === 'forwarded').length
  assert.equal(deliveries.length + dead + gone, total + forwarded, `crash ${when} call ${call}`)
  // On a slow machine, the lease of each claim of the actor may end before its crash.
  const mostAttempts = bench.hasFakeClock ? 2 : 1 + callsOf(actor.client, 'claim')
  for (const { attempt } of deliveries) assert.ok(attempt <= mostAttempts, `attempt ${attempt} after one crash`)
  await assertDepths(owner, { dead })
}

function crashEverywhere(play: Play) {
  return async (bench: WaitingBench): Promise<void> => {
    const calls = await callsOfPlay(bench, play)
    assert.ok(calls >= 2)
    await Promise.all(
      range(calls, 1).flatMap((call) => [crashAt(bench, play, call, 'before'), crashAt(bench, play, call, 'after')]),
    )
  }
}

/** Returns where each message is after the play, with one faulty call or none. */
async function endOf(
  bench: Bench,
  play: Play,
  fault?: { readonly kind: FaultKind; readonly nth: number },
): Promise<unknown> {
  const { owner, actor } = await setTheStage(bench, play, 30_000)
  if (fault) actor.client.inject({ verb: '*', ...fault })
  const what = fault ? `${fault.kind} at call ${fault.nth}` : 'no fault'
  await soon(what, play.act(actor.queue))
  // A listing reads one state after the other, and would miss a message that becomes ready in between.
  await until('no delay is left', async () => (await owner.stats()).delayed === 0)
  const { ready, claimed, dead, ackedTotal, forwardedTotal } = await owner.stats()
  const listed = (await all(owner.peek())).map(({ payload, attempt, deliveryCount }) => [
    payload,
    attempt,
    deliveryCount,
  ])
  return { ready, claimed, dead, ackedTotal, forwardedTotal, listed: listed.map(String).toSorted() }
}

/** One call fails or is never answered. Its repeat must lead to the same end as a play without faults. */
export async function troubleEverywhere(bench: Bench, play: Play, kinds: readonly FaultKind[]): Promise<void> {
  const calls = await callsOfPlay(bench, play)
  const expected = await endOf(bench, play)
  const troubles = range(calls, 1).flatMap((nth) => kinds.map((kind) => ({ kind, nth })))
  await Promise.all(
    troubles.map(async (trouble) =>
      assert.deepEqual(await endOf(bench, play, trouble), expected, `${trouble.kind} at call ${trouble.nth}`),
    ),
  )
}

export const crashes: Concern = {
  name: 'crashes',
  scenarios: [
    waitingScenario('the messages of a dead consumer come back soon after their lease, with attempt 2', killed),
    waitingScenario('a consumer that was cut off for longer than its lease finds its claims stale', comesBack),
    steadyScenario('a live consumer keeps its messages while a dead one loses its own', livesOn),
    ...Object.entries(PLAYS).map(([name, play]) =>
      alone(
        waitingScenario(
          `a crash before or after each call of a ${name} loses and doubles no message`,
          crashEverywhere(play),
        ),
      ),
    ),
    ...Object.entries(PLAYS).map(([name, play]) =>
      scenario(`a ${name} whose calls fail, before or after the store has run them, ends as usual`, (bench) =>
        troubleEverywhere(bench, play, ['fail-request', 'fail-reply']),
      ),
    ),
  ],
}
