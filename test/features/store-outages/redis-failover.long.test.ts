/** Failovers, with Sentinel and in a cluster, while queues are at work. */
import { Cluster } from 'ioredis'
import type { Queue } from 'millrace'
import { afterAll, describe, expect, it } from 'vitest'
import { conserved } from '../../../src/testing/conserved.ts'
import { expectStats } from '../../support/queues.ts'
import { block, pause } from '../../support/real-time.ts'
import { type RedisCluster, startCluster } from '../../support/servers/redis-cluster.ts'
import { type RedisSentinel, startSentinel } from '../../support/servers/redis-sentinel.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { type Relay, startRelay } from '../../support/servers/relay.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { consuming, producing, queuesOnAllNodes } from '../../support/sources/redis/at-work.real-time.ts'
import { backendOn, Client, endLeases } from '../../support/sources/redis/harness.ts'
import { Rig } from '../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { connects, untilAcked } from '../../support/traffic.ts'
import { tick, until } from '../../support/wait.ts'

ignoreStalls()

/** Checks that every message was handled once. A failover can outlast an ack, whose message may then come again. */
async function expectOnce(consumer: ReturnType<typeof consuming>, confirmed: readonly string[]): Promise<void> {
  const { acked, effects } = consumer
  await until('all is handled', () => confirmed.every((id) => acked.has(id) || effects.unknown.includes(id)))
  expect(effects.doubled).toEqual([])
}

describe('a failover by Sentinel', async () => {
  const sentinel: RedisSentinel = await startSentinel()
  afterAll(() => sentinel.stop())

  it('lets waiting and working sources go on, and with `replicas` loses nothing that was confirmed', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const backend = rig.backend(sentinel.options, { replicas: 1 })
    const [working, waiting] = [rig.queue(backend), rig.queue(backend)]
    const consumer = consuming(working)
    const waiter = consuming(waiting)
    await waiting.stats()
    const producers = ['a', 'b'].map((prefix) => producing(working, prefix))
    await until('it is at work', () => consumer.acked.size > 50)
    await sentinel.failover()
    // The new master has no replica yet, so it confirms nothing before the old master rejoins.
    await sentinel.rejoin()
    const before = consumer.acked.size
    await until('it is at work again', () => consumer.acked.size > before + 50)
    await Promise.all(producers.map((producer) => producer.end()))
    expect(await waiting.enqueue('late', { id: 'late' })).toEqual({ id: 'late', status: 'enqueued' })
    await until('the waiting consumer has acked it', () => waiter.acked.size === 1)
    const confirmed = producers.flatMap((producer) => producer.confirmed)
    // No confirmed change was lost, so no acked message has come back.
    await expectOnce(consumer, confirmed)
    await Promise.all([consumer.stop(), waiter.stop()])
    // One outage for the master, and perhaps one more until the new master has a replica.
    for (const { events } of [consumer, waiter]) {
      expect(connects(events).join(' ')).toMatch(/^reconnecting reconnected( reconnecting reconnected)?$/)
    }
    const { length } = confirmed
    if (consumer.effects.unknown.length === 0) await expectStats(working, { ackedTotal: length, ready: 0, claimed: 0 })
    await expectStats(working, { enqueuedTotal: length, dead: 0 })
  })

  it('may lose or repeat messages without `replicas`, but damages nothing, and everything goes on', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const queue = rig.queue(rig.backend(sentinel.options))
    const consumer = consuming(queue)
    const producer = producing(queue, 'c')
    await until('it is at work', () => consumer.acked.size > 50)
    await sentinel.failover()
    const before = consumer.acked.size
    await until('it is at work again', () => consumer.acked.size > before + 50)
    await producer.end()
    // If the failover has lost an ack, the message stays claimed until its lease ends.
    await expect.poll(() => queue.stats()).toMatchObject({ ready: 0, claimed: 0 })
    await consumer.stop()
    const stats = await queue.stats()
    expect([stats.ready, stats.claimed, conserved(stats)]).toEqual([0, 0, true])
    expect(connects(consumer.events)).toEqual(['reconnecting', 'reconnected'])
    await sentinel.rejoin()
  })

  it('from a frozen master moves all clients to the new one, also those with claims', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const queue = rig.queue(rig.backend(sentinel.options, { replicas: 1 }))
    const consumer = consuming(queue)
    const producer = producing(queue, 'f')
    await until('it is at work', () => consumer.acked.size > 30)
    const frozen = sentinel.master
    await sentinel.failover('freeze')
    frozen.thaw()
    // The old master accepts changes until a sentinel demotes it. No replica confirms them.
    await sentinel.rejoined()
    const before = consumer.acked.size
    await until('it is at work again', () => consumer.acked.size > before + 30)
    await producer.end()
    await expectOnce(consumer, producer.confirmed)
    await consumer.stop()
    const stats = await queue.stats()
    expect([stats.ready, conserved(stats)]).toEqual([0, true])
    expect(stats.claimed).toBeLessThanOrEqual(consumer.effects.unknown.length)
  })
})

