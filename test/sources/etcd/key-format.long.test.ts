/** What the conformance suite cannot see of keys and cursors on etcd: the format, the size of a transaction, and the reads. */
import { LimitError, type Queue, RetryAfter } from 'millrace'
import { Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { upTo } from '../../support/pipelines.ts'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { isTxn, isWrite, rangesIn, startRig, unpolled } from '../../support/sources/etcd/rig.ts'
import { until } from '../../support/wait.ts'

const HOUR_MS = 3_600_000
const { server, rig } = await startRig()

const open = (options = {}, url = server.url, name?: string) =>
  rig.queue(rig.backend(url), { leaseMs: HOUR_MS, ...options }, name)

async function formatOf({ name }: Queue<string>): Promise<number> {
  const [head] = await server.gateway.list(`millrace/${name}/w/head`)
  return Number(/"v":(\d+)/.exec(head.value)[1])
}

/** Each message has a key of its own, unless `more` gives one. */
async function fill(queue: Queue<string>, count: number, more = (_: number) => ({})): Promise<void> {
  const entries = upTo(count).map((n) => ({ payload: 'x', id: `m${n}`, key: `k${n}`, ...more(n) }))
  for (let at = 0; at < count; at += 50) await queue.enqueueAll(entries.slice(at, at + 50))
}

const refusal = (feature: string, text: RegExp) => ({
  name: 'UnsupportedError',
  feature,
  message: expect.stringMatching(text),
})

describe('a queue has format 5 only while it has', () => {
  it.each([
    [{ perKey: {} }, { perKey: null }],
    [{ rate: { limit: 9, perMs: HOUR_MS, perKey: true } }, { rate: null }],
    [{ rate: { limit: 9, perMs: HOUR_MS } }, { rate: null }],
    [{ limits: { maxClaimed: 9 } }, { limits: { maxClaimed: null } }],
  ])('%j', async (on, off) => {
    const queue = open()
    await fill(queue, 6, (n) => ({ key: n < 5 ? 'a' : 'b', delayMs: n < 4 ? 0 : HOUR_MS }))
    await (await queue.tryReceive()).advance(7)
    expect(await formatOf(queue)).toBe(4)
    await queue.configure(on)
    expect([await formatOf(queue), (await queue.tryReceive()).id]).toEqual([5, 'm1'])
    await queue.configure(off)
    expect([await formatOf(queue), (await queue.tryReceive()).id]).toEqual([4, 'm2'])
    const lists = (await server.gateway.keys(`millrace/${queue.name}/`)).map((key) => key.split('/')[2])
    expect([...new Set(lists)]).toEqual(['d', 'm', 'r', 's', 'w'])
  })
})

it.each([
  ['its key under perKey', { perKey: {} }, { delayed: 0, limited: 2 }],
  ['the whole queue under maxClaimed', { limits: { maxClaimed: 9 } }, { delayed: 0, limited: 3 }],
])('a RetryAfter delays %s', async (_, options, stats) => {
  const [queue, stop] = [open({ ...options, onWarning() {} }), new AbortController()]
  await fill(queue, 3, (n) => ({ key: n < 2 ? 'a' : 'b' }))
  const working = queue.work(({ id }) => id === 'm0' && Promise.reject(new RetryAfter(HOUR_MS)), {
    signal: stop.signal,
  })
  await until('a message waits', () => queue.stats().then(({ delayed, limited }) => delayed + limited > 0))
  stop.abort()
  await working
  expect(await queue.stats()).toMatchObject(stats)
})

it('a worker does not advise the perKey that a producer has set since the worker opened the queue', async () => {
  const [warnings, stop] = [[], new AbortController()]
  const worker = open({ onWarning: ({ message }) => warnings.push(message) })
  await worker.tryReceive()
  await fill(open({ perKey: {} }, server.url, worker.name), 1)
  await worker.runWorker(() => stop.abort(), { signal: stop.signal })
  expect(warnings).toEqual([])
})

it('workflows stay refused, with the reason', () => {
  const error = expect.objectContaining(refusal('workflows', /etcd takes 1.5 MiB/))
  expect(() => new Workflow('order', { backend: rig.backend(server.url) })).toThrow(error)
})

describe('a change of the settings', () => {
  it('names the way out if a new ageing would rewrite more than a transaction holds', async () => {
    const [queue, ageing] = [open(), { stepMs: HOUR_MS }]
    await fill(queue, 110, () => ({ payload: 'x'.repeat(15_000) }))
    const error = { name: 'LimitError', message: expect.stringContaining('has the option ageing, remove it') }
    await expect(open({ ageing }, server.url, queue.name).enqueue('x')).rejects.toMatchObject(error)
    await expect(queue.configure({ ageing })).rejects.toMatchObject(error)
    for (const _ of upTo(60)) await (await queue.tryReceive()).ack()
    await queue.configure({ ageing })
    expect(await queue.stats()).toMatchObject({ ready: 50 })
  })

  it('refuses keys at 501 messages without reading one, and moves 500 large ones with long keys', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = open()
    await fill(queue, 501, (n) => ({ payload: 'x'.repeat(4_000), key: `${n}`.padEnd(512, 'k') }))
    const error = refusal(
      'perKey',
      /at most 500 messages .* has 501.* option perKey, remove it.* drain the queue.* a new queue/,
    )
    await expect(open({ perKey: {} }, proxy.url, queue.name).enqueue('x')).rejects.toMatchObject(error)
    expect([proxy.count(isWrite), rangesIn(proxy).filter(({ key }) => /\/[rm]\//.test(key))]).toEqual([0, []])
    await queue.cancel('m0')
    await queue.configure({ perKey: {} })
    expect((await queue.tryReceive()).id).toBe('m1')
    await queue.configure({ perKey: null })
    expect(await queue.stats()).toMatchObject({ ready: 499, claimed: 1 })
  })

  it('raises the concurrency of 600 keys in a deploy, and a full key follows at its next settlement', async () => {
    const old = open({ perKey: { concurrency: 2 } })
    await fill(old, 606, (n) => (n < 6 ? { key: 'busy' } : { key: `k${n}`, priority: 1 }))
    const [first] = [await old.receive(), await old.receive()]
    const deployed = open({ perKey: { concurrency: 4 }, onWarning() {} }, server.url, old.name)
    await deployed.enqueue('x', { priority: 1 })
    await first.ack()
    for (const key of ['busy', 'busy', 'busy', 'k6']) expect((await deployed.receive()).key).toBe(key)
  })

  it.each([
    ['concurrency', (concurrency) => ({ perKey: { concurrency } })],
    ['rate', (limit) => ({ rate: { limit, perMs: HOUR_MS, perKey: true } })],
  ])('lowers the %s of 600 keys, and no key exceeds the new number', async (_, settingsOf) => {
    const queue = open(settingsOf(2))
    await fill(queue, 1_200, (n) => ({ key: `k${n % 600}` }))
    const client = rig.client(server.url, queue.name)
    for (let left = 600; left > 0;) left -= (await client.claim(left, { leaseMs: HOUR_MS })).length
    await queue.configure(settingsOf(1))
    await queue.enqueue('x', { key: 'idle', priority: 1 })
    expect((await queue.receive()).key).toBe('idle')
    expect(await queue.stats()).toMatchObject({ claimed: 601, limited: 600 })
  })

  it('gives new messages another ageing, while 501 ready ones keep their places', async () => {
    const queue = open({ ageing: { stepMs: HOUR_MS } })
    await fill(queue, 501, () => ({ priority: 1 }))
    await queue.configure({ ageing: { stepMs: 1 } })
    await queue.enqueue('x', { id: 'new', priority: 2 })
    for (const id of ['new', 'm0', 'm1']) expect((await queue.receive()).id).toBe(id)
    expect(await queue.purge()).toBe(499)
  })

  it('is refused at 501 keys only if it turns them off', async () => {
    const queue = open({ perKey: {} })
    await fill(queue, 501)
    await expect(queue.configure({ perKey: null })).rejects.toMatchObject(refusal('perKey', /500 messages/))
    await queue.configure({ perKey: { maxLength: 1 }, rate: { limit: 1_000, perMs: 1_000 }, maxDeliveries: 9 })
    await expect(queue.enqueue('x', { key: 'k7' })).rejects.toMatchObject({ name: 'QueueFullError' })
  })

  it('refuses a rate whose starts would swell each transaction', async () => {
    const queue = open({ rate: { limit: 1_001, perMs: HOUR_MS } })
    await expect(queue.enqueue('x')).rejects.toMatchObject(refusal('rate', /rate.limit must be at most 1000/))
  })
})

describe('a transaction has room for', () => {
  it('a full batch of 900 kB with 500 keys, and a larger one gets a LimitError', async () => {
    const queue = open({ perKey: {} })
    const batchOf = (bytes: number) => upTo(500).map((n) => ({ payload: 'x'.repeat(bytes), key: `${bytes} ${n}` }))
    for (const bytes of [800, 1_800]) await queue.enqueueAll(batchOf(bytes))
    await expect(queue.enqueueAll(batchOf(2_700))).rejects.toThrow(LimitError)
    expect(await queue.size()).toBe(1_000)
  })

  it('a payload of 1 MB with a key and a cursor', async () => {
    const [queue, other] = rig.pair(server.url, { perKey: {} })
    await queue.enqueue('x'.repeat(1_000_000), { key: 'a' })
    const first = await queue.tryReceive()
    await first.advance('c'.repeat(60_000))
    await first.release()
    const { payload, cursor } = await other.tryReceive()
    expect([payload.length, cursor.length]).toEqual([1_000_000, 60_000])
  })

  it('a part of a claim of 1,000 long keys, and the consumer gets the rest without a poll', async () => {
    const queue = rig.queue(unpolled(rig.backend(server.url)), { perKey: {}, leaseMs: HOUR_MS })
    await fill(queue, 1_000, (n) => ({ key: `${n}`.padEnd(512, 'k') }))
    const [held, all] = [new Set(), new AbortController()]
    const allHeld = new Promise((resolve) => all.signal.addEventListener('abort', resolve))
    const hold = ({ id }) => (held.add(id).size === 1_000 ? all.abort() : allHeld)
    await queue.work(hold, { concurrency: 1_000, signal: all.signal, drainMs: HOUR_MS })
    await until('all are acked', async () => (await queue.size()) === 0)
    expect(await server.gateway.count(`millrace/${queue.name}/k/`)).toBe(0)
  })

  it('a part of the cursors of a renewal, and the next transactions store the rest', async () => {
    const queue = open()
    await fill(queue, 30)
    const client = rig.client(server.url, queue.name)
    const cursor = 'c'.repeat(60_000)
    const renewal = { leaseMs: HOUR_MS, newCursor: { bytes: Buffer.from(JSON.stringify(cursor)) } }
    const claims = await client.claim(30, { leaseMs: HOUR_MS })
    const results = await client.driver.renew(claims.map(({ id, token }) => ({ id, token, ...renewal })))
    expect(results.map(({ state }) => state)).toEqual(new Array(30).fill('renewed'))
    for (const id of ['m0', 'm29']) expect(await queue.explain(id)).toMatchObject({ state: 'claimed', cursor })
  })
})

describe('reads', () => {
  it.each([1, 7, 300])('a claim of 50 messages among %i keys takes three requests at most', async (keys) => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = open({ perKey: {} })
    await fill(queue, Math.max(200, keys), (n) => ({ key: `k${n % keys}` }))
    const client = rig.client(proxy.url, queue.name)
    await client.one({ leaseMs: HOUR_MS })
    proxy.forget()
    expect(await client.claim(50, { leaseMs: HOUR_MS })).toHaveLength(50)
    expect(proxy.count(isTxn)).toBeLessThanOrEqual(3)
  })

  it.each([
    ['with keys', { perKey: {} }, 'x'],
    ['whose keys have a maxLength', { perKey: { maxLength: 5 } }, 'x'],
    ['of messages that no row can hold', {}, 'x'.repeat(2_000)],
  ])('dropOldest does not read one message at a time, in a queue %s', async (_, options, payload) => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = open({ limits: { maxLength: 100, whenFull: 'dropOldest' }, ...options }, proxy.url)
    const batch = upTo(100).map((n) => ({ payload, key: `k${n % 20}` }))
    await queue.enqueueAll(batch)
    proxy.forget()
    await queue.enqueueAll(batch)
    expect(proxy.count(isTxn)).toBeLessThan(15)
    expect(await queue.stats()).toMatchObject({ ready: 100, droppedTotal: 100 })
  })

  it.each([0, 10])(
    'a claim reaches the 300 messages that arrive in its own transaction, behind %i older ones',
    async (older) => {
      const queue = open({ perKey: {} })
      await queue.size()
      await fill(queue, older, () => ({ key: 'a' }))
      const client = rig.client(server.url, queue.name)
      const batch = upTo(300).map((n) => ({
        id: `new ${n}`,
        key: 'a',
        priority: 100,
        delayMs: 0,
        bytes: Buffer.from('1'),
      }))
      const [, claims] = await Promise.all([client.driver.enqueue(batch, client.token()), client.claim(older + 2)])
      expect(claims.slice(older).map(({ id }) => id)).toEqual(['new 0', 'new 1'])
    },
  )

  it('stats do not walk over the rows that claims by key have deleted', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = open({ perKey: {} })
    await fill(queue, 310, (n) => ({ key: `k${n % 10}` }))
    await rig.client(server.url, queue.name).claim(300, { leaseMs: HOUR_MS })
    const reader = open({}, proxy.url, queue.name)
    await reader.pause()
    await reader.stats()
    const [firstRow] = await server.gateway.keys(`millrace/${queue.name}/r/`)
    expect(new Set(rangesIn(proxy).flatMap(({ key }) => (key.includes('/r/') ? key : [])))).toEqual(new Set([firstRow]))
  })
})
