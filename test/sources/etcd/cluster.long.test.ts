/** A cluster of three members. One dies, freezes or is cut off while consumers wait and work. */
import { type Backend, type Delivery, mergeMap, pipe, type Queue, run } from 'millrace'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { REAL_CLOCK } from '../../../src/contract/runtime/clock.ts'
import { CALL_BOUND_MS } from '../../../src/engine/store/store-call.ts'
import { sharedNow } from '../../../src/sources/backend/store-clock.ts'
import { eventsOf } from '../../support/events.ts'
import { HandClock } from '../../support/hand-clock.ts'
import { expectStats } from '../../support/queues.ts'
import { pause } from '../../support/real-time.ts'
import { Effects } from '../../support/rig.ts'
import { type EtcdCluster, startEtcdCluster } from '../../support/servers/etcd-cluster.ts'
import type { EtcdServer } from '../../support/servers/etcd-server.ts'
import { startRelay } from '../../support/servers/relay.ts'
import { Rig, urlOf } from '../../support/sources/etcd/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { connects, followed, nameOf, untilAcked } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'
import { schedulerOf } from './hand-rig.ts'

ignoreStalls()

/** A lease that does not end during a test. */
const LONG_MS = 300_000
/** A lease that outlasts a stall. A message whose ack is unknown still returns before the test counts as a hang. */
const LEASE_MS = 60_000

/** Long pauses between messages, so that the work lasts through all disturbances. */
const BETWEEN_MS = 100

let cluster: EtcdCluster
let rig: Rig

beforeAll(async () => {
  cluster = await startEtcdCluster()
})

afterAll(() => cluster.stop())

beforeEach(() => {
  rig = new Rig(onTestFinished)
})

/** Repairs the cluster, also after a failed test. */
afterEach(async () => {
  cluster.mend()
  for (const server of cluster.servers) {
    server.thaw()
    if (!server.running) await server.restart()
  }
  await cluster.ready()
})

const leads = async ({ leader }: EtcdCluster, not: EtcdServer) => (await leader()) !== not

/**
 * Disturbs a cluster while consumers work. Fulfils when the cluster is whole again. `goesOn` waits for more handled messages, and
 * for a renewal by each client.
 */
type Trouble = (goesOn: () => Promise<unknown>) => Promise<void>

const TROUBLES: readonly (readonly [string, Trouble])[] = [
  [
    'the leader is killed and comes back',
    async (goesOn) => {
      const leader = await cluster.leader()
      await leader.kill()
      await until('there is another', () => leads(cluster, leader))
      await goesOn()
      await leader.restart()
    },
  ],
  [
    'the leader freezes',
    async (goesOn) => {
      const leader = await cluster.leader()
      leader.freeze()
      await until('there is another', () => leads(cluster, leader))
      await goesOn()
      leader.thaw()
      await cluster.ready()
    },
  ],
  [
    'a follower is cut off',
    async (goesOn) => {
      cluster.cutOff(await cluster.follower())
      await goesOn()
      cluster.mend()
      await cluster.ready()
    },
  ],
  [
    'the leader is cut off',
    async (goesOn) => {
      const leader = await cluster.leader()
      cluster.cutOff(leader)
      await until('there is another', () => leads(cluster, leader))
      await goesOn()
      cluster.mend()
      await cluster.ready()
    },
  ],
  [
    'all are restarted one by one',
    async (goesOn) => {
      for (const server of cluster.servers) {
        await server.restart()
        await cluster.ready()
        await goesOn()
      }
    },
  ],
]

/** Claims the only message of a new queue. */
async function holdOne(backend: Backend): Promise<Delivery<string>> {
  const queue = rig.queue(backend, { leaseMs: LEASE_MS })
  await queue.enqueue('held')
  return (await queue.receive()) as Delivery<string>
}

/** Waits until etcd has begun a new term of the lease. A renewal of a claim reaches its lease once a second. */
function untilRenewed(delivery: Delivery<string>): Promise<void> {
  const oldEnd = sharedNow(REAL_CLOCK) + LEASE_MS
  return until('the lease is renewed', async () => {
    expect(await delivery.extend(1)).toBe('extended')
    return delivery.leaseExpiresAt > oldEnd
  })
}

