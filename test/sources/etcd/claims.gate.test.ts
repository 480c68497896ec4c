/** The token, the end and the size of claims, which a process keeps in one record and on one lease. */
import { describe, expect, it } from 'vitest'
import type { Claim, RenewResult } from '../../../src/contract/driver/driver.ts'
import type { DriverClient } from '../../support/driver-client.ts'
import { ofMethod, startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { isTxn } from '../../support/sources/etcd/rig.ts'
import { message } from '../../support/sources/memory/harness.ts'
import { until } from '../../support/wait.ts'
import { startHandRig } from './hand-rig.ts'

const { server, rig } = await startHandRig()
const KIB = 1_024
let queues = 0

async function filled(count: number, idOf = (index: number) => `m${index}`, url = server.url) {
  queues += 1
  const name = `claims-${queues}`
  const client = rig.client(url, name)
  const messages = Array.from({ length: count }, (_, index) => message(idOf(index)))
  while (messages.length > 0) await client.driver.enqueue(messages.splice(0, 500), client.token())
  return { client, other: rig.client(server.url, name), name, root: `millrace/${name}/` }
}

async function ack(client: DriverClient, claims: readonly Pick<Claim, 'id' | 'token'>[], result?: Uint8Array) {
  const commands = claims.map(({ id, token }) => ({ kind: 'ack' as const, id, token, ...(result && { result }) }))
  return (await client.driver.settle(commands, client.token())).map(({ state }) => state)
}

describe('a token', () => {
  it('cannot be made from the fence of its claim and the token of another', async () => {
    const { client, other } = await filled(2)
    const [mine, theirs] = (await client.claim(2, { leavesProcess: true })) as [Claim, Claim]
    const whole = mine.token.replace(String(mine.fence), String(theirs.fence))
    const forged = [whole, whole.split('.', 2).join('.'), `${whole.split('.', 2).join('.')}.`]
    for (const each of [client, other])
      for (const token of forged) expect(await ack(each, [{ id: theirs.id, token }])).toEqual(['stale'])
    await other.driver.renew([{ ...theirs, leaseMs: 60_000 }])
    expect(await ack(other, [{ id: theirs.id, token: whole }, theirs])).toEqual(['stale', 'acked'])
  })
})

describe('leaseExpiresAt', () => {
  it('is never after the end of the shared lease, for a claim and for a renewal', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const { client } = await filled(40, undefined, proxy.url)
    const leaseMs = 120_000
    const isRenewal = ofMethod('Lease/LeaseGrant', 'Lease/LeaseKeepAlive')
    const now = () => rig.clock.now()
    const first = await client.one({ leaseMs })
    let [terms, begunBy] = [proxy.count(isRenewal), now()]
    // Some claims come while the lease is fresh, and some when it is worn.
    for (let left = 12; left > 0; left -= 1) {
      await rig.pass(300)
      const sentAt = now()
      const [claim, [renewal]] = await Promise.all([
        client.one({ leaseMs }),
        client.driver.renew([{ ...first, leaseMs }]),
      ])
      if (proxy.count(isRenewal) > terms) [terms, begunBy] = [proxy.count(isRenewal), now()]
      for (const { leaseExpiresAt, leaseMs: grantedMs } of [claim, renewal as RenewResult]) {
        expect(leaseExpiresAt).toBeLessThanOrEqual(begunBy + leaseMs)
        // The engine counts from its request.
        expect(sentAt + grantedMs).toBeLessThanOrEqual(leaseExpiresAt)
      }
    }
    expect(terms).toBeGreaterThan(2)
  })

  it('holds when the process closes that has claimed the message, or has extended the claim', async () => {
    const { client, other, name } = await filled(2)
    const claims = await client.claim(2, { leavesProcess: true })
    await other.driver.renew([{ ...(claims[1] as Claim), leaseMs: 60_000 }])
    await Promise.all([client.driver.close(), other.driver.close()])
    expect(await ack(rig.client(server.url, name), claims)).toEqual(['acked', 'acked'])
  })
})

it('the claims of a dead process return without a round trip for each', async () => {
  const proxy = await rig.use(startEtcdProxy(server.port))
  const { other, name, root } = await filled(100)
  await other.claim(100)
  for (const { lease } of await server.gateway.list(`${root}w/lease/`)) await server.gateway.revoke(lease)
  expect(await rig.client(proxy.url, name).stats()).toMatchObject({ ready: 100 })
  expect(proxy.count(isTxn)).toBeLessThan(10)
})

describe('progress', () => {
  const progressOf = async ({ driver }: DriverClient, id: string) =>
    ((await driver.explain(id)) as { progress?: Uint8Array }).progress

  it('of many handlers costs none its claim, is shown, and goes with the claims', async () => {
    const { client, other, root } = await filled(24)
    const claims = await client.claim(24)
    const renewals = claims.map((claim, index) => ({ ...claim, progress: Buffer.alloc(64 * KIB, index) }))
    await until('each is stored', async () => {
      expect((await client.driver.renew(renewals)).map(({ state }) => state)).toEqual(claims.map(() => 'renewed'))
      return (await progressOf(other, 'm23')) !== undefined
    })
    for (const { id, progress } of renewals) expect(progress.equals((await progressOf(other, id)) as Buffer)).toBe(true)
    await client.driver.renew([{ ...(claims[0] as Claim), progress: Buffer.from('short') }])
    expect(String(await progressOf(other, 'm0'))).toBe('short')
    expect(await server.gateway.count(`${root}g/`)).toBe(23)
    await ack(other, claims)
    expect(await server.gateway.count(`${root}g/`)).toBe(0)
  })

  it('that no request can hold is left out, and the claims are renewed', async () => {
    const { client } = await filled(2)
    const [large, small] = (await client.claim(2)) as [Claim, Claim]
    const results = await client.driver.renew([{ ...large, progress: Buffer.alloc(1_200_000) }, small])
    expect(results.map(({ state }) => state)).toEqual(['renewed', 'renewed'])
  })
})

describe('a process with as many claims as its record takes', () => {
  /** JSON needs six bytes for each of these characters. */
  const longId = (index: number) => String(index).padEnd(256, '\u0001')

  it('gets no more, has room for the largest result, and gets a hint when it can claim again', async () => {
    const { client, other } = await filled(250, longId)
    const request = { max: 1_000, leaseMs: 60_000, take: false, consumer: 'c' }
    const { claims, limited } = await client.driver.claim({ ...request, token: client.token() })
    expect([claims.length < 250, limited, await client.claim(1)]).toEqual([true, true, []])
    expect(await other.claim(1)).toHaveLength(1)
    const hints: string[] = []
    const watch = client.driver.arrivals().subscribe(({ kind }) => hints.push(kind))
    await until('it watches', () => hints.includes('up'))
    expect(await ack(client, claims.slice(0, 1), new Uint8Array(KIB * KIB))).toEqual(['acked'])
    await until('the hint has come', () => hints.includes('ready'))
    watch.unsubscribe()
    expect(await client.claim(10)).toHaveLength(1)
  })

  it('holds more than a thousand with usual ids', async () => {
    const { client } = await filled(1_100, () => crypto.randomUUID())
    const consumer = 'orders-worker-7d9c5b6f4-x2x9k:4711'
    expect(await client.claim(1_100, { consumer })).toHaveLength(1_100)
  })
})
