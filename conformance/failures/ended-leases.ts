/**
 * Many leases that end at once, while their owner still settles and renews.
 */

import assert from 'node:assert/strict'
import type { Claim, QueueDriver, RenewResult, RequestToken, SettleState } from '../../src/contract/driver/driver.ts'
import type { Queue } from '../../src/queue.ts'
import { sweptUntil } from '../doomed.ts'
import { alone, type Bench, type Concern, type WaitingBench, waitingScenario } from '../kit.ts'
import { assertDepths, receive } from '../steps.ts'
import { MAX_POLL_MS } from '../time.ts'
import { range, until } from '../wait.ts'

const MESSAGES = 40

let sessions = 0

/** A consumer without an engine. The engine would give up a claim a little before its lease ends. */
class RawOwner {
  private readonly driver: QueueDriver
  private readonly session: string
  private seq = 0

  constructor(driver: QueueDriver, queue: string) {
    this.driver = driver
    sessions += 1
    this.session = `raw-${sessions}-${queue}`
  }

  async claim(max: number, leaseMs: number): Promise<readonly Claim[]> {
    const reply = await this.driver.claim({ token: this.token(), max, leaseMs, take: false, consumer: 'raw' })
    return reply.claims
  }

  async ack({ id, token }: Claim): Promise<SettleState | undefined> {
    return (await this.driver.settle([{ id, token, kind: 'ack' }], this.token()))[0]?.state
  }

  async renew({ id, token }: Claim, leaseMs: number): Promise<RenewResult['state'] | undefined> {
    return (await this.driver.renew([{ id, token, leaseMs }]))[0]?.state
  }

  private token(): RequestToken {
    this.seq += 1
    return { session: this.session, seq: this.seq, floor: 1 }
  }
}

interface Stage {
  readonly queue: Queue<number>
  readonly owner: RawOwner
  /** The claims of the owner, all with the same short lease. */
  readonly claims: readonly Claim[]
  /** Returns about how long the leases still last. */
  leftMs(): number
}

async function onStage(bench: WaitingBench, play: (stage: Stage) => Promise<void>): Promise<void> {
  const queue = bench.queue<number>()
  await queue.enqueueAll(range(MESSAGES).map((payload) => ({ payload })))
  const driver = bench.backend.open(queue.name, { close: () => Promise.resolve() })
  try {
    const owner = new RawOwner(driver, queue.name)
    const claims: Claim[] = []
    await bench.briefly(async () => {
      while (claims.length < MESSAGES) claims.push(...(await owner.claim(MESSAGES - claims.length, bench.shortLeaseMs)))
    }, bench.shortLeaseMs)
    const clock = bench.stopwatch()
    await play({ queue, owner, claims, leftMs: () => (claims[0]?.leaseMs ?? 0) - clock() })
  } finally {
    await driver.close()
  }
}

/** Calls `act` for one claim after the other, from a little before the leases end to a little after. */
async function spreadAround<R>(
  bench: WaitingBench,
  { claims, leftMs }: Stage,
  act: (claim: Claim) => Promise<R>,
): Promise<R[]> {
  return Promise.all(
    claims.map(async (claim, index) => {
      await bench.pass(leftMs() - 12 + index * 0.6)
      return act(claim)
    }),
  )
}

function idsWith<R>(claims: readonly Claim[], results: readonly R[], wanted: R): string[] {
  return claims.filter((_, index) => results[index] === wanted).map(({ id }) => id)
}

/** Starts consumers of two clients that claim the messages whose leases have ended. Returns their ids when it is stopped. */
async function rivals(bench: Bench, queue: Queue<number>) {
  const taken: string[] = []
  const sources = [queue, await bench.peer(queue)].map((client) => client.source({ credit: 5 }))
  for (const source of sources)
    source.subscribe((delivery) => {
      taken.push(`${delivery.id} ${delivery.attempt}`)
      delivery.ack().catch(() => {})
    })
  return { taken, stop: () => Promise.all(sources.map((source) => source.stop())) }
}

async function acksAtTheEnd(bench: WaitingBench): Promise<void> {
  await onStage(bench, async (stage) => {
    const { queue, owner, claims } = stage
    const { taken, stop } = await rivals(bench, queue)
    const states = await spreadAround(bench, stage, (claim) => owner.ack(claim))
    const acked = idsWith(claims, states, 'acked')
    const stale = idsWith(claims, states, 'stale')
    assert.equal(acked.length + stale.length, MESSAGES, `an ack is one of two: ${states.join()}`)
    await until('all are acked by somebody', async () => (await queue.stats()).ackedTotal === MESSAGES)
    await stop()
    assert.deepEqual(taken.toSorted(), stale.map((id) => `${id} 2`).toSorted())
    await assertDepths(queue, { ackedTotal: MESSAGES, enqueuedTotal: MESSAGES })
  })
}

async function renewalsAtTheEnd(bench: WaitingBench): Promise<void> {
  await onStage(bench, async (stage) => {
    const { queue, owner, claims } = stage
    const { taken, stop } = await rivals(bench, queue)
    const states = await spreadAround(bench, stage, (claim) => owner.renew(claim, 600_000))
    const renewed = idsWith(claims, states, 'renewed')
    const stale = idsWith(claims, states, 'stale')
    assert.equal(renewed.length + stale.length, MESSAGES, `a renewal is one of two: ${states.join()}`)
    await until('the returned messages are acked', async () => (await queue.stats()).ackedTotal === stale.length)
    await stop()
    assert.deepEqual(taken.toSorted(), stale.map((id) => `${id} 2`).toSorted())
    await assertDepths(queue, { claimed: renewed.length, ackedTotal: stale.length })
    for (const claim of claims)
      assert.equal(
        await owner.ack(claim),
        renewed.includes(claim.id) ? 'acked' : 'stale',
        'an accepted renewal keeps the message',
      )
  })
}

async function lateRenewal(bench: WaitingBench): Promise<void> {
  const clock = bench.stopwatch()
  await onStage(bench, async ({ queue, owner, claims }) => {
    const [first] = claims as [Claim]
    await sweptUntil(bench, queue, 'the leases end', ({ ready }) => ready === MESSAGES)
    bench.assertTook(clock(), first.leaseMs, first.leaseMs + MAX_POLL_MS)
    assert.equal(await owner.renew(first, 600_000), 'stale')
    await assertDepths(queue, { ready: MESSAGES })
    const delivery = await receive(queue)
    assert.deepEqual([delivery.id, delivery.attempt], [first.id, 2])
    assert.equal(await owner.renew(first, 1), 'stale')
    assert.equal(await owner.ack(first), 'stale')
    await assertDepths(queue, { ready: MESSAGES - 1, claimed: 1 })
    assert.equal(await delivery.ack(), 'settled')
  })
}

export const endedLeases: Concern = {
  name: 'ended leases',
  scenarios: [
    alone(
      waitingScenario(
        'at the end of a lease, either the ack counts or the message is delivered again, never both',
        acksAtTheEnd,
      ),
    ),
    alone(
      waitingScenario(
        'a renewal that is accepted at the last moment keeps the message from waiting consumers',
        renewalsAtTheEnd,
      ),
    ),
    waitingScenario('a renewal that comes too late changes nothing', lateRenewal),
  ],
}