describe('a cluster of three members under load', () => {
  it.for(TROUBLES)(
    'handles each message once, keeps its leases, and no call fails, while %s',
    async ([title, trouble]) => {
      const backends = [1, 2, 3].map(() => rig.backend(cluster.hosts))
      const queues = backends.map((backend) => rig.queue<string>(backend, { leaseMs: LEASE_MS }, title))
      const held = await Promise.all(backends.map(holdOne))
      const effects = new Effects()
      const cancel = new AbortController()
      const work = async (delivery: Delivery<string>) => {
        await pause(5)
        await effects.handle(delivery)
      }
      const runs = queues.map((queue) => run(pipe(queue.source(), mergeMap(work, 4)), { signal: cancel.signal }))
      for (const each of runs) each.catch(() => {})
      let isOver = false
      // There is always a majority, so no consumer waits for the repair.
      const goesOn = (count = effects.size + 3) =>
        Promise.all([until('the consumers go on', () => effects.size >= count), ...held.map(untilRenewed)])
      const troubling = goesOn()
        .then(() => trouble(goesOn))
        .then(() => goesOn())
        .finally(() => {
          isOver = true
        })
      troubling.catch(() => {})
      let count = 0
      for (; !isOver; count += 1) {
        const { status } = await (queues[count % 3] as Queue<string>).enqueue(`m${count}`, { id: `m${count}` })
        expect([count, status]).toEqual([count, 'enqueued'])
        await pause(BETWEEN_MS)
      }
      await troubling
      await untilAcked(queues[0] as Queue<string>, count)
      cancel.abort()
      const summaries = await Promise.all(runs)
      expect(effects.doubled).toEqual([])
      expect(summaries.reduce((sum, { acked }) => sum + acked, 0)).toBe(effects.confirmed)
      expect(await Promise.all(held.map((delivery) => delivery.ack()))).toEqual(['settled', 'settled', 'settled'])
      await expectStats(queues[0] as Queue<string>, { ackedTotal: count, enqueuedTotal: count, ready: 0, claimed: 0 })
    },
  )
})

