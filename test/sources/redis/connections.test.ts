/** A backend closes each connection that it opens. */
import { Cluster, Redis } from 'ioredis'
import { run } from 'millrace'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { within } from '../../support/real-time.js'
import { startProxy } from '../../support/servers/proxy.js'
import { type RedisServer, startRedis } from '../../support/servers/redis-server.js'
import { startTcpProxy } from '../../support/servers/tcp-proxy.js'
import { turn, until, withoutTimers } from '../../support/wait.js'
import { Rig } from './rig.js'

let server: RedisServer

beforeAll(async () => {
  server = await startRedis()
})

afterAll(() => server.stop())

const freshRig = () => new Rig(onTestFinished)
const resources = () => process.getActiveResourcesInfo().length

describe('closing', () => {
  it.each([
    ['a URL', () => server.url],
    ['options', () => ({ host: '127.0.0.1', port: server.port })],
    ['a client', () => new Redis(server.url, { lazyConnect: true })],
    ['a cluster', () => new Cluster([{ host: '127.0.0.1', port: server.port }], { lazyConnect: true })],
  ] as const)('a backend made of %s leaves nothing open, at once or while it connects', async (_, target) => {
    const rig = freshRig()
    const before = resources()
    for (let round = 0; round < 24; round += 1) {
      const backend = rig.backend(target())
      const queue = rig.queue(backend)
      if (round % 2 === 1) queue.source().subscribe({ error: () => {} })
      if (round % 4 > 1) queue.enqueue('a').catch(() => {})
      for (let turns = 0; turns < round % 8; turns += 1) await turn()
      await queue.close({ graceMs: 0 })
      await backend.close()
    }
    await within(3_000, 'nothing is open', () => resources() <= before)
    // Only the client that sends the request is left.
    const clients = async () =>
      String(await server.command('CLIENT', 'LIST'))
        .trim()
        .split('\n').length
    await expect.poll(clients).toBe(1)
  })

  it('a queue does not wait for requests that have no connection yet', async () => {
    const rig = freshRig()
    const line = await rig.use(startTcpProxy(server.port))
    line.hold()
    const queue = rig.queue(rig.backend(`redis://127.0.0.1:${line.port}`))
    const enqueuing = queue.enqueue('a').catch(({ name }: Error) => name)
    await withoutTimers(() => queue.close())
    expect(await enqueuing).toBe('ClosedError')
  })

  it('a queue with an idle source waits for no timer, and leaves no connection', async () => {
    const rig = freshRig()
    const proxy = await rig.use(startProxy(server.port))
    const before = resources()
    const queue = rig.queue(rig.backend(proxy.url))
    const running = run(queue.source()).catch(({ name }: Error) => name)
    await queue.stats()
    await until('it waits on two connections', () => proxy.connections === 2)
    await withoutTimers(() => queue.close())
    expect(await running).toBe('ClosedError')
    await within(1_000, 'no connection stays', () => proxy.connections === 0)
    await within(1_000, 'nothing is open', () => resources() <= before)
  })

  it('lets the next queue connect again, and closes that connection too', async () => {
    const rig = freshRig()
    const proxy = await rig.use(startProxy(server.port))
    const backend = rig.backend(proxy.url)
    for (let round = 0; round < 3; round += 1) {
      const queue = rig.queue(backend, {}, 'again')
      expect(await queue.enqueue('a')).toMatchObject({ status: 'enqueued' })
      expect(await (await queue.receive())?.ack()).toBe('settled')
      await queue.close()
      await within(1_000, 'no connection stays', () => proxy.connections === 0)
    }
  })
})
