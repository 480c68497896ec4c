/** When the backend acts by itself: it renews leases, returns messages, restarts its watch and repeats calls. */
import { beforeEach, describe, expect, it } from 'vitest'
import { Leases } from '../../../src/sources/etcd/leases.ts'
import type { DriverClient } from '../../support/driver-client.ts'
import { type EtcdProxy, ofMethod, startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { isUnary, isWrite, revokeLeases, unpolled, urlOf } from '../../support/sources/etcd/rig.ts'
import { message } from '../../support/sources/memory/harness.ts'
import { followed, nameOf } from '../../support/traffic.ts'
import { tick, until } from '../../support/wait.ts'
import { LEASE_MS, startHandRig } from './hand-rig.ts'

const { server, rig } = await startHandRig()
const isWatch = ofMethod('Watch/Watch')
let proxy: EtcdProxy
let client: DriverClient

beforeEach(async () => {
  await revokeLeases(server)
  await server.gateway.deletePrefix()
  proxy = await rig.use(startEtcdProxy(server.port))
  client = rig.client(proxy.url, 'q')
})

const enqueue = (id = 'a', by = client) => by.driver.enqueue([message({ id })], by.token())
const readyKeys = () => server.gateway.count('millrace/q/r/')

/** Checks that a value changes exactly `ms` from now. */
async function expectChangeAfter<T>(ms: number, read: () => T | Promise<T>, before: T, after: T): Promise<void> {
  await rig.pass(ms - 1)
  expect(await read()).toEqual(before)
  await rig.pass(1)
  expect(await read()).toEqual(after)
}

/** Fulfils when the watch runs, with the kinds of all hints. */
async function watch(by = client): Promise<string[]> {
  const hints: string[] = []
  by.driver.arrivals().subscribe(({ kind }) => hints.push(kind))
  await until('it watches', () => hints.includes('up'))
  return hints
}

describe('a lease', () => {
  it('is renewed after each third of its term, and revoked when no claim has used it for two terms', async () => {
    await enqueue()
    const claim = await client.one({ leaseMs: LEASE_MS })
    await client.driver.settle([{ ...claim, kind: 'ack' }], client.token())
    proxy.forget()
    const renewals = () => proxy.messagesIn('Lease/LeaseKeepAlive')
    for (const count of [0, 1, 2]) await expectChangeAfter(LEASE_MS / 3, renewals, count, count + 1)
    expect(proxy.count(isUnary)).toBe(0)
    await expectChangeAfter(LEASE_MS + 1_000, async () => (await server.gateway.leases()).length, 1, 0)
  })

  it('ends with its term if etcd confirms no renewal', async () => {
    const line = await rig.use(startTcpProxy(server.port))
    const etcd = rig.backend(urlOf(line)).openClient()
    const states: string[] = []
    const leases = new Leases(
      () => etcd,
      rig.clock,
      (state) => states.push(state),
    )
    await leases.grant(12_000, true)
    await line.refuse()
    line.resetAll()
    await expectChangeAfter(12_000, () => states, [], ['expired'])
    etcd.close()
  })

  it('of an extension is not renewed, so that a dead consumer holds nothing for longer', async () => {
    await enqueue()
    const claim = await rig.client(server.url, 'q').one()
    await client.driver.renew([{ ...claim, leaseMs: LEASE_MS }])
    await rig.pass(LEASE_MS)
    expect([proxy.count(ofMethod('Lease/LeaseGrant')), proxy.messagesIn('Lease/LeaseKeepAlive')]).toEqual([1, 0])
  })
})

describe('a claim', () => {
  it('returns at its end, without a request', async () => {
    await enqueue()
    await client.one({ leaseMs: LEASE_MS })
    await expectChangeAfter(LEASE_MS + 1, readyKeys, 0, 1)
  })

  it('of a dead process returns with the first request after 1.5 s, if no watch shows its end', async () => {
    await enqueue()
    await rig.client(server.url, 'q').one({ leaseMs: LEASE_MS })
    await revokeLeases(server)
    await expectChangeAfter(1_501, async () => (await client.stats()).ready, 0, 1)
  })

  it('of a dead process returns after a short random wait, if a watch shows its end', async () => {
    await enqueue()
    await rig.client(server.url, 'q').one({ leaseMs: LEASE_MS })
    await watch()
    await revokeLeases(server)
    await until('the watch has shown the end', () => rig.clock.delays.includes(30))
    await expectChangeAfter(30, readyKeys, 0, 1)
  })
})

describe('a watch', () => {
  it('starts again half a second after its end', async () => {
    const hints = await watch()
    proxy.resetAll()
    await until('it has ended', () => hints.includes('down'))
    await expectChangeAfter(500, () => hints, ['up', 'down'], ['up', 'down', 'up'])
  })

  it('that dies while a consumer waits is opened again, and the messages of the gap are read', async () => {
    const waiting = followed(rig.queue(unpolled(rig.backend(proxy.url)), {}, 'q'))
    const producer = rig.queue(rig.backend(server.url), {}, 'q')
    await rig.pass(0)
    for (const id of ['a', 'b']) {
      proxy.resetAll()
      await until('it has ended', () => rig.clock.delays.includes(500))
      await producer.enqueue(id, { id })
      await expectChangeAfter(500, () => waiting.seen.includes(`${id} 1`), false, true)
    }
    expect(await producer.stats()).toMatchObject({ ackedTotal: 2, ready: 0, claimed: 0 })
  })

  it('whose server stays away lets a receive reject at its timeout', async () => {
    const line = await rig.use(startTcpProxy(server.port))
    let answer: unknown = 'none'
    rig
      .queue(rig.backend(urlOf(line)))
      .receive({ timeoutMs: 1_200 })
      .catch((error) => (answer = nameOf(error)))
    await rig.pass(0)
    await line.refuse()
    line.resetAll()
    await until('it has ended', () => rig.clock.delays.includes(500))
    await expectChangeAfter(1_200, () => answer, 'none', 'BackendUnavailableError')
  })

  it('of a producer that has met a rival ends after a second', async () => {
    await server.gateway.put('millrace/q/w/line/rival', '20')
    await enqueue()
    await rig.pass(0)
    expect([proxy.count(isWatch), rig.clock.delays]).toEqual([1, [1_000]])
    await rig.pass(1_000)
    await until('it has ended', () => proxy.count((call) => isWatch(call) && call.open) === 0)
    expect(rig.clock.pending).toBe(0)
  })
})

describe('a transaction', () => {
  it('is repeated after pauses that double, up to a second', async () => {
    await enqueue()
    const lie = proxy.lie({ code: 14, message: 'etcdserver: no leader', times: 8, match: isWrite })
    const enqueuing = enqueue('b')
    // The hand clock takes the middle of each random range, which is three quarters of the longest pause.
    for (const [index, pauseMs] of [15, 30, 60, 120, 240, 480, 750].entries())
      await expectChangeAfter(pauseMs, () => lie.left, 7 - index, 6 - index)
    await rig.pass(750)
    expect(await enqueuing).toEqual(['enqueued'])
  })

  it('without an answer holds a close up for 0.8 s, and the clean-up for 2 s more', async () => {
    const line = await rig.use(startTcpProxy(server.port))
    const silenced = rig.client(urlOf(line), 'q')
    await enqueue('a', silenced)
    line.hold()
    const enqueuing = enqueue('b', silenced).catch(nameOf)
    const closing = silenced.driver.close()
    for (const ms of [800, 2_000]) {
      await tick()
      expect(rig.clock.delays).toEqual([ms])
      rig.clock.advance(ms)
    }
    await closing
    expect(await rig.finish(enqueuing)).toBe('BackendError')
  })
})