describe('a client that knows only one member', () => {
  it('loses its claims when that member is cut off for longer than the lease, and then goes on', async () => {
    const lonely = await cluster.follower()
    const others = cluster.hosts.filter((host) => host !== lonely.url)
    const queue = rig.queue(rig.backend(lonely.url), { leaseMs: 3_000 })
    const elsewhere = rig.queue(rig.backend(others), { leaseMs: LONG_MS }, queue.name)
    await elsewhere.enqueueAll(['a', 'b'].map((id) => ({ payload: id, id })))
    const source = queue.source({ credit: 2 })
    const events = eventsOf(source)
    const deliveries: Delivery<string>[] = []
    let areAbortedAtCut: boolean[] = []
    // Acts in the tick of each delivery, so the short lease need not last.
    const next = (delivery: Delivery<string>) => {
      deliveries.push(delivery)
      if (delivery.id === 'c') void delivery.ack()
      if (deliveries.length !== 2) return
      cluster.cutOff(lonely)
      areAbortedAtCut = deliveries.map(({ signal }) => signal.aborted)
    }
    source.subscribe({ next, error: () => {} })
    await until('both are held', () => deliveries.length === 2)
    // The cut alone does not abort the deliveries.
    expect(areAbortedAtCut).toEqual([false, false])
    await until('both deliveries are aborted', () => deliveries.every(({ signal }) => signal.aborted))
    expect(deliveries.map(({ signal }) => signal.reason.why)).toEqual(['expired', 'expired'])
    const again = await Promise.all([1, 2].map(() => elsewhere.receive()))
    expect(again.map((delivery) => delivery?.attempt)).toEqual([2, 2])
    expect(await Promise.all(again.map((delivery) => delivery?.ack()))).toEqual(['settled', 'settled'])
    await expect(queue.receive({ timeoutMs: 500 })).rejects.toMatchObject({ name: 'BackendUnavailableError' })
    await until('the source reports the outage', () => connects(events).includes('reconnecting'))
    cluster.mend()
    await cluster.ready()
    expect(await Promise.all(deliveries.map((delivery) => delivery.ack()))).toEqual(['stale', 'stale'])
    await elsewhere.enqueue('c', { id: 'c' })
    await untilAcked(elsewhere, 3)
    expect(deliveries[2]).toMatchObject({ id: 'c', attempt: 1 })
    await source.stop()
    await expectStats(elsewhere, { ackedTotal: 3, ready: 0, claimed: 0 })
  })

  it('closes while that member is cut off, and leaves nothing open', async () => {
    const lonely = await cluster.follower()
    // Ignores leases of earlier tests. If a leader died during a grant, no client revokes that lease.
    const before = await lonely.gateway.leases()
    const left = async ({ gateway }: EtcdServer) => (await gateway.leases()).filter((lease) => !before.includes(lease))
    const relay = await rig.use(startRelay(lonely.port))
    const queue = rig.queue(rig.backend(urlOf(relay)), { leaseMs: LONG_MS })
    const others = rig.backend(cluster.hosts.filter((host) => host !== lonely.url))
    const elsewhere = rig.queue(others, { leaseMs: LONG_MS }, queue.name)
    await elsewhere.enqueue('a', { id: 'a' })
    expect(await queue.receive()).toMatchObject({ id: 'a' })
    cluster.cutOff(lonely)
    expect(await queue.close({ graceMs: 300 })).toMatchObject({ abandoned: 1 })
    await until('no connection is left that could renew the lease', () => relay.connections === 0)
    const leader = await cluster.leader()
    for (const lease of await left(leader)) await leader.gateway.revoke(lease)
    expect(await elsewhere.receive()).toMatchObject({ id: 'a', attempt: 2 })
    await elsewhere.close({ graceMs: 0 })
    cluster.mend()
    await cluster.ready()
    await until('no lease is left', async () => (await left(lonely)).length === 0)
  })
})

describe('a cluster without a majority', () => {
  it('is an outage and not an empty queue, and everything goes on when there is a majority again', async () => {
    const queue = rig.queue(rig.backend(cluster.hosts), { leaseMs: LONG_MS })
    const waiting = followed(queue)
    const other = rig.queue(rig.backend(cluster.hosts), { leaseMs: LONG_MS })
    await queue.enqueue('a', { id: 'a' })
    await until('it has come', () => waiting.seen.length === 1)
    await waiting.confirmed()
    await other.enqueue('held', { id: 'held' })
    const held = await other.receive()
    const clock = new HandClock()
    const reader = rig.queue(
      Object.assign(rig.backend(cluster.hosts), { scheduler: schedulerOf(clock) }),
      {},
      queue.name,
    )
    expect(await reader.size()).toBe(0)
    const [first, second] = cluster.servers
    await Promise.all([first?.kill(), second?.kill()])
    const size = reader.size().catch(nameOf)
    expect(await queue.receive({ timeoutMs: 800 }).catch(nameOf)).toBe('BackendUnavailableError')
    await until('the source reports the outage', () => connects(waiting.events).at(-1) === 'reconnecting')
    clock.advance(CALL_BOUND_MS)
    expect(await size).toBe('BackendUnavailableError')
    const enqueued = queue.enqueue('b', { id: 'b' })
    await Promise.all([first?.restart(), second?.restart()])
    expect(await enqueued).toEqual({ id: 'b', status: 'enqueued' })
    await until('it has come', () => waiting.seen.length === 2)
    expect(await held?.ack()).toBe('settled')
    await until('the source has reconnected', () => connects(waiting.events).at(-1) === 'reconnected')
    expect(waiting.events.filter(({ type }) => type === 'error')).toEqual([])
    await waiting.stop()
    await expectStats(queue, { ackedTotal: 2, ready: 0, claimed: 0 })
  })
})
