/**
 * Sweeps that run at the same time as each other, and as the consumer.
 */
import assert from 'node:assert/strict'
import type { Claim, QueueDriver, RequestToken } from '../../../contract/driver.js'
import type { Queue } from '../../../queue.js'
import { doomed, stopRenewing } from '../doomed.js'
import { type Bench, type Concern, scenario, waitingScenario } from '../kit.js'
import { assertDepths, receive } from '../steps.js'
import { all, now, pass, range, SLACK_MS, shortLeaseMs, soon, stays, turn, until } from '../wait.js'

/** Runs `work` while two other processes sweep the queue all the time. */
async function whileSwept<R>(bench: Bench, queue: Queue<string>, work: () => Promise<R>): Promise<R> {
  const drivers = [await rawDriver(bench, queue), await rawDriver(bench, queue)]
  let busy = true
  const sweepers = drivers.map(async (driver) => {
    for (; busy; await pauseOf(bench)) await driver.sweep(100)
  })
  try {
    return await work()
  } finally {
    busy = false
    await Promise.all(sweepers)
    await Promise.all(drivers.map((driver) => driver.close()))
  }
}

/** Sweeps follow each other at once. If leases last for seconds, fifty sweeps a lease are enough, and leave the store time. */
async function pauseOf({ features: { leaseStepMs } }: Bench): Promise<void> {
  await (leaseStepMs > 1 ? pass(leaseStepMs / 50) : turn())
}

/** Opens a driver without an engine, through its own client. */
async function rawDriver(bench: Bench, queue: Queue<string>): Promise<QueueDriver> {
  const client = await bench.client()
  const driver = client.open(queue.name, { close: async () => {} })
  await driver.settings({})
  return driver
}

/** Twenty leases end at once, each on the last attempt, and two processes sweep. */
async function oneDeadLetterEach(bench: Bench): Promise<void> {
  const leaseMs = shortLeaseMs(bench, 60)
  const queue = bench.queue({ maxDeliveries: 1 })
  const driver = await rawDriver(bench, queue)
  const ids = range(20).map((n) => `m${n}`)
  await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
  await claimRaw(driver, leaseMs, 20)
  await driver.close()
  await whileSwept(bench, queue, async () => {
    await until('all are dead', async () => (await queue.stats()).dead === 20, leaseMs + SLACK_MS * 2)
  })
  const letters = await all(queue.deadLetters)
  assert.deepEqual(letters.map(({ id }) => id).sort(), [...ids].sort())
  for (const { attempts, deliveryCount, errors, reason } of letters) {
    assert.deepEqual([attempts, deliveryCount, errors], [1, 1, [reason]])
  }
  await assertDepths(queue, { dead: 20, enqueuedTotal: 20 })
}

/** Each message counts as moved in one of the two sweeps, not in both. */
async function movedOnce(bench: Bench): Promise<void> {
  const leaseMs = shortLeaseMs(bench, 60)
  const queue = bench.queue()
  const [one, other] = [await rawDriver(bench, queue), await rawDriver(bench, queue)]
  await queue.enqueueAll(range(20).map((n) => ({ payload: `${n}` })))
  await claimRaw(one, leaseMs, 20)
  let moved = 0
  const sweepBoth = async () => {
    const replies = await Promise.all([one.sweep(100), other.sweep(100), one.sweep(100), other.sweep(100)])
    for (const reply of replies) moved += reply.moved
    return (await queue.stats()).ready === 20
  }
  await until('all are back', sweepBoth, leaseMs + SLACK_MS * 2)
  assert.ok(moved <= 20, `20 messages were moved ${moved} times`)
  for (const n of range(20)) {
    const { payload, attempt, deliveryCount } = await receive(queue)
    assert.deepEqual([payload, attempt, deliveryCount], [`${n}`, 2, 2])
  }
  await Promise.all([one.close(), other.close()])
}

let sessions = 0

function tokens(): () => RequestToken {
  sessions += 1
  const session = `raw-${sessions}-${Math.random().toString(36).slice(2)}`
  let seq = 0
  return () => {
    seq += 1
    return { session, seq, floor: seq }
  }
}

async function claimRaw(driver: QueueDriver, leaseMs: number, max: number): Promise<readonly Claim[]> {
  const { claims } = await driver.claim({ token: tokens()(), max, leaseMs, take: false, consumer: 'raw' })
  assert.equal(claims.length, max)
  return claims
}

/** Instants around the end of a lease. */
const EDGES_MS = range(21).map((n) => (n - 10) * 2)

/** Waits until an instant, exact to one turn of the event loop. */
async function at(startedAt: number, afterMs: number): Promise<void> {
  await pass(Math.max(0, afterMs - 10 - (now() - startedAt)))
  while (now() - startedAt < afterMs) await turn()
}

