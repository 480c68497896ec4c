/** A server that dies, restarts, freezes, compacts its revisions or is full, while consumers wait and work. */
import { cp, rm } from 'node:fs/promises'
import { type Delivery, type Queue, run } from 'millrace'
import { describe, expect, it, onTestFinished } from 'vitest'
import { eventsOf } from '../../support/events.ts'
import { expectStats } from '../../support/queues.ts'
import { pause } from '../../support/real-time.ts'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { ETCD } from '../../support/sources/etcd/outage-store.ts'
import { isWrite, Rig } from '../../support/sources/etcd/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { connects, followed, idsOf, nameOf } from '../../support/traffic.ts'
import { until, withoutTimers } from '../../support/wait.ts'
import { describeServerOutages } from './server.real-time.ts'

ignoreStalls()

describeServerOutages(ETCD)

describe.concurrent('a server that was restored from a backup', () => {
  it('goes on from there: later messages are gone, and new ones are handled', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startEtcd())
    const [queue, producer] = [1, 2].map(() => rig.queue(rig.backend(server.url), {}, 'work')) as [
      Queue<string>,
      Queue<string>,
    ]
    const waiting = followed(queue)
    await producer.enqueue('before', { id: 'before' })
    await until('it has come', () => waiting.seen.length === 1)
    await waiting.confirmed()
    await server.kill()
    const copy = `${server.dir}-copy`
    onTestFinished(() => rm(copy, { recursive: true, force: true }))
    await cp(server.dir, copy, { recursive: true })
    await server.restart()
    for (const id of idsOf(20)) await producer.enqueue(id, { id })
    await until('all have come', () => waiting.seen.length === 21)
    await waiting.confirmed()

    await server.kill()
    await rm(server.dir, { recursive: true })
    await cp(copy, server.dir, { recursive: true })
    await server.restart()
    const again = ['x', 'y', 'z']
    for (const id of again) await producer.enqueue(id, { id })
    await until('these have too', () => waiting.seen.length === 24)
    expect(waiting.seen.slice(21)).toEqual(again.map((id) => `${id} 1`))
    await waiting.stop()
    await expectStats(producer, { ready: 0, claimed: 0 })
  })
})

describe.concurrent('a server that was down for longer than a lease', () => {
  it('gives each lease its whole term again: each claim is either still held, or reported as lost and handled elsewhere', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startEtcd())
    const queue = rig.queue(rig.backend(server.url), { leaseMs: 2_000 })
    const other = rig.queue(rig.backend(server.url), {}, queue.name)
    await queue.enqueue('a', { id: 'a' })
    const source = queue.source()
    const events = eventsOf(source)
    const deliveries: Delivery<string>[] = []
    // The server dies in the tick of the delivery, so the short lease need not last while the server runs.
    source.subscribe((delivery) => {
      deliveries.push(delivery)
      void server.kill()
    })
    // The lease ends by the consumer's own clock, without an answer from the server.
    await until('the delivery is aborted', () => deliveries[0]?.signal.aborted === true)
    expect(events.filter(({ type }) => type === 'lease-expired')).toHaveLength(1)
    await source.stop({ graceMs: 0 })
    await server.restart()
    const again = await other.receive()
    expect(again?.id).toBe('a')
    expect(await deliveries[0]?.ack()).toBe('stale')
    expect(await again?.ack()).toBe('settled')
    await expectStats(other, { ackedTotal: 1, ready: 0, claimed: 0 })
  })
})

describe.concurrent('a paused queue', () => {
  it('stays paused after a restart of the server, for present and new consumers', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startEtcd())
    const queue = rig.queue(rig.backend(server.url))
    const waiting = followed(queue)
    await queue.pause()
    await server.restart()
    const other = rig.queue(rig.backend(server.url), {}, queue.name)
    await other.enqueue('a', { id: 'a' })
    expect(await other.tryReceive()).toBe(undefined)
    expect(await other.stats()).toMatchObject({ paused: true, ready: 1 })
    await pause(1_500)
    expect(waiting.seen).toEqual([])
    await other.resume()
    await until('it has come', () => waiting.seen.length === 1)
    await waiting.stop()
  })
})

