/** Leases of etcd: when they are granted, what happens to claims when they end, and that none stays. */
import { type Delivery, mergeMap, pipe, type Queue, run, type SourceEvent } from 'millrace'
import { beforeEach, describe, expect, it } from 'vitest'
import { eventsOf } from '../../support/events.ts'
import { expectStats } from '../../support/queues.ts'
import { type EtcdProxy, ofMethod, startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { leaseStates, revokeLeases, unpolled } from '../../support/sources/etcd/rig.ts'
import { gate } from '../../support/wait.ts'
import { LEASE_MS, startHandRig } from './hand-rig.ts'

const { server, rig } = await startHandRig()
let proxy: EtcdProxy
/** Connects through the proxy. */
let queue: Queue<string>
/** Another object of the same queue. It connects directly to the server. */
let other: Queue<string>

const another = () => rig.queue(unpolled(rig.backend(server.url)), {}, queue.name)

beforeEach(async () => {
  await revokeLeases(server)
  proxy = await rig.use(startEtcdProxy(server.port))
  queue = rig.queue(rig.backend(proxy.url))
  other = another()
})

const isGrant = ofMethod('Lease/LeaseGrant')
const entries = (...ids: readonly string[]) => ids.map((id) => ({ payload: id, id }))
const of = (events: readonly SourceEvent[], ...types: readonly SourceEvent['type'][]) =>
  events.filter(({ type }) => types.includes(type)).map(({ type }) => type)

const held = (queue: Queue<string>) => rig.finish(queue.receive()) as Promise<Delivery<string>>

describe('a lease', () => {
  it('is granted with the first claim, shared by all claims of a consumer, and revoked when the queue closes', async () => {
    await queue.enqueueAll(entries('a', 'b', 'c', 'd'))
    expect(await queue.tryReceive()).toMatchObject({ id: 'a' })
    await queue.stats()
    for (const id of ['b', 'c']) expect(await queue.receive()).toMatchObject({ id })
    expect(proxy.count(isGrant)).toBe(1)
    const leases = await server.gateway.leases()
    expect(leases).toHaveLength(1)
    expect((await server.gateway.lease(leases[0] as string)).grantedS).toBe(LEASE_MS / 1_000)
    expect((await server.gateway.lease(leases[0] as string)).keys.length).toBeGreaterThan(0)
    const waiting = [1, 2, 3, 4].map(() => other.receive())
    expect(await queue.close({ graceMs: 0 })).toMatchObject({ released: 3, abandoned: 0 })
    // A first attempt shows that the message was released, and has not waited for the end of the lease.
    const back = await rig.finish(Promise.all(waiting))
    expect(back.map((delivery) => `${delivery?.id} ${delivery?.attempt}`).sort()).toEqual(['a 1', 'b 1', 'c 1', 'd 1'])
    expect(await server.gateway.leases()).toHaveLength(1)
    await other.close({ graceMs: 0 })
    expect(await server.gateway.leases()).toEqual([])
  })

  it('is not granted to a client that only enqueues, reads and pauses', async () => {
    await queue.enqueue('a', { delayMs: 60_000 })
    await queue.stats()
    for await (const _ of queue.peek({ state: 'delayed' }));
    await queue.pause()
    await queue.resume()
    expect(proxy.count(isGrant)).toBe(0)
    expect(await server.gateway.leases()).toEqual([])
  })

  it('is a second one for a source that requests another length', async () => {
    await queue.enqueueAll(entries('a', 'b'))
    const long = queue.source({ leaseMs: 2 * LEASE_MS })
    const gotten = gate<Delivery<string>>()
    long.subscribe({ next: (delivery) => gotten.open(delivery), error: () => {} })
    const a = await gotten.promise
    const b = await held(queue)
    const granted = await Promise.all(
      (await server.gateway.leases()).map(async (id) => (await server.gateway.lease(id)).grantedS),
    )
    expect(granted.sort()).toEqual([300, 600])
    expect(a.leaseExpiresAt - b.leaseExpiresAt).toBe(LEASE_MS)
    await other.size()
    await queue.close({ graceMs: 0 })
    expect(await server.gateway.leases()).toEqual([])
  })
})

describe('a lease that another client revokes', () => {
  it('frees its claims for others and aborts the handlers, and the next claims get a new lease', async () => {
    await queue.enqueueAll(entries('a', 'b'))
    const source = queue.source({ credit: 5 })
    const events = eventsOf(source)
    const deliveries: Delivery<string>[] = []
    source.subscribe({ next: (delivery) => void deliveries.push(delivery), error: () => {} })
    await rig.until('both are held', () => deliveries.length === 2)
    const [first] = await server.gateway.leases()
    await other.pause()
    await revokeLeases(server)
    await rig.until('both deliveries are aborted', () => deliveries.every(({ signal }) => signal.aborted))
    expect(deliveries.map(({ signal }) => signal.reason.code)).toEqual([
      'ERR_MILLRACE_LEASE_LOST',
      'ERR_MILLRACE_LEASE_LOST',
    ])
    expect(await Promise.all(deliveries.map((delivery) => delivery.ack()))).toEqual(['stale', 'stale'])
    await rig.until('they are back', async () => (await other.stats()).ready === 2)
    await other.resume()
    await rig.until('they came again', () => deliveries.length === 4)
    expect(
      deliveries
        .slice(2)
        .map(({ id, attempt }) => [id, attempt])
        .sort(),
    ).toEqual([
      ['a', 2],
      ['b', 2],
    ])
    const [second] = await server.gateway.leases()
    expect(second).not.toBe(first)
    expect(await Promise.all(deliveries.slice(2).map((delivery) => delivery.ack()))).toEqual(['settled', 'settled'])
    expect(of(events, 'lease-expired', 'lease-lost')).toHaveLength(2)
    expect(leaseStates(events)).toEqual(['expired', 'restored'])
    expect(of(events, 'error')).toEqual([])
    await source.stop()
    await expectStats(other, { ackedTotal: 2, ready: 0, claimed: 0 })
  })

  it('costs neither an attempt nor a call if it happens between two claims', async () => {
    for (let round = 0; round < 5; round += 1) {
      await queue.enqueue('a', { id: `a${round}` })
      await revokeLeases(server)
      const delivery = await held(queue)
      expect([delivery.id, delivery.attempt, await delivery.ack()]).toEqual([`a${round}`, 1, 'settled'])
    }
  })

  it('loses no message if all leases of the server are revoked: handlers abort, and everything is claimed again', async () => {
    const queues = [queue, other, another()]
    await queue.enqueueAll(Array.from({ length: 30 }, (_, index) => ({ payload: 'x', id: `m${index}` })))
    const handled = new Map<string, number>()
    let aborted = 0
    let held = 0
    const runs = queues.map((each) =>
      run(
        pipe(
          each.source(),
          mergeMap(async ({ id, attempt, signal }) => {
            if (attempt === 1) {
              held += 1
              await new Promise((resolve) => signal.addEventListener('abort', resolve))
              aborted += 1
              throw signal.reason
            }
            handled.set(id, (handled.get(id) ?? 0) + 1)
          }, 10),
        ),
      ),
    )
    for (const each of runs) each.catch(() => {})
    await rig.until('all are held', () => held === 30)
    await revokeLeases(server)
    await rig.until('all deliveries are aborted', () => aborted === 30)
    await rig.until('all are handled', () => handled.size === 30)
    await rig.finish(Promise.all(queues.map((each) => each.close())))
    expect([...handled.values()].every((times) => times === 1)).toBe(true)
    await expectStats(another(), { ackedTotal: 30, ready: 0, claimed: 0 })
  })
})

describe('a lease that etcd does not grant', () => {
  it('is granted at the third try after two failures', async () => {
    await queue.enqueueAll(entries('a', 'b'))
    expect(await (await held(queue)).ack()).toBe('settled')
    const lie = proxy.lie({ code: 14, message: 'etcdserver: no leader', times: 2, match: isGrant })
    await revokeLeases(server)
    const delivery = await held(queue)
    expect([delivery.id, delivery.attempt, lie.left]).toEqual(['b', 1, 0])
    expect(await delivery.ack()).toBe('settled')
  })

  it('is not requested again if the queue closes in the meantime, and none stays', async () => {
    await queue.enqueueAll(entries('a', 'b'))
    const lie = proxy.lie({ code: 14, message: 'etcdserver: no leader', times: 1_000, match: isGrant })
    const receiving = queue.receive().catch(({ name }: Error) => name)
    await rig.until('it tries', () => proxy.count(isGrant) > 1)
    const closing = queue.close({ graceMs: 0 })
    await rig.pass(5_000)
    await closing
    expect(await receiving).toBe('ClosedError')
    lie.end()
    const tried = proxy.count(isGrant)
    await rig.pass(60_000)
    expect(proxy.count(isGrant)).toBe(tried)
    expect(await server.gateway.leases()).toEqual([])
  })
})

describe('a change of the stored records by hand', () => {
  it('frees a claim whose marker was deleted', async () => {
    await queue.enqueueAll(entries('a', 'b'))
    const [a, b] = [await held(queue), await held(queue)]
    const waiting = [other.receive(), other.receive()]
    await other.size()
    const marked = (await server.gateway.list(`millrace/${queue.name}/`)).filter(({ lease }) => lease !== '0')
    expect(marked.length).toBeGreaterThan(0)
    for (const { key } of marked) await server.gateway.delete(key)
    const again = await rig.finish(Promise.all(waiting))
    expect(again.map((delivery) => [delivery?.id, delivery?.attempt]).sort()).toEqual([
      ['a', 2],
      ['b', 2],
    ])
    expect([await a.ack(), await b.ack()]).toEqual(['stale', 'stale'])
    expect(await Promise.all(again.map((delivery) => delivery?.ack()))).toEqual(['settled', 'settled'])
    await expectStats(other, { ackedTotal: 2, claimed: 0, ready: 0 })
  })

  it('stops the renewal of a claim whose message was purged, and throws nothing', async () => {
    await queue.enqueueAll(entries('gone', 'stays'))
    const [gone, stays] = [await held(queue), await held(queue)]
    expect(await other.cancel('gone')).toBe('cancelling')
    expect(await other.purge({ state: 'claimed' })).toBe(2)
    expect(await gone.extend(2 * LEASE_MS)).toBe('stale')
    // The next renewal finds the other claim gone.
    await rig.pass(LEASE_MS / 2)
    expect([gone.signal.aborted, stays.signal.aborted]).toEqual([true, true])
    expect(stays.signal.reason).toMatchObject({ why: 'taken' })
    expect([await gone.ack(), await stays.requeue()]).toEqual(['stale', 'stale'])
    await expectStats(other, { claimed: 0, ready: 0, enqueuedTotal: 2 })
  })

  it('wakes a waiting consumer when a marker is deleted, without a poll', async () => {
    await queue.enqueueAll(entries('a'))
    // A bare driver has no watch. A holder with one would return the message itself.
    await rig.client(server.url, queue.name).one({ leaseMs: LEASE_MS })
    const waiting = other.receive()
    await rig.pass(0)
    const revokedAt = rig.clock.now()
    await revokeLeases(server)
    expect(await rig.finish(waiting)).toMatchObject({ id: 'a', attempt: 2 })
    expect(rig.clock.now() - revokedAt).toBeLessThanOrEqual(60)
  })
})
