/** A cluster of three members. One dies, freezes or is cut off while consumers wait and work. */
import { type Delivery, mergeMap, pipe, type Queue, run } from 'millrace'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { eventsOf } from '../../support/events.js'
import { expectStats } from '../../support/queues.js'
import { pause } from '../../support/real-time.js'
import { Effects } from '../../support/rig.js'
import { type EtcdCluster, startEtcdCluster } from '../../support/servers/etcd-cluster.js'
import type { EtcdServer } from '../../support/servers/etcd-server.js'
import { connects, followed, nameOf, untilAcked } from '../../support/traffic.js'
import { until } from '../../support/wait.js'
import { Rig } from './rig.js'

const SHORT_MS = 5_000
/** Longer than a short lease. */
const LONGER_MS = 6_000
/** A lease that does not end during a test, even on a busy machine. */
const LONG_MS = 20_000

/** Long pauses between messages, so that the work lasts through all disturbances. */
const BETWEEN_MS = 100
const FEWEST = 30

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

/** Disturbs a cluster while consumers work. Fulfils when the cluster is whole again. `goesOn` waits for more handled messages. */
type Trouble = (goesOn: () => Promise<void>) => Promise<void>

/** The title, the lease of the messages, and the disturbance. */
const TROUBLES: readonly (readonly [string, number, Trouble])[] = [
  [
    'the leader is killed and comes back',
    LONG_MS,
    async (goesOn) => {
      const leader = await cluster.leader()
      await leader.kill()
      await until('there is another', () => leads(cluster, leader))
      await goesOn()
      await leader.restart()
    },
  ],
  [
    'the leader freezes for longer than the lease',
    SHORT_MS,
    async (goesOn) => {
      const leader = await cluster.leader()
      leader.freeze()
      await until('there is another', () => leads(cluster, leader))
      await Promise.all([pause(LONGER_MS), goesOn()])
      leader.thaw()
      await cluster.ready()
    },
  ],
  [
    'a follower is cut off for longer than the lease',
    SHORT_MS,
    async (goesOn) => {
      cluster.cutOff(await cluster.follower())
      await Promise.all([pause(LONGER_MS), goesOn()])
      cluster.mend()
      await cluster.ready()
    },
  ],
  [
    'the leader is cut off for longer than the lease',
    SHORT_MS,
    async (goesOn) => {
      const leader = await cluster.leader()
      cluster.cutOff(leader)
      await until('there is another', () => leads(cluster, leader))
      await Promise.all([pause(LONGER_MS), goesOn()])
      cluster.mend()
      await cluster.ready()
    },
  ],
  [
    'all are restarted one by one',
    LONG_MS,
    async (goesOn) => {
      for (const server of cluster.servers) {
        await server.restart()
        await cluster.ready()
        await goesOn()
      }
    },
  ],
]

describe('a cluster of three members under load', () => {
  it.for(TROUBLES)('handles each message once, and no call fails, while %s', async ([title, leaseMs, trouble]) => {
    const queues = [1, 2, 3].map(() => rig.queue<string>(rig.backend(cluster.hosts), { leaseMs }, title))
    const effects = new Effects()
    const cancel = new AbortController()
    const work = async ({ id }: Delivery<string>) => {
      await pause(5)
      effects.note(id)
    }
    const runs = queues.map((queue) => run(pipe(queue.source(), mergeMap(work, 4)), { signal: cancel.signal }))
    for (const each of runs) each.catch(() => {})
    await queues[0]?.stats()
    let isOver = false
    // There is always a majority, so no consumer waits for the repair.
    const goesOn = (count = effects.size + 3) => until('the consumers go on', () => effects.size >= count)
    const troubling = trouble(goesOn).finally(() => {
      isOver = true
    })
    let count = 0
    for (; !isOver || count < FEWEST; count += 1) {
      const { status } = await (queues[count % 3] as Queue<string>).enqueue(`m${count}`, { id: `m${count}` })
      expect([count, status]).toEqual([count, 'enqueued'])
      await pause(BETWEEN_MS)
    }
    await troubling
    await untilAcked(queues[0] as Queue<string>, count)
    cancel.abort()
    const summaries = await Promise.all(runs)
    expect(effects.doubled).toEqual([])
    expect(summaries.reduce((sum, { acked }) => sum + acked, 0)).toBe(count)
    await expectStats(queues[0] as Queue<string>, { ackedTotal: count, enqueuedTotal: count, ready: 0, claimed: 0 })
  })
})

