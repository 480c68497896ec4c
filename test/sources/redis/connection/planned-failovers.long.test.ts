/** An operator replaces a healthy master while queues are at work. */
import { Cluster } from 'ioredis'
import { Redis as Redis5 } from 'ioredis5'
import { describe, it } from 'vitest'
import { block } from '../../../support/real-time.ts'
import { scaled } from '../../../support/scale.ts'
import { startCluster, swapRoles } from '../../../support/servers/redis-cluster.ts'
import { isReplica } from '../../../support/servers/redis-replica.ts'
import { beginFailover, startSentinel } from '../../../support/servers/redis-sentinel.ts'
import { type RedisServer, startRedis } from '../../../support/servers/redis-server.ts'
import { Rig } from '../../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { underLoad } from './load.real-time.ts'

ignoreStalls()

const FAILOVERS = scaled(2)
const NOTHING_WRONG = { lost: 0, twice: 0, errors: [] }
const SYNC_AT_ONCE = ['--repl-diskless-sync-delay', '0']

const clientsOf = async (server: RedisServer) => String(await server.command('CLIENT', 'LIST')).split('\n')

describe.concurrent('SENTINEL FAILOVER', () => {
  it(`loses no confirmed message in ${FAILOVERS} of them`, { timeout: 600_000 }, async ({ expect, onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const deployment = await rig.use(startSentinel({ sentinels: 3 }))
    const { options, sentinels } = deployment
    const targets = {
      options: { ...options, connectionName: 'ours' },
      'a URL': `redis+sentinel://${sentinels.map(({ port }) => `127.0.0.1:${port}`).join()}/${options.name}`,
      // It must find the leader by itself.
      'a client that knows one sentinel': new Redis5({
        ...options,
        sentinels: options.sentinels?.slice(-1),
        connectionName: 'ours',
        lazyConnect: true,
      } as never),
    }
    const queues = Object.values(targets).map((target) => rig.queue(rig.backend(target)))
    const loads = queues.map(underLoad)
    const goOn = () => Promise.all(loads.map((load) => load.goesOn()))
    await goOn()
    for (let round = 0; round < FAILOVERS; round += 1) {
      await deployment.switchOver(sentinels[round % sentinels.length] as RedisServer)
      await goOn()
    }
    const counts = await Promise.all(loads.map((load) => load.end()))
    expect(counts).toMatchObject(queues.map(() => NOTHING_WRONG))

    await Promise.all(queues.map((queue) => queue.close()))
    for (const server of [...sentinels, deployment.master, deployment.replica])
      await expect.poll(async () => (await clientsOf(server)).filter((line) => line.includes('name=ours'))).toEqual([])
  })

  it('is followed by a client whose sentinel was out of reach meanwhile', async ({ expect, onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const deployment = await rig.use(startSentinel())
    const [sentinel] = deployment.sentinels as [RedisServer]
    const queue = rig.queue(rig.backend(deployment.options))
    await queue.enqueue('before')
    // The old master stays one, and the idle client has lost its subscription.
    await sentinel.command('SENTINEL', 'DEBUG', 'publish-period', 60_000)
    await sentinel.command('CLIENT', 'KILL', 'TYPE', 'pubsub')
    await beginFailover(sentinel)
    await deployment.promoted()
    await queue.enqueue('after')
    const onNewMaster = rig.queue(rig.backend(deployment.master.url), {}, queue.name)
    expect(await onNewMaster.size()).toBe(2)
  })

  it('is heard from a sentinel that was restarting when the client began', async ({ expect, onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const { options, sentinels } = await rig.use(startSentinel({ sentinels: 2 }))
    const [known, other] = sentinels as [RedisServer, RedisServer]
    const peers = async () => String(await known.command('SENTINEL', 'SENTINELS', options.name as string))
    await other.kill()
    await expect.poll(peers).toContain('disconnected')
    const queue = rig.queue(rig.backend({ ...options, sentinels: options.sentinels?.slice(0, 1) }))
    await queue.size()
    await other.restart()
    const clients = () => queue.size().then(() => other.command('CLIENT', 'LIST'))
    await expect.poll(clients).toContain('cmd=subscribe')
  })

  it('that fails lets the work go on at the old master', async ({ expect, onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const { options, sentinels, replica, refusePromotion } = await rig.use(startSentinel())
    const [sentinel] = sentinels as [RedisServer]
    const load = underLoad(rig.queue(rig.backend(options)))
    await load.goesOn()
    // A sentinel begins no failover to a replica that has been silent for a while.
    await refusePromotion()
    await beginFailover(sentinel)
    replica.freeze()
    const state = async () => String(await sentinel.command('SENTINEL', 'MASTER', options.name as string))
    await until('the sentinel has given up', async () => !(await state()).includes('failover_in_progress'))
    await load.goesOn()
    expect(await load.end()).toMatchObject(NOTHING_WRONG)
  })

  it('cannot be heard without channels, and a warning says so', async ({ expect, onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const { options, sentinels } = await rig.use(startSentinel())
    await sentinels[0]?.command('ACL', 'SETUSER', 'u', 'on', '>p', 'resetchannels', '+@all')
    const codes: string[] = []
    const backend = rig.backend({ ...options, sentinelUsername: 'u', sentinelPassword: 'p' })
    await rig.queue(backend, { onWarning: ({ code }) => codes.push(code) }).enqueue('a')
    expect(codes).toEqual(['MILLRACE_REDIS_NO_FAILOVER_EVENTS'])
    const stranger = rig.queue(rig.backend({ ...options, sentinelUsername: 'u', sentinelPassword: 'wrong' }))
    await expect(stranger.size()).rejects.toMatchObject({
      name: 'BackendError',
      message: expect.stringContaining('WRONGPASS'),
    })
  })
})

it('a process that was blocked during SENTINEL FAILOVER takes no reply of the old master', async ({
  expect,
  onTestFinished,
}) => {
  const rig = new Rig(onTestFinished)
  const deployment = await rig.use(startSentinel())
  const queue = rig.queue(rig.backend(deployment.options))
  await queue.enqueue('before')
  await beginFailover(deployment.sentinels[0] as RedisServer)
  // Linux reports a socket that was just read before others. So the next reply comes before the sentinel's event.
  await queue.size()
  block(600)
  const enqueued = queue.enqueue('after')
  // The request goes out, and its reply arrives, before the event loop polls.
  await new Promise((resolve) => process.nextTick(resolve))
  block(100)
  await Promise.all([enqueued, deployment.promoted()])
  expect(await rig.queue(rig.backend(deployment.master.url), {}, queue.name).size()).toBe(2)
})

describe.concurrent('no confirmed message is lost', () => {
  it('by FAILOVER, there and back', async ({ expect, onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const first = await rig.use(startRedis({ args: SYNC_AT_ONCE }))
    const second = await rig.use(startRedis({ args: [...SYNC_AT_ONCE, '--replicaof', '127.0.0.1', `${first.port}`] }))
    await until('the replica is in touch', () => isReplica(second))
    // As a name in the DNS does, the address changes while the connection to the old master is open.
    const address = { host: '127.0.0.1', port: first.port }
    const load = underLoad(rig.queue(rig.backend(address)))
    for (const [from, to] of [
      [first, second],
      [second, first],
    ] as const) {
      await load.goesOn()
      await from.command('FAILOVER')
      await until('the old master is a replica', () => isReplica(from))
      address.port = to.port
    }
    await load.goesOn()
    expect(await load.end()).toMatchObject(NOTHING_WRONG)
  })

  it('by CLUSTER FAILOVER, there and back', async ({ expect, onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const cluster = await rig.use(startCluster())
    const master = await cluster.nodeOf('{moving}')
    const replica = await rig.use(startRedis({ cluster: true, args: SYNC_AT_ONCE }))
    await master.command('CONFIG', 'SET', 'repl-diskless-sync-delay', 0)
    for (const { port } of cluster.servers) await replica.command('CLUSTER', 'MEET', '127.0.0.1', port)
    const id = String(await master.command('CLUSTER', 'MYID'))
    await expect.poll(() => replica.command('CLUSTER', 'REPLICATE', id)).toBe('OK')
    await until('the replica is in touch', () => isReplica(replica))
    const load = underLoad(rig.queue(rig.backend(new Cluster([...cluster.nodes], { lazyConnect: true })), {}, 'moving'))
    for (const [from, to] of [
      [master, replica],
      [replica, master],
    ] as const) {
      await load.goesOn()
      await swapRoles(from, to, [...cluster.servers, replica])
    }
    await load.goesOn()
    expect(await load.end()).toMatchObject(NOTHING_WRONG)
  })
})
