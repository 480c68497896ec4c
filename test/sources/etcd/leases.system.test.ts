/** Leases that etcd ends by its own clock, and races with their grant. `leases.test.ts` has the cases without real time. */
import { type Delivery, mergeMap, pipe, type Queue, run, type SourceEvent } from 'millrace'
import { describe, expect, it } from 'vitest'
import { eventsOf } from '../../support/events.js'
import { expectStats } from '../../support/queues.js'
import { pause } from '../../support/real-time.js'
import type { Finished } from '../../support/rig.js'
import { ofMethod, startEtcdProxy } from '../../support/servers/etcd-proxy.js'
import { startEtcd } from '../../support/servers/etcd-server.js'
import { tick, until } from '../../support/wait.js'
import { Rig, revokeLeases } from './rig.js'

/** A member may notice the end of a lease this late. It checks twice a second. */
const SLACK_MS = 1_000

/** Prepares a test on its own server. `queue` connects through the proxy, and `other` directly. */
async function groundOf(finished: Finished, leaseMs = 60_000) {
  const rig = new Rig(finished)
  const server = await rig.use(startEtcd())
  const proxy = await rig.use(startEtcdProxy(server.port))
  const queue = rig.queue(rig.backend(proxy.url), { leaseMs })
  return { rig, server, proxy, queue, other: rig.queue(rig.backend(server.url), {}, queue.name) }
}

const isGrant = ofMethod('Lease/LeaseGrant')
const entries = (...ids: readonly string[]) => ids.map((id) => ({ payload: id, id }))
const of = (events: readonly SourceEvent[], ...types: readonly SourceEvent['type'][]) =>
  events.filter(({ type }) => types.includes(type)).map(({ type }) => type)

const held = (queue: Queue<string>) => queue.receive() as Promise<Delivery<string>>

describe.concurrent('a lease', () => {
  it('is renewed while a handler runs, also while the queue is closing', async ({ onTestFinished }) => {
    const leaseMs = 6_000
    const { queue, other } = await groundOf(onTestFinished, leaseMs)
    await queue.enqueueAll(entries('a', 'b'))
    const [a, b] = [await held(queue), await held(queue)]
    const waiting = other.receive({ timeoutMs: 2 * (leaseMs + SLACK_MS) })
    await pause(leaseMs + SLACK_MS)
    const closing = queue.close({ graceMs: 60_000 })
    await pause(leaseMs + SLACK_MS)
    expect([a.signal.reason?.name, await a.ack()]).toEqual(['AbortError', 'settled'])
    expect(await b.ack()).toBe('settled')
    expect(await closing).toEqual({ released: 0, settledDuringGrace: 2, abandoned: 0 })
    expect(await waiting).toBe(undefined)
    await expectStats(other, { ackedTotal: 2, ready: 0, claimed: 0 })
  })

  it('is renewed for one handler up to its limit, and for the others beyond that', async ({ onTestFinished }) => {
    const { queue, other } = await groundOf(onTestFinished, 6_000)
    await queue.enqueueAll(entries('stuck', 'fine'))
    const source = queue.source({ maxLeaseMs: 6_000 })
    const events = eventsOf(source)
    const whys: unknown[] = []
    let begun = 0
    // Neither handler ends by itself, so the source keeps both claims and makes no others.
    const work = (delivery: Delivery<string>) => {
      begun += 1
      delivery.signal.addEventListener('abort', () => whys.push([delivery.id, delivery.signal.reason.why]))
      const proof = setInterval(() => delivery.id === 'fine' && delivery.progress(), 500)
      onTestFinished(() => clearInterval(proof))
      return new Promise(() => {})
    }
    const running = run(pipe(source, mergeMap(work, 2)))
    running.catch(() => {})
    await until('both are held', () => begun === 2)
    const moved = await other.receive()
    expect(moved).toMatchObject({ id: 'stuck', attempt: 2 })
    expect(await moved?.ack()).toBe('settled')
    expect(of(events, 'stuck')).toEqual(['stuck'])
    expect(whys).toEqual([['stuck', 'capped']])
    await source.stop({ graceMs: 0 })
    await expectStats(other, { ready: 1, claimed: 0, ackedTotal: 1 })
  })
})

describe.concurrent('a lease that another client revokes', () => {
  it('is replaced if it happens while a claim is on its way, and the message is claimed once', async ({
    onTestFinished,
  }) => {
    const { server, proxy, queue } = await groundOf(onTestFinished)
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

describe.concurrent('a lease that etcd does not grant', () => {
  it('does not stay if its consumer stops while it claims', async ({ onTestFinished }) => {
    const { rig, server, queue } = await groundOf(onTestFinished)
    await queue.enqueueAll(entries('a', 'b', 'c'))
    for (let round = 0; round < 12; round += 1) {
      const each = rig.queue(rig.backend(server.url), { leaseMs: 60_000 }, queue.name)
      const cancel = new AbortController()
      const receiving = each.receive({ signal: cancel.signal }).catch(() => undefined)
      for (let ticks = 0; ticks < round * 4; ticks += 1) await tick()
      cancel.abort()
      await receiving
      await each.close({ graceMs: 0 })
    }
    await until('no lease is left', async () => (await server.gateway.leases()).length === 0)
    await expectStats(queue, { ready: 3, claimed: 0 })
    expect(await held(queue)).toMatchObject({ attempt: 1 })
  })
})

describe('closing', () => {
  it('releases everything at once at any step of a claim, and leaves no lease', async ({ onTestFinished }) => {
    const { rig, server, queue } = await groundOf(onTestFinished)
    await queue.enqueueAll(entries('a', 'b', 'c', 'd', 'e'))
    for (let round = 0; round < 12; round += 1) {
      const each = rig.queue(rig.backend(server.url), { leaseMs: 60_000 }, queue.name)
      const deliveries: Delivery<string>[] = []
      each.source({ credit: 3 }).subscribe({ next: (delivery) => void deliveries.push(delivery), error: () => {} })
      await pause(2 * round)
      expect(await each.close({ graceMs: 0 })).toMatchObject({ abandoned: 0 })
      await expectStats(queue, { ready: 5, claimed: 0 })
    }
    await until('no lease is left', async () => (await server.gateway.leases()).length === 0)
    expect(await held(queue)).toMatchObject({ id: 'a', attempt: 1 })
  })
})