describe('a client that knows only one member', () => {
  it('loses its claims when that member is cut off for longer than the lease, and then goes on', async () => {
    const lonely = await cluster.follower()
    const others = cluster.hosts.filter((host) => host !== lonely.url)
    const queue = rig.queue(rig.backend(lonely.url), { leaseMs: SHORT_MS })
    const elsewhere = rig.queue(rig.backend(others), { leaseMs: 20_000 }, queue.name)
    await elsewhere.enqueueAll(['a', 'b'].map((id) => ({ payload: id, id })))
    const source = queue.source({ credit: 2 })
    const events = eventsOf(source)
    const deliveries: Delivery<string>[] = []
    source.subscribe({ next: (delivery) => void deliveries.push(delivery), error: () => {} })
    await until('both are held', () => deliveries.length === 2)
    cluster.cutOff(lonely)
    // The cut alone does not abort the deliveries.
    expect(deliveries.map(({ id, signal }) => [id, signal.aborted])).toEqual([
      ['a', false],
      ['b', false],
    ])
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
    await until('it goes on', () => deliveries.length === 3)
    expect(deliveries[2]).toMatchObject({ id: 'c', attempt: 1 })
    expect(await deliveries[2]?.ack()).toBe('settled')
    await source.stop()
    await expectStats(elsewhere, { ackedTotal: 3, ready: 0, claimed: 0 })
  })

  it('closes while that member is cut off, and leaves nothing open', async () => {
    const lonely = await cluster.follower()
    // Ignores leases of earlier tests. If a leader died during a grant, no client revokes that lease.
    const before = await lonely.gateway.leases()
    const queue = rig.queue(rig.backend(lonely.url), { leaseMs: SHORT_MS })
    const others = rig.backend(cluster.hosts.filter((host) => host !== lonely.url))
    const elsewhere = rig.queue(others, {}, queue.name)
    await elsewhere.enqueue('a', { id: 'a' })
    expect(await queue.receive()).toMatchObject({ id: 'a' })
    cluster.cutOff(lonely)
    expect(await queue.close({ graceMs: 300 })).toMatchObject({ abandoned: 1 })
    expect(await elsewhere.receive()).toMatchObject({ id: 'a', attempt: 2 })
    await elsewhere.close({ graceMs: 0 })
    cluster.mend()
    await cluster.ready()
    const left = async () => (await lonely.gateway.leases()).filter((lease) => !before.includes(lease))
    await until('no lease is left', async () => (await left()).length === 0)
  })
})

describe('a cluster without a majority', () => {
  it('is an outage and not an empty queue, and everything goes on when there is a majority again', async () => {
    const queue = rig.queue(rig.backend(cluster.hosts), { leaseMs: 20_000 })
    const waiting = followed(queue)
    const other = rig.queue(rig.backend(cluster.hosts), { leaseMs: 120_000 })
    await queue.enqueue('a', { id: 'a' })
    await until('it has come', () => waiting.seen.length === 1)
    await waiting.confirmed()
    await other.enqueue('held', { id: 'held' })
    const held = await other.receive()
    const [first, second] = cluster.servers
    await Promise.all([first?.kill(), second?.kill()])
    expect(await queue.receive({ timeoutMs: 800 }).catch(nameOf)).toBe('BackendUnavailableError')
    await expect(queue.size()).rejects.toMatchObject({ name: 'BackendUnavailableError' })
    await until('the source reports the outage', () => connects(waiting.events).at(-1) === 'reconnecting')
    const enqueued = queue.enqueue('b', { id: 'b' })
    await pause(1_000)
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
