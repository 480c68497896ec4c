/**
 * Sweeps that run at the same time as each other, and as the consumer.
 */

import assert from 'node:assert/strict'
import type { Claim, QueueDriver, RequestToken } from '../../src/contract/driver/driver.ts'
import type { Queue } from '../../src/queue.ts'
import { alone, type Bench, type Concern, steadyScenario, type WaitingBench, waitingScenario } from '../kit.ts'
import { assertDepths, receive } from '../steps.ts'
import { all, range, until } from '../wait.ts'

/** Runs `work` while two other processes sweep the queue all the time. */
async function whileSwept<R>(bench: WaitingBench, queue: Queue<string>, work: () => Promise<R>): Promise<R> {
  const drivers = [await rawDriver(bench, queue), await rawDriver(bench, queue)]
  let busy = true
  const sweepers = drivers.map(async (driver) => {
    for (; busy; await bench.pass(bench.shortLeaseMs / 50)) await driver.sweep(100)
  })
  try {
    return await work()
  } finally {
    busy = false
    await Promise.all(sweepers)
    await Promise.all(drivers.map((driver) => driver.close()))
  }
}

/** Opens a driver without an engine, through its own client. */
async function rawDriver(bench: Bench, queue: Queue<string>): Promise<QueueDriver> {
  const client = await bench.client()
  const driver = client.open(queue.name, { close: async () => {} })
  await driver.settings({})
  return driver
}

/** Twenty leases end at once, each on the last attempt, and two processes sweep. */
async function oneDeadLetterEach(bench: WaitingBench): Promise<void> {
  const leaseMs = bench.shortLeaseMs
  const queue = bench.queue({ maxDeliveries: 1 })
  const driver = await rawDriver(bench, queue)
  const ids = range(20).map((n) => `m${n}`)
  await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
  await claimRaw(driver, leaseMs, 20)
  await driver.close()
  await whileSwept(bench, queue, async () => {
    await until('all are dead', async () => (await queue.stats()).dead === 20)
  })
  const letters = await all(queue.deadLetters)
  assert.deepEqual(letters.map(({ id }) => id).sort(), [...ids].sort())
  for (const { attempts, deliveryCount, errors, reason } of letters) {
    assert.deepEqual([attempts, deliveryCount, errors], [1, 1, [reason]])
  }
  await assertDepths(queue, { dead: 20, enqueuedTotal: 20 })
}

/** Each message counts as moved in one of the two sweeps, not in both. */
async function movedOnce(bench: WaitingBench): Promise<void> {
  const leaseMs = bench.shortLeaseMs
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
  await until('all are back', sweepBoth)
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

/** Claims a message, and calls `act` around the end of its lease, while others sweep. */
async function atTheEdge(
  bench: WaitingBench,
  edgeMs: number,
  act: (queue: Queue<string>, driver: QueueDriver, claim: Claim) => Promise<void>,
): Promise<void> {
  const queue = bench.queue()
  await queue.enqueue('a', { id: 'a' })
  const driver = await rawDriver(bench, queue)
  await whileSwept(bench, queue, async () => {
    const [claim] = await claimRaw(driver, bench.shortLeaseMs, 1)
    await bench.pass(bench.shortLeaseMs + edgeMs)
    await act(queue, driver, claim as Claim)
  })
  await driver.close()
}

function lateAck(bench: WaitingBench, edgeMs: number): Promise<void> {
  return atTheEdge(bench, edgeMs, async (queue, driver, { id, token }) => {
    const [result] = await driver.settle([{ kind: 'ack', id, token }], tokens()())
    if (result?.state !== 'acked') {
      assert.equal(result?.state, 'stale')
      await lives(queue)
    }
    await ackedAndGone(queue)
  })
}

/** The claim lives on exactly if the store accepts the renewal. */
function renewalAtTheEdge(bench: WaitingBench, edgeMs: number): Promise<void> {
  return atTheEdge(bench, edgeMs, async (queue, driver, claim) => {
    const [renewed] = await driver.renew([{ id: claim.id, token: claim.token, leaseMs: 600_000 }])
    if (renewed?.state === 'renewed') await livesOn(bench, queue, driver, claim)
    else await lives(queue)
  })
}

async function ackedAndGone(queue: Queue<string>): Promise<void> {
  await assertDepths(queue, { ackedTotal: 1, enqueuedTotal: 1 })
  assert.equal(await queue.tryReceive(), undefined)
}

async function livesOn(
  bench: WaitingBench,
  queue: Queue<string>,
  driver: QueueDriver,
  { id, token }: Claim,
): Promise<void> {
  await bench.pass(30)
  assert.equal(await queue.tryReceive(), undefined, 'reclaimed though the renewal was accepted')
  await assertDepths(queue, { claimed: 1 })
  const [result] = await driver.settle([{ kind: 'ack', id, token }], tokens()())
  assert.equal(result?.state, 'acked')
  await ackedAndGone(queue)
}

/** After a refused ack or renewal, another consumer must get the message. */
async function lives(queue: Queue<string>): Promise<void> {
  const again = await receive(queue)
  assert.deepEqual([again.id, again.attempt, again.deliveryCount], ['a', 2, 2])
  assert.equal(await again.ack(), 'settled')
}

async function liveOwner(bench: WaitingBench): Promise<void> {
  const leaseMs = bench.shortLeaseMs
  const queue = bench.queue({ leaseMs })
  const peer = await bench.peer(queue, { leaseMs })
  await queue.enqueue('a')
  const delivery = await receive(queue)
  const controller = new AbortController()
  const taken = peer.receive({ signal: controller.signal })
  taken.catch(() => {})
  await whileSwept(bench, queue, () => bench.stays(leaseMs * 2, 'the message was reclaimed from a live owner', taken))
  controller.abort()
  assert.equal(delivery.signal.aborted, false)
  assert.equal(await delivery.ack(), 'settled')
  await ackedAndGone(queue)
}

export const sweeping: Concern = {
  name: 'sweeping',
  scenarios: [
    waitingScenario('two concurrent sweeps make one dead letter with one reason', oneDeadLetterEach),
    waitingScenario('two concurrent sweeps return a message once, and count one attempt', movedOnce),
    alone(
      waitingScenario(
        'an ack at the end of a lease is either final, or stale and the message comes back',
        async (bench) => {
          await Promise.all(EDGES_MS.map((edgeMs) => lateAck(bench, edgeMs)))
        },
      ),
    ),
    alone(
      waitingScenario(
        'a renewal at the end of a lease either keeps the message, or is refused and the message comes back',
        async (bench) => {
          await Promise.all(EDGES_MS.map((edgeMs) => renewalAtTheEdge(bench, edgeMs)))
        },
      ),
    ),
    steadyScenario('a live consumer keeps its claim, however often the queue is swept', liveOwner),
  ],
}
