/** Leases that last through long work, and races with their grant. `leases.gate.test.ts` has the quick cases. */
import { type Delivery, mergeMap, pipe, type Queue, run, type SourceEvent } from 'millrace'
import { beforeEach, describe, expect, it } from 'vitest'
import { eventsOf } from '../../support/events.ts'
import { expectStats } from '../../support/queues.ts'
import { pause } from '../../support/real-time.ts'
import { type EtcdProxy, ofMethod, startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { revokeLeases } from '../../support/sources/etcd/rig.ts'
import { tick, until } from '../../support/wait.ts'
import { LEASE_MS, startHandRig } from './hand-rig.ts'

const { server, rig } = await startHandRig()
let proxy: EtcdProxy
/** Connects through the proxy. */
let queue: Queue<string>

const another = () => rig.queue(rig.backend(server.url), {}, queue.name)

beforeEach(async () => {
  await revokeLeases(server)
  proxy = await rig.use(startEtcdProxy(server.port))
  queue = rig.queue(rig.backend(proxy.url))
})

const isGrant = ofMethod('Lease/LeaseGrant')
const entries = (...ids: readonly string[]) => ids.map((id) => ({ payload: id, id }))
const of = (events: readonly SourceEvent[], ...types: readonly SourceEvent['type'][]) =>
  events.filter(({ type }) => types.includes(type)).map(({ type }) => type)

const held = (queue: Queue<string>) => rig.finish(queue.receive()) as Promise<Delivery<string>>

describe('a lease', () => {
  it('is renewed while a handler runs, also while the queue is closing', async () => {
    const other = another()
    async function expectHeldForTerm(): Promise<void> {
      proxy.forget()
      await rig.pass(LEASE_MS + 1_000)
      expect(proxy.messagesIn('Lease/LeaseKeepAlive')).toBeGreaterThanOrEqual(3)
      expect(await other.tryReceive()).toBe(undefined)
    }
    await queue.enqueueAll(entries('a', 'b'))
    const [a, b] = [await held(queue), await held(queue)]
    await expectHeldForTerm()
    const closing = queue.close({ graceMs: 2 * LEASE_MS })
    await expectHeldForTerm()
    expect([a.signal.reason?.name, await a.ack()]).toEqual(['AbortError', 'settled'])
    expect(await b.ack()).toBe('settled')
    expect(await rig.finish(closing)).toEqual({ released: 0, settledDuringGrace: 2, abandoned: 0 })
    await expectStats(other, { ackedTotal: 2, ready: 0, claimed: 0 })
  })

  it('is renewed for one handler up to its limit, and for the others beyond that', async () => {
    const other = another()
    await queue.enqueueAll(entries('stuck', 'fine'))
    const source = queue.source({ maxLeaseMs: LEASE_MS, graceMs: 10 * LEASE_MS })
    const events = eventsOf(source)
    const whys: unknown[] = []
    const begun = new Map<string, Delivery<string>>()
    // Neither handler ends by itself, so the source keeps both claims and makes no others.
    const work = (delivery: Delivery<string>) => {
      begun.set(delivery.id, delivery)
      delivery.signal.addEventListener('abort', () => whys.push([delivery.id, delivery.signal.reason.why]))
      return new Promise(() => {})
    }
    const running = run(pipe(source, mergeMap(work, 2)))
    running.catch(() => {})
    await rig.until('both are held', () => begun.size === 2)
    // The last renewal before the limit adds at most one term.
    for (let halves = 0; halves < 4; halves += 1) {
      await rig.pass(LEASE_MS / 2)
      begun.get('fine')?.progress()
    }
    const moved = await held(other)
    expect(moved).toMatchObject({ id: 'stuck', attempt: 2 })
    expect(await moved.ack()).toBe('settled')
    expect(of(events, 'stuck')).toEqual(['stuck'])
    expect(whys).toEqual([['stuck', 'capped']])
    await rig.finish(source.stop({ graceMs: 0 }))
    await expectStats(other, { ready: 1, claimed: 0, ackedTotal: 1 })
  })
})

describe('a lease that another client revokes', () => {
  it('is replaced if it happens while a claim is on its way, and the message is claimed once', async () => {
    // Each revoked lease may cost the same message an attempt.
    await queue.configure({ maxDeliveries: 1_000 })
    await queue.enqueueAll(entries('first', 'a'))
    expect(await (await held(queue)).ack()).toBe('settled')
    const seen: string[] = []
    await queue.enqueueAll(Array.from({ length: 20 }, (_, index) => ({ payload: 'x', id: `m${index}` })))
    const revoking = (async () => {
      for (let left = 100; left > 0 && seen.length <= 5; left -= 1) await revokeLeases(server).then(() => pause(5))
    })()
    const receiving = (async () => {
      while (seen.length < 21) {
        if (seen.length > 5) await revoking
        const delivery = await held(queue)
        if ((await delivery.ack()) === 'settled') seen.push(delivery.id)
      }
    })()
    await Promise.all([revoking, receiving])
    expect(new Set(seen).size).toBe(21)
    expect(proxy.count(isGrant)).toBeGreaterThan(1)
    await expectStats(queue, { ackedTotal: 22, ready: 0, claimed: 0, dead: 0 })
  })
})

describe('a lease that etcd does not grant', () => {
  it('does not stay if its consumer stops while it claims', async () => {
    await queue.enqueueAll(entries('a', 'b', 'c'))
    for (let round = 0; round < 12; round += 1) {
      const each = another()
      const cancel = new AbortController()
      const receiving = each.receive({ signal: cancel.signal }).catch(() => undefined)
      for (let ticks = 0; ticks < round * 4; ticks += 1) await tick()
      cancel.abort()
      await rig.finish(receiving)
      await rig.finish(each.close({ graceMs: 0 }))
    }
    await until('no lease is left', async () => (await server.gateway.leases()).length === 0)
    await expectStats(queue, { ready: 3, claimed: 0 })
    expect(await held(queue)).toMatchObject({ attempt: 1 })
  })
})

describe('closing', () => {
  it('releases everything at once at any step of a claim, and leaves no lease', async () => {
    await queue.enqueueAll(entries('a', 'b', 'c', 'd', 'e'))
    for (let round = 0; round < 12; round += 1) {
      const each = another()
      const deliveries: Delivery<string>[] = []
      each.source({ credit: 3 }).subscribe({ next: (delivery) => void deliveries.push(delivery), error: () => {} })
      await pause(2 * round)
      expect(await rig.finish(each.close({ graceMs: 0 }))).toMatchObject({ abandoned: 0 })
      await expectStats(queue, { ready: 5, claimed: 0 })
    }
    await until('no lease is left', async () => (await server.gateway.leases()).length === 0)
    expect(await held(queue)).toMatchObject({ id: 'a', attempt: 1 })
  })
})
