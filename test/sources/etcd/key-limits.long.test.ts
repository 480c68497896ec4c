/** What the conformance suite cannot see of the limits of one key on etcd: the reads, and the values that a process remembers. */
import { expect, it } from 'vitest'
import { all, range } from '../../../conformance/wait.ts'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { isTxn, rangesIn, startRig } from '../../support/sources/etcd/rig.ts'

const HOUR_MS = 3_600_000
const { server, rig } = await startRig()

const open = (options = {}, name?: string) => rig.queue(rig.backend(server.url), options, name)

/** Each of the keys has a backlog. `work` claims and acks 20 messages, and fulfils with what it has sent. */
async function withWorker(keys: number) {
  const [queue, proxy] = [open({ perKey: { concurrency: 2 } }), await rig.use(startEtcdProxy(server.port))]
  await queue.enqueueAll(range(200).map((n) => ({ payload: 'x', key: `k${n % keys}` })))
  const client = rig.client(proxy.url, queue.name)
  async function work() {
    proxy.forget()
    const claims = await client.claim(20, { leaseMs: HOUR_MS })
    expect(claims).toHaveLength(20)
    await client.driver.settle(
      claims.map(({ id, token }) => ({ kind: 'ack', id, token })),
      client.token(),
    )
    const limits = new Set(rangesIn(proxy).flatMap(({ key }) => (key.includes('/l/') ? key : [])))
    return { requests: proxy.count(isTxn), limitsRead: limits.size }
  }
  // The first call finds the changes of the other process.
  return { queue, work: () => work().then(work) }
}

it('a worker reads only the limits of the keys that it claims, and needs no further request for them', async () => {
  const { queue, work } = await withWorker(10)
  const setAll = (limits) => Promise.all(range(300).map((n) => queue.setKeyLimits(`k${n}`, limits)))
  const without = await work()
  expect(without.limitsRead).toBe(0)
  // The concurrency of the queue. With a higher one the keys would stay open, and a claim would read ahead for the next.
  await setAll({ concurrency: 2 })
  expect(await all(queue.listKeyLimits())).toHaveLength(300)
  expect(await work()).toEqual({ ...without, limitsRead: 10 })
  await setAll(null)
  expect(await work()).toEqual(without)
})

it('a key with a high concurrency is not read in steps of the concurrency of its queue', async () => {
  const { queue, work } = await withWorker(1)
  await queue.setKeyLimits('k0', { concurrency: 20 })
  expect((await work()).requests).toBeLessThanOrEqual(6)
})

it('a process sees each change that another process makes to the limits of an idle key', async () => {
  const queue = open()
  const reader = open({}, queue.name)
  for (const limits of [null, { rateLimits: { api: 1 } }, { rateLimits: { api: 2 } }, null]) {
    await queue.setKeyLimits('a', limits)
    expect(await reader.keyLimits('a')).toEqual(limits ?? undefined)
  }
})

it('the rate of a key has the bound of the rate of a queue', async () => {
  const queue = open({ rate: { limit: 1, perMs: HOUR_MS, perKey: true } })
  await queue.setKeyLimits('a', { rate: { limit: 1_000 } })
  await expect(queue.setKeyLimits('a', { rate: { limit: 1_001 } })).rejects.toMatchObject({
    name: 'UnsupportedError',
    message: expect.stringContaining('rate.limit must be at most 1000'),
  })
  expect(await queue.keyLimits('a')).toEqual({ rate: { limit: 1_000 } })
})