/** The ack is on its way when the lease ends, and arrives around that instant. */
async function lateAck(bench: Bench, edgeMs: number): Promise<void> {
  const leaseMs = shortLeaseMs(bench, 200)
  const queue = bench.queue()
  const { queue: owner, client } = await doomed(bench, queue, { leaseMs })
  await queue.enqueue('a', { id: 'a' })
  stopRenewing(client)
  const delivery = await receive(owner)
  const startedAt = now()
  const fault = client.inject({ verb: 'settle', kind: 'hold-request' })
  const acking = delivery.ack()
  const answer = await whileSwept(bench, queue, async () => {
    await at(startedAt, leaseMs + edgeMs)
    fault.release()
    return soon('the answer', acking)
  })
  if (answer === 'settled') return ackedAndGone(queue)
  assert.equal(answer, 'stale')
  const again = await receive(queue, leaseMs + SLACK_MS)
  assert.deepEqual(
    [again.id, again.attempt, again.deliveryCount],
    ['a', delivery.attempt + 1, delivery.deliveryCount + 1],
  )
  await assertDepths(queue, { claimed: 1, ackedTotal: 0 })
  assert.equal(await again.ack(), 'settled')
  await ackedAndGone(queue)
}

async function ackedAndGone(queue: Queue<string>): Promise<void> {
  await assertDepths(queue, { ackedTotal: 1, enqueuedTotal: 1 })
  assert.equal(await queue.tryReceive(), undefined)
}

/** The ack arrives when another consumer has the message. */
async function ackAfterRedelivery(bench: Bench): Promise<void> {
  const leaseMs = shortLeaseMs(bench, 300)
  const queue = bench.queue()
  const { queue: owner, client } = await doomed(bench, queue, { leaseMs })
  await queue.enqueue('a')
  stopRenewing(client)
  const delivery = await receive(owner)
  // If the lease is long, the ack is repeated meanwhile, and the repeat is held too.
  const fault = client.inject({ verb: 'settle', kind: 'hold-request', times: 2 })
  const acking = delivery.ack()
  await soon('the ack is on its way', fault.reached)
  const again = await receive(queue, leaseMs + SLACK_MS)
  assert.equal(again.attempt, 2)
  fault.release()
  assert.equal(await soon('the answer', acking), 'stale')
  await assertDepths(queue, { claimed: 1, ackedTotal: 0 })
  assert.equal(await again.ack(), 'settled')
  await ackedAndGone(queue)
}

/** A renewal arrives around the end of the lease. The claim lives on exactly if the store accepts it. */
async function renewalAtTheEdge(bench: Bench, edgeMs: number): Promise<void> {
  const leaseMs = shortLeaseMs(bench, 100)
  const queue = bench.queue()
  await queue.enqueue('a', { id: 'a' })
  const driver = await rawDriver(bench, queue)
  const [claim] = await claimRaw(driver, leaseMs, 1)
  const startedAt = now()
  assert.ok(claim)
  const { id, token } = claim
  await whileSwept(bench, queue, async () => {
    await at(startedAt, leaseMs + edgeMs)
    const [renewed] = await driver.renew([{ id, token, leaseMs: 60_000 }])
    if (renewed?.state === 'renewed') await livesOn(queue, driver, claim)
    else await lives(queue)
  })
  await driver.close()
}

async function livesOn(queue: Queue<string>, driver: QueueDriver, { id, token }: Claim): Promise<void> {
  await pass(30)
  assert.equal(await queue.tryReceive(), undefined, 'reclaimed though the renewal was accepted')
  await assertDepths(queue, { claimed: 1 })
  const [result] = await driver.settle([{ kind: 'ack', id, token }], tokens()())
  assert.equal(result?.state, 'acked')
  await ackedAndGone(queue)
}

/** After a refused renewal, another consumer must get the message. */
async function lives(queue: Queue<string>): Promise<void> {
  const again = await receive(queue, SLACK_MS * 2)
  assert.deepEqual([again.id, again.attempt, again.deliveryCount], ['a', 2, 2])
  assert.equal(await again.ack(), 'settled')
}

async function liveOwner(bench: Bench): Promise<void> {
  const leaseMs = shortLeaseMs(bench, 900)
  const queue = bench.queue({ leaseMs })
  const peer = await bench.peer(queue, { leaseMs })
  await queue.enqueue('a')
  const delivery = await receive(queue)
  const controller = new AbortController()
  const taken = peer.receive({ signal: controller.signal })
  taken.catch(() => {})
  await whileSwept(bench, queue, () => stays(leaseMs * 2, 'the message was reclaimed from a live owner', taken))
  controller.abort()
  assert.equal(delivery.signal.aborted, false)
  assert.equal(await delivery.ack(), 'settled')
  await ackedAndGone(queue)
}

export const sweeping: Concern = {
  name: 'sweeping',
  scenarios: [
    scenario('two concurrent sweeps make one dead letter with one reason', oneDeadLetterEach),
    scenario('two concurrent sweeps return a message once, and count one attempt', movedOnce),
    scenario('an ack at the end of a lease is either final, or stale and the message comes back', async (bench) => {
      await Promise.all(EDGES_MS.map((edgeMs) => lateAck(bench, edgeMs)))
    }),
    waitingScenario('an ack is stale after the message was delivered again', ackAfterRedelivery),
    scenario(
      'a renewal at the end of a lease either keeps the message, or is refused and the message comes back',
      async (bench) => {
        await Promise.all(EDGES_MS.map((edgeMs) => renewalAtTheEdge(bench, edgeMs)))
      },
    ),
    scenario('a live consumer keeps its claim, however often the queue is swept', liveOwner),
  ],
}