// Filling the servers keeps the event loop busy, so these begin when the tests above have ended.
describe('a server without free space', () => {
  it.concurrent('makes an enqueue reject with a typed error, lets consumers wait, and loses nothing', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startEtcd({ quotaBytes: 2 * 1024 * 1024 }))
    const { gateway } = server
    const queue = rig.queue(rig.backend(server.url))
    const other = rig.queue(rig.backend(server.url), {}, queue.name)
    const waiting = followed(rig.queue(rig.backend(server.url)))
    await queue.enqueueAll(['a', 'b'].map((id) => ({ payload: id, id })))
    const a = await queue.receive()
    // To claim from it, a process needs a new lease. To count it, a process needs a read for each priority.
    const unread = rig.queue(rig.backend(server.url))
    await unread.enqueueAll(idsOf(40).map((id, index) => ({ payload: id, priority: index % 8 })))
    const filling = async () => {
      for (let index = 0; ; index += 1) await gateway.put(`fill/${index}`, Buffer.alloc(200_000))
    }
    await filling().catch(() => {})
    expect((await gateway.call('maintenance/alarm', { action: 'GET' })).alarms).toMatchObject([{ alarm: 'NOSPACE' }])

    const error = await queue.enqueue('c').catch((reason: Error) => reason)
    // A call that is repeated until its time is up rejects with a `BackendUnavailableError`.
    expect(error).toMatchObject({ name: 'BackendError', code: 'ERR_MILLRACE_BACKEND' })
    expect(String(error)).toContain('space')
    // A batch of this length needs nested transactions, whose puts etcd does not count.
    await expect(queue.enqueueAll(new Array(100).fill({ payload: 'x' }))).rejects.toThrow('space exceeded')
    // Reads still work.
    expect(await other.stats()).toMatchObject({ ready: 1, claimed: 1 })
    const late = followed(unread)
    await until('the late consumer waits', () => connects(late.events).includes('reconnecting'))
    expect(await unread.stats()).toMatchObject({ ready: 40 })
    await pause(1_000)
    const settling = a?.ack().catch((error: Error) => error.name)
    expect(await Promise.race([waiting.ended, late.ended, pause(100).then(() => 'waits')])).toBe('waits')

    await gateway.deletePrefix('fill/')
    await gateway.compact()
    await gateway.call('maintenance/defragment')
    for (const { memberID } of (await gateway.call('maintenance/alarm', { action: 'GET' })).alarms) {
      await gateway.call('maintenance/alarm', { action: 'DEACTIVATE', memberID, alarm: 'NOSPACE' })
    }
    expect(await queue.enqueue('c', { id: 'c' })).toEqual({ id: 'c', status: 'enqueued' })
    expect(['settled', 'BackendError']).toContain(await settling)
    const left: (string | undefined)[] = []
    for (let count = 0; count < 2; count += 1) {
      const delivery = await other.receive()
      left.push(delivery?.id)
      await delivery?.ack()
    }
    expect(left).toEqual(['b', 'c'])
    await until('the late consumer has all messages', () => late.seen.length === 40)
    await waiting.stop()
    expect(waiting.events.filter(({ type }) => type === 'reconnecting').length).toBeLessThan(3)
    await queue.close({ graceMs: 0 })
    const stats = await other.stats()
    expect(stats.ackedTotal + stats.ready + stats.claimed).toBe(3)
  })

  it.concurrent('raises its alarm although all enqueues are long batches, and keeps exactly those that it has confirmed', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startEtcd({ quotaBytes: 1024 * 1024, args: ['--backend-batch-interval', '1ms'] }))
    const queues = [1, 2, 3].map(() => rig.queue(rig.backend(server.url)))
    const batch = new Array(100).fill({ payload: 'x'.repeat(500) })
    const fill = async (queue: Queue<string>) => {
      for (let confirmed = 0; confirmed < 3_000; confirmed += batch.length) {
        const error = await queue.enqueueAll(batch).then(() => undefined, String)
        if (error) return expect([error, await queue.size()]).toEqual([expect.stringContaining('space'), confirmed])
      }
      expect.unreachable('the server has grown past its quota')
    }
    await Promise.all(queues.map((queue) => queue.size()))
    await Promise.all(queues.map(fill))
  })

  it.concurrent('confirms the enqueue that it has stored while it reported the lack of space', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const proxy = await rig.use(startEtcdProxy((await rig.use(startEtcd())).port))
    const queue = rig.queue(rig.backend(proxy.url))
    await queue.enqueue('a')
    proxy.lie({ code: 8, message: 'etcdserver: mvcc: database space exceeded', ran: true, match: isWrite })
    expect(await queue.enqueue('b', { id: 'b' })).toEqual({ id: 'b', status: 'enqueued' })
    expect(await queue.size()).toBe(2)
  })
})

describe('closing a queue with an idle source', () => {
  it('waits for no timer, and leaves no connection', async () => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startEtcd())
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = rig.queue(rig.backend(proxy.url))
    const running = run(queue.source()).catch(nameOf)
    await queue.stats()
    await until('it watches', () => proxy.messagesIn('Watch/Watch') > 0)
    await withoutTimers(() => queue.close())
    expect(await running).toBe('ClosedError')
    await until('no connection stays', () => proxy.connections === 0)
  })
})

describe('closing', () => {
  it('leaves nothing open, at once or while the backend connects', async () => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startEtcd())
    const resources = () => process.getActiveResourcesInfo().length
    await server.gateway.leases()
    const before = resources()
    for (let round = 0; round < 16; round += 1) {
      const backend = rig.backend(server.url)
      const queue = rig.queue(backend)
      if (round % 2 === 1) queue.source().subscribe({ error: () => {} })
      if (round % 4 > 1) queue.enqueue('a').catch(() => {})
      await pause(round % 8)
      await queue.close({ graceMs: 0 })
      await backend.close()
    }
    await until('nothing is open', () => resources() <= before)
    expect(await server.gateway.leases()).toEqual([])
    await until('nobody watches', async () => (await server.gateway.watchers()) === 0)
  })
})
