import { Cluster } from 'ioredis'
import { deadLetter, mergeMap, pipe, Queue, run } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { conserved } from '../../../src/testing/conserved.ts'
import { HANG_MS, pause } from '../../support/real-time.ts'
import { startCluster } from '../../support/servers/redis-cluster.ts'
import { callsIn, infoOf } from '../../support/servers/redis-info.ts'
import type { RedisServer } from '../../support/servers/redis-server.ts'
import { backendOn, Client, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { tick, until } from '../../support/wait.ts'
import { tour, VERBS } from './tour.ts'

ignoreStalls()

const cluster = await startCluster()
const client = new Cluster([...cluster.nodes])
afterAll(async () => {
  client.disconnect()
  await cluster.stop()
})

/** The slots of these queues are spread over all three nodes. */
const NAMES = ['q1', 'q2', 'q3', 'q4', 'q5', 'q6', 'q7', 'q8']

describe('a cluster', () => {
  it('takes every verb, with queues on all nodes at once', async () => {
    const backend = backendOn(client)
    const nodes = await Promise.all(NAMES.map((name) => cluster.nodeOf(`millrace:{${name}}:queue`)))
    expect(new Set(nodes).size).toBe(3)
    await Promise.all(
      NAMES.map(async (name) => {
        const queue = new Client(backend, name)
        for (const verb of Object.values(VERBS)) await verb(queue, queue.token())
        await queue.driver.resume()
        await queue.enqueue('a', 'b')
        expect(await queue.drain()).toEqual(['a', 'b'])
        expect(conserved(await queue.stats())).toBe(true)
      }),
    )
  })

  it('that has forgotten the script gets its text a few times, however many calls were on their way', async () => {
    const backend = backendOn(client)
    const queues = Array.from({ length: 300 }, (_, index) => new Client(backend, `forgotten-${index}`))
    const nodes = cluster.servers.map((server) => inspect(server))
    await Promise.all(nodes.flatMap((node) => [node.script('FLUSH'), node.config('RESETSTAT')]))
    expect(await Promise.all(queues.map((queue) => queue.enqueue('a')))).toEqual(queues.map(() => ['enqueued']))
    for (const node of nodes) expect(callsIn(infoOf(await node.info('commandstats')), 'eval')).toBeLessThan(10)
  })

  it('moves a message through all states if a hash tag keeps the queues in one slot', async () => {
    const backend = backendOn(client, { hashTag: 'tour' })
    await tour(new Client(backend, 'one'), new Client(backend, 'two'))
  })

  it('lists the queues of a node that has dropped its connection', async () => {
    const backend = backendOn(client)
    const queue = new Client(backend, 'listed')
    await queue.driver.configure({ maxDeliveries: 3 })
    await queue.enqueue('a')
    await (await cluster.nodeOf('{listed}')).command('CLIENT', 'KILL', 'TYPE', 'normal')
    await tick()
    expect(await backend.queues()).toContain('listed')
  })

  it('sends hints to the consumers of queues on all nodes', async () => {
    const [consumers, producers] = [backendOn(client), backendOn(client)]
    for (const name of NAMES.map((each) => `wake-${each}`))
      await new Client(consumers, name).expectHintAfter(() => queueOn(producers, {}, name).enqueue(name))
  })
})

describe('a message for a queue in another slot', () => {
  it('is stored there by a forward, and then acked', async () => {
    const backend = backendOn(client)
    const [from, to] = [queueOn(backend, {}, 'f1'), queueOn(backend, {}, 'f2')]
    await from.enqueue('a')
    const delivery = await from.receive()
    expect(await delivery?.forward(to, 'b')).toBe('settled')
    expect(await from.stats()).toMatchObject({ claimed: 0, ackedTotal: 1 })
    expect(await to.take()).toBe('b')
  })

  it('moves when a pipeline sends its dead letters there', async () => {
    const backend = backendOn(client)
    const [from, to] = [queueOn(backend, {}, 'd1'), queueOn(backend, {}, 'd2')]
    await from.enqueue('a', { id: 'a' })
    const fail = async () => {
      throw new Error('bad')
    }
    await run(pipe(from.source({ until: 'idle' }), deadLetter({ to, when: () => true }), mergeMap(fail, 1)))
    const stats = await from.stats()
    expect(conserved(stats)).toBe(true)
    expect(stats).toMatchObject({ ready: 0, claimed: 0, dead: 0, ackedTotal: 0, forwardedTotal: 1 })
    expect(await from.outcome('a')).toEqual({ state: 'dead', reason: 'Error: bad' })
    expect(await from.get('a')).toMatchObject({ state: 'dead', movedTo: 'd2' })
    expect(await to.take()).toBe('a')
  })

  it.each(['', 'tag'])('is forwarded in one step if both queues have the same slot: hash tag %j', async (hashTag) => {
    // Without a tag, only the queue itself has the same slot.
    const backend = backendOn(client, hashTag === '' ? {} : { hashTag })
    const from = queueOn(backend, {}, 'same')
    const to = hashTag === '' ? from : queueOn(backend, {}, 'other')
    await from.enqueue('a')
    const delivery = await from.receive()
    expect(await delivery?.forward(to, 'b')).toBe('settled')
    expect(await from.stats()).toMatchObject({ forwardedTotal: 1, claimed: 0 })
    expect((await to.receive())?.payload).toBe('b')
  })
})

describe('a slot that moves to another node', () => {
  it('loses and repeats no message while producers and consumers work', async () => {
    const key = 'millrace:{moving}:queue'
    const slot = Number(await cluster.servers[0]?.command('CLUSTER', 'KEYSLOT', key))
    const from = await cluster.nodeOf(key)
    const to = cluster.servers.find((server) => server !== from) as RedisServer
    const [fromId, toId] = await Promise.all([from, to].map((each) => each.command('CLUSTER', 'MYID')))
    const backend = redisBackend(client)
    onTestFinished(async () => backend.close())
    const queue = new Queue<string>('moving', { backend, leaseMs: 60_000 })
    const handled: string[] = []
    const errors: unknown[] = []
    const subscription = queue.source({ credit: 5 }).subscribe({
      next: (delivery) => {
        void delivery.ack().then((state) => {
          if (state === 'settled') handled.push(delivery.payload)
        })
      },
      error: (error) => void errors.push(error),
    })
    onTestFinished(() => subscription.unsubscribe())
    const producing = { on: true }
    let produced = 0
    const produce = async () => {
      while (producing.on) {
        await queue.enqueue(`m${produced}`, { id: `m${produced}` })
        produced += 1
      }
    }
    const work = produce()
    await until('work has begun', () => handled.length > 50)
    await to.command('CLUSTER', 'SETSLOT', slot, 'IMPORTING', String(fromId))
    await from.command('CLUSTER', 'SETSLOT', slot, 'MIGRATING', String(toId))
    const redis = inspect(from)
    // Moves one key at a time, so that calls find the keys of the queue on both nodes.
    for (;;) {
      const [one] = (await redis.cluster('GETKEYSINSLOT', slot, 1)) as string[]
      if (one === undefined) break
      await redis.migrate('127.0.0.1', to.port, one, 0, HANG_MS)
      await pause(15)
    }
    for (const each of [to, from, ...cluster.servers])
      await each.command('CLUSTER', 'SETSLOT', slot, 'NODE', String(toId))
    const atMove = handled.length
    await until('work goes on behind the move', () => handled.length > atMove + 100)
    producing.on = false
    await work
    await until('all is handled', () => handled.length >= produced)
    expect(handled.toSorted()).toEqual(Array.from({ length: produced }, (_, index) => `m${index}`).toSorted())
    expect(errors).toEqual([])
    expect(await queue.stats()).toMatchObject({ enqueuedTotal: produced, ackedTotal: produced, ready: 0, claimed: 0 })
    expect(Number(await to.command('EXISTS', key))).toBe(1)
  })
})