it('behind Sentinel, a call whose master dies after its reply is confirmed by the next master', async ({
  onTestFinished,
}) => {
  const rig = new Rig(onTestFinished)
  const sentinel = await rig.use(startSentinel())
  const queue = rig.queue(rig.backend(sentinel.options))
  const next = sentinel.replica
  await queue.enqueue('before')
  const enqueued = queue.enqueue('a', { id: 'a' })
  // The request goes out. Its reply and the end of the connection arrive before the event loop polls.
  await new Promise((resolve) => process.nextTick(resolve))
  block(200)
  sentinel.master.killAndBlock()
  const failingOver = sentinel.failover()
  expect(await enqueued).toEqual({ id: 'a', status: 'enqueued' })
  expect(String(await next.command('INFO', 'replication'))).toContain('role:master')
  await failingOver
})

describe('a master with one replica and no Sentinel', async () => {
  const master = await startRedis({ args: ['--repl-diskless-sync-delay', '0', '--repl-ping-replica-period', '3600'] })
  const replica = await startRedis({ args: ['--replicaof', '127.0.0.1', String(master.port)] })
  afterAll(() => Promise.all([master.stop(), replica.stop()]))

  it('waits for `replicas` also in a call for which the server did not know the script', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const queue = rig.queue(rig.backend(master.url, { replicas: 1 }))
    await queue.enqueue('before')
    await master.command('SCRIPT', 'FLUSH')
    // The replica reports its offset once a second.
    await until('the replica reports that it is up to date', async () => {
      const info = String(await master.command('INFO', 'replication'))
      return info.includes(`offset=${/master_repl_offset:(\d+)/.exec(info)?.[1]},`)
    })
    replica.freeze()
    onTestFinished(() => replica.thaw())
    // WAIT must follow the EVAL that makes the change. An earlier WAIT does not cover it.
    const enqueued = queue.enqueue('after').then(() => 'confirmed')
    expect(await Promise.race([enqueued, pause(2_500).then(() => 'not confirmed')])).toBe('not confirmed')
    replica.thaw()
    expect(await enqueued).toBe('confirmed')
  })

  it('confirms a change when the replica has it, and stores it once', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const queue = rig.queue(rig.backend(master.url, { replicas: 1 }))
    await queue.stats()
    replica.freeze()
    onTestFinished(() => replica.thaw())
    const enqueued = queue.enqueue('a', { id: 'a' })
    expect(await Promise.race([enqueued, pause(2_500).then(() => 'not confirmed')])).toBe('not confirmed')
    // The client repeats the call on a new connection. There, WAIT alone has no change to wait for.
    await master.command('CLIENT', 'KILL', 'TYPE', 'normal')
    expect(await Promise.race([enqueued, pause(1_500).then(() => 'not confirmed')])).toBe('not confirmed')
    replica.thaw()
    expect(await enqueued).toEqual({ id: 'a', status: 'enqueued' })
    await expectStats(queue, { ready: 1, enqueuedTotal: 1 })
  })
})

describe('two sentinels, of which the first is silent', async () => {
  const sentinel = await startSentinel({ sentinels: 2 })
  afterAll(() => sentinel.stop())

  it('let the client ask the second one, and a close in the meantime leaves nothing open', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const before = process.getActiveResourcesInfo().length
    sentinel.sentinels[0]?.freeze()
    onTestFinished(() => sentinel.sentinels[0]?.thaw())
    const queue = rig.queue(rig.backend(sentinel.options))
    expect(await queue.enqueue('a', { id: 'a' }).catch(({ name }: Error) => name)).toMatchObject({ id: 'a' })
    expect((await queue.receive())?.id).toBe('a')
    await queue.close({ graceMs: 0 })
    const leaving = rig.queue(rig.backend(sentinel.options))
    const answer = leaving.enqueue('b').catch(({ name }: Error) => name)
    // The backend begins to connect in this tick.
    await tick()
    await leaving.close({ graceMs: 0 })
    expect(await answer).toBe('ClosedError')
    await until('nothing is open', () => process.getActiveResourcesInfo().length <= before)
  })
})

