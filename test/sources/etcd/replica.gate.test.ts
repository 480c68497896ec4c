/** A process plans from the values that it has read before. None of them may give a wrong answer. */
import { QueueFullError } from 'millrace'
import { describe, expect, it } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import type { DriverClient } from '../../support/driver-client.ts'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { isTxn } from '../../support/sources/etcd/rig.ts'
import { message } from '../../support/sources/memory/harness.ts'
import { until } from '../../support/wait.ts'
import { startHandRig } from './hand-rig.ts'

const { server, rig } = await startHandRig()

const enqueue = (by: DriverClient, id: string) => by.driver.enqueue([message({ id })], by.token())

describe('the number of messages ahead', () => {
  it('follows the earlier steps of its transaction', async () => {
    const [queue] = rig.pair(server.url)
    await queue.size()
    const enqueuing = ['a', 'b', 'c'].map((id) => queue.enqueue(id, { id }))
    const [, explanation] = await Promise.all([queue.cancel('a'), queue.explain('c'), ...enqueuing])
    expect(explanation).toMatchObject({ state: 'ready', ahead: 1 })
    expect(await queue.explain('b')).toMatchObject({ ahead: 0 })
    const [, moved] = await Promise.all([queue.enqueue('b', { id: 'b', ifExists: 'replace' }), queue.explain('b')])
    expect(moved).toMatchObject({ ahead: 1 })
  })

  it('includes a message that another process has released', async () => {
    const [queue, other] = rig.pair(server.url)
    await queue.enqueueAll(['a', 'b', 'c'].map((id) => ({ payload: id, id })))
    const [a] = [await queue.receive(), await queue.receive()]
    expect(await other.explain('c')).toMatchObject({ ahead: 0 })
    await a?.release()
    expect(await other.explain('c')).toMatchObject({ ahead: 1 })
  })

  it('stays when another process changes the ageing', async () => {
    const [queue, other] = rig.pair(server.url, { ageing: { stepMs: 60_000, cap: 1 } })
    await queue.enqueueAll(['a', 'b'].map((id, priority) => ({ payload: id, id, priority })))
    expect(await queue.explain('b')).toMatchObject({ ahead: 1 })
    await other.configure({ ageing: { stepMs: 30_000, cap: 1 } })
    expect(await queue.explain('b')).toMatchObject({ ahead: 1 })
  })

  it('leaves out the message itself, when another process has enqueued it first', async () => {
    const [queue, other] = rig.pair(server.url)
    await queue.enqueue('a')
    await other.enqueue('b', { id: 'b' })
    await rig.pass(2)
    const [, explanation] = await Promise.all([queue.enqueue('b', { id: 'b' }), queue.explain('b')])
    expect(explanation).toMatchObject({ ahead: 1 })
  })
})

it('a former holder does not refuse the id of a message that another process has purged', async () => {
  const [holder, other] = [rig.client(server.url, 'settled'), rig.client(server.url, 'settled')]
  await enqueue(other, 'a')
  const claim = await holder.one()
  const hints: string[] = []
  holder.driver.arrivals().subscribe(({ kind }) => hints.push(kind))
  await until('it watches', () => hints.includes('up'))
  await other.driver.settle([{ ...claim, kind: 'dead-letter', reason: 'bad' }], other.token())
  expect(await holder.driver.outcome('a', false)).toMatchObject({ state: 'dead' })
  await other.driver.purgeDead(['a'], other.token())
  await enqueue(other, 'b')
  await rig.until('the watch has shown all changes', () => hints.includes('ready'))
  expect(await enqueue(holder, 'a')).toEqual(['enqueued'])
})

it('the first claim of a process is in a listing of the same transaction', async () => {
  await enqueue(rig.client(server.url, 'listed'), 'a')
  const client = rig.client(server.url, 'listed')
  const [, { items }] = await Promise.all([client.one(), client.driver.list('claimed', { limit: 10 })])
  expect(items).toMatchObject([{ id: 'a' }])
})

it('the claim of another process can be forwarded when its target has room again', async () => {
  const [target] = rig.pair(server.url, { limits: { maxLength: 1 } })
  await target.enqueue('in the way')
  const [holder, settler] = [rig.client(server.url, 'forwarding'), rig.client(server.url, 'forwarding')]
  await enqueue(holder, 'a')
  const { id, token } = await holder.one()
  const carry = [{ queue: target.name, message: message({ id: 'b' }) }]
  const forward = () => settler.driver.settle([{ kind: 'ack', id, token, carry }], settler.token())
  expect(await forward()).toEqual([{ state: 'refused', error: expect.any(QueueFullError) }])
  await target.tryTake()
  expect(await forward()).toEqual([{ state: 'forwarded' }])
})

it('a forward finds room in its target when etcd has ended the lease of the message in the way', async () => {
  const [target] = rig.pair(server.url, { limits: { maxLength: 1 }, maxDeliveries: 1 })
  await target.enqueue('in the way')
  await rig.client(server.url, target.name).one({ leaseMs: 600_000 })
  const [holder, settler] = [rig.client(server.url, 'recovering'), rig.client(server.url, 'recovering')]
  await enqueue(holder, 'a')
  const { id, token } = await holder.one({ leaseMs: 600_000 })
  const carry = [{ queue: target.name, message: message({ id: 'b' }) }]
  const forward = () => settler.driver.settle([{ kind: 'ack', id, token, carry }], settler.token())
  expect(await forward()).toEqual([{ state: 'refused', error: expect.any(QueueFullError) }])
  // The end of a lease does not write the head of the target.
  for (const { lease } of await server.gateway.list(`millrace/${target.name}/`))
    if (lease !== '0') await server.gateway.revoke(lease)
  await rig.pass(1_501)
  expect(await forward()).toEqual([{ state: 'forwarded' }])
})

describe('the keys that a process has used or read ahead', () => {
  async function withKeys() {
    const [[queue], proxy] = [rig.pair(server.url, { perKey: {} }), await rig.use(startEtcdProxy(server.port))]
    await queue.enqueueAll(range(300).map((n) => ({ payload: 'x', id: `m${n}`, key: `k${n % 100}` })))
    const worker = rig.client(proxy.url, queue.name)
    async function work(): Promise<string[]> {
      const claims = await worker.claim(10, { leaseMs: 3_600_000 })
      const acks = claims.map(({ id, token }) => ({ kind: 'ack' as const, id, token }))
      await worker.driver.settle(acks, worker.token())
      return claims.map(({ id }) => id)
    }
    for (const _ of range(2)) await work()
    return { queue, proxy, work }
  }

  it('outlast its own commits, so a claim and an ack need no read', async () => {
    const { proxy, work } = await withKeys()
    proxy.forget()
    for (const _ of range(5)) await work()
    expect(proxy.count(isTxn)).toBe(10)
  })

  it('do not outlast the change of another process', async () => {
    const { queue, work } = await withKeys()
    await queue.cancel('m20')
    await queue.pause({ key: 'k21' })
    expect(await work()).toEqual(range(10).map((n) => `m${22 + n}`))
  })
})
