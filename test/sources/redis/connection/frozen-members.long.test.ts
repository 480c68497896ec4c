/** One member is frozen, or the link is slow. The rest goes on. */
import { Cluster } from 'ioredis'
import { describe, it } from 'vitest'
import { startCluster } from '../../../support/servers/redis-cluster.ts'
import { beginFailover, holdBack, startSentinel } from '../../../support/servers/redis-sentinel.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'
import { startTcpProxy } from '../../../support/servers/tcp-proxy.ts'
import { Rig } from '../../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { underLoad } from './load.real-time.ts'

ignoreStalls()

describe.concurrent('a frozen member', () => {
  it('of a cluster stops neither the work on the others, nor a new connection', async ({ expect, onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const cluster = await rig.use(startCluster({ fullCoverage: false }))
    const frozen = await cluster.nodeOf('{a}')
    expect(await cluster.nodeOf('{b}')).not.toBe(frozen)
    const connect = () => rig.backend(new Cluster([...cluster.nodes], { lazyConnect: true }))
    const backend = connect()
    const warnings: string[] = []
    const load = underLoad(rig.queue(backend, { onWarning: ({ message }) => warnings.push(message) }, 'b'))
    await load.goesOn()
    frozen.freeze()

    const stuck = backend.open('a', { close: () => stuck.close() })
    onTestFinished(() => stuck.close())
    await expect(stuck.stats()).rejects.toThrow('no answer')
    await load.goesOn()
    expect(await rig.queue(connect(), {}, 'b').enqueue('new')).toMatchObject({ status: 'enqueued' })
    expect(await load.end()).toMatchObject({ lost: 0, twice: 0, errors: [] })
    expect(warnings).toEqual([])

    frozen.thaw()
    await expect.poll(() => stuck.stats()).toMatchObject({ ready: 0 })
  })

  it('of a cluster holds no call back when another member loses the script', async ({ expect, onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const cluster = await rig.use(startCluster({ fullCoverage: false }))
    const [frozen, healthy] = await Promise.all([cluster.nodeOf('{a}'), cluster.nodeOf('{b}')])
    const backend = rig.backend(new Cluster([...cluster.nodes], { lazyConnect: true }))
    const [stuck, moving] = ['a', 'b'].map((name) => backend.open(name, { close: async () => {} }))
    await Promise.all([stuck.stats(), moving.stats()])
    await healthy.command('SCRIPT', 'FLUSH')
    frozen.freeze()

    const givenUp = stuck.stats().catch(() => 'the frozen member')
    const answered = moving.stats().then(() => moving.stats().then(() => 'the healthy member'))
    expect(await Promise.race([givenUp, answered])).toBe('the healthy member')
    frozen.thaw()
    await givenUp
    await Promise.all([stuck.close(), moving.close()])
  })

  it('of three sentinels does not stop a failover from being followed', async ({ expect, onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const deployment = await rig.use(startSentinel({ sentinels: 3 }))
    const load = underLoad(rig.queue(rig.backend(deployment.options)))
    await load.goesOn()
    const [frozen, leader, third] = deployment.sentinels as [RedisServer, RedisServer, RedisServer]
    await holdBack([third])
    frozen.freeze()
    await beginFailover(leader)
    await expect.poll(() => deployment.master.command('INFO', 'replication')).toContain('role:slave')
    await load.goesOn()
    expect(await load.end()).toMatchObject({ lost: 0, twice: 0, errors: [] })
  })
})

it('a sentinel that needs more than a second to answer is reached', async ({ expect, onTestFinished }) => {
  const rig = new Rig(onTestFinished)
  const { options, sentinels } = await rig.use(startSentinel())
  const line = await rig.use(startTcpProxy(sentinels[0]?.port as number))
  line.delay(1_200)
  const queue = rig.queue(rig.backend({ ...options, sentinels: [{ host: '127.0.0.1', port: line.port }] }))
  expect(await queue.enqueue('a')).toMatchObject({ status: 'enqueued' })
})