/** Puts a relay in front of each node of a cluster. */
async function relayed(cluster: RedisCluster) {
  const relays = await Promise.all(cluster.servers.map(({ port }) => startRelay(port)))
  const natMap = Object.fromEntries(
    cluster.servers.map(({ port }, index) => [
      `127.0.0.1:${port}`,
      { host: '127.0.0.1', port: (relays[index] as Relay).port },
    ]),
  )
  const nodes = relays.map(({ port }) => ({ host: '127.0.0.1', port }))
  const relayOf = async (key: string) => relays[cluster.servers.indexOf(await cluster.nodeOf(key))] as Relay
  return { nodes, natMap, relayOf, stop: () => Promise.all(relays.map((relay) => relay.stop())) }
}

describe('a cluster', async () => {
  const cluster = await startCluster({ appendOnly: true, fullCoverage: false })
  afterAll(() => cluster.stop())

  it('lists its queues although the scan takes longer than a connection may be silent', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const node = await cluster.nodeOf('{far}')
    const far = await rig.use(startTcpProxy(node.port))
    const natMap = { [`127.0.0.1:${node.port}`]: { host: '127.0.0.1', port: far.port } }
    const backend = rig.backend(new Cluster([...cluster.nodes], { natMap, lazyConnect: true }))
    await rig.queue(backend, {}, 'far').size()
    await node.command('EVAL', "for i = 1, 30000 do redis.call('SET', KEYS[1] .. i, '') end", 1, '{far}')
    far.delay(100)
    expect(await backend.queues()).toContain('far')
  })

  it('finds a half-open connection to one node, however busy the connections to the others are', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const network = await rig.use(relayed(cluster))
    const client = new Cluster(network.nodes, { natMap: network.natMap, lazyConnect: true })
    const [quiet, busy] = (await queuesOnAllNodes(cluster, rig, rig.backend(client))) as [Queue<string>, Queue<string>]
    const relay = await network.relayOf(`{${quiet.name}}`)
    const consumer = consuming(busy)
    const producer = producing(busy, 'busy')
    await quiet.enqueue('a', { id: 'a' })
    const delivery = await quiet.receive()
    await until('the other is at work', () => consumer.acked.size > 20)
    relay.deafen()
    expect(await delivery?.ack()).toBe('settled')
    await producer.end()
    await consumer.stop()
    expect(consumer.effects.doubled).toEqual([])
  })

  it('goes on after one node was killed and has come back, and the queues of the other nodes never stop', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const client = new Cluster([...cluster.nodes], { lazyConnect: true })
    const queues = await queuesOnAllNodes(cluster, rig, rig.backend(client))
    const consumers = queues.map(consuming)
    const producers = queues.map((queue, index) => producing(queue, `${index}-`))
    await until('all are at work', () => consumers.every(({ acked }) => acked.size > 20))
    const [victim] = cluster.servers
    await victim?.kill()
    const sizes = consumers.map(({ acked }) => acked.size)
    const goOn = () => consumers.slice(1).every(({ acked }, index) => acked.size > (sizes[index + 1] ?? 0) + 30)
    await until('the others go on meanwhile', goOn)
    await victim?.restart()
    await cluster.ready()
    const before = consumers[0]?.acked.size ?? 0
    await until('its queue goes on', () => (consumers[0]?.acked.size ?? 0) > before + 20)
    await Promise.all(producers.map((producer) => producer.end()))
    for (const [index, { confirmed }] of producers.entries()) {
      const [consumer, queue] = [consumers[index], queues[index]]
      await expectOnce(consumer, confirmed)
      // A message whose ack is unknown may still be claimed.
      await endLeases(cluster.servers[index], queue.name)
      await new Client(backendOn(client), queue.name).driver.sweep(100)
      await untilAcked(queue, confirmed.length)
      await consumer.stop()
      expect([index, consumer.effects.doubled]).toEqual([index, []])
      const { length } = confirmed
      await expectStats(queue, { ackedTotal: length, enqueuedTotal: length, claimed: 0 })
    }
  })
})
