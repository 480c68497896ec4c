/** The cost of calls in short and in long queues, and the cost of waiting. */
import type { Delivery, Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { expectStats } from '../../support/queues.ts'
import { scaled } from '../../support/scale.ts'
import { type EtcdProxy, ofMethod, startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { isUnary, keysIn, rangesIn } from '../../support/sources/etcd/rig.ts'
import { followed } from '../../support/traffic.ts'
import { tick, until } from '../../support/wait.ts'
import { LEASE_MS, startHandRig } from './hand-rig.ts'

const FEW = 10
/** Beyond the second span of a read, which has 2,048 rows. */
const MANY = scaled(3_000)
const BATCH = 500
/** A claim reads at most so many ready messages, however long the queue is. */
const WINDOW = 256
/** A backend polls one of its waiting queues so often: for ready messages, and for claims of ended sessions. */
const POLL_MS = 2_000
const CALLS_OF_A_POLL = 2

/** Returns the most calls that a waiting backend makes in this time. One more poll may fall on its edge. */
function callsOfWaiting(ms: number): number {
  return CALLS_OF_A_POLL * (Math.floor(ms / POLL_MS) + 1)
}

const { server, rig } = await startHandRig()

async function fill(queue: Queue<string>, count: number, more: object = {}): Promise<void> {
  for (let left = count; left > 0; left -= BATCH) {
    await queue.enqueueAll(Array.from({ length: Math.min(BATCH, left) }, () => ({ payload: 'x', ...more })))
    // The keys of messages hold the instant of their arrival.
    await rig.pass(10)
  }
}

interface Cost {
  readonly calls: number
  readonly keys: number
  /** The number of ranges that the server had to sort. It reads all their keys for that. */
  readonly sorted: number
}

/** Measures the cost of some work by the calls to the server. */
async function costOf(proxy: EtcdProxy, work: () => Promise<unknown>): Promise<Cost> {
  proxy.forget()
  await work()
  const ranges = rangesIn(proxy).filter(({ end, countOnly }) => end !== '' && !countOnly)
  return {
    calls: proxy.count(isUnary),
    keys: keysIn(proxy),
    sorted: ranges.filter(({ isSorted }) => isSorted).length,
  }
}

/** These calls must cost the same in a queue of any length. */
const CALLS: readonly (readonly [string, (queue: Queue<string>) => Promise<unknown>])[] = [
  ['enqueue', (queue) => queue.enqueue('y', { id: 'y' })],
  ['duplicate', (queue) => queue.enqueue('y', { id: 'y' })],
  ['cancel', (queue) => queue.cancel('y')],
  ['claim and ack', async (queue) => (await queue.receive())?.ack()],
  ['claim and requeue', async (queue) => (await queue.receive())?.requeue()],
  ['claim and release', async (queue) => (await queue.receive())?.release()],
  ['claim and delay', async (queue) => (await queue.receive())?.requeue({ delayMs: 3_600_000 })],
  ['claim and dead-letter', async (queue) => (await queue.receive())?.deadLetter('bad')],
  ['take', (queue) => queue.tryTake()],
  ['stats', (queue) => queue.stats()],
  ['size', (queue) => queue.size()],
  ['outcome', (queue) => queue.outcome('y', { timeoutMs: 0 })],
  ['batch', (queue) => queue.enqueueAll(Array.from({ length: 50 }, () => ({ payload: 'z' })))],
  ['pause and resume', (queue) => queue.pause().then(() => queue.resume())],
  [
    'peek',
    async (queue) => {
      for await (const _ of queue.peek({ state: 'ready', limit: 5 }));
    },
  ],
]

describe('a queue of thousands of messages', () => {
  it('needs as few calls and keys as a queue of ten, and is never read whole', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const backend = rig.backend(proxy.url)
    const filler = rig.backend(server.url)
    const costs = new Map<string, Cost[]>(CALLS.map(([what]) => [what, []]))
    for (const depth of [FEW, MANY]) {
      const name = `deep-${depth}`
      await fill(rig.queue(filler, {}, name), depth)
      const queue = rig.queue(backend, {}, name)
      await queue.stats()
      await (await queue.receive())?.release()
      for (const [what, call] of CALLS) costs.get(what)?.push(await costOf(proxy, () => call(queue)))
      await expectStats(queue, { dead: 1 })
    }
    const grown: unknown[] = []
    for (const [what, [few, many]] of costs) {
      if (few === undefined || many === undefined) throw new Error(`${what} was not measured twice`)
      expect({ what, sorted: many.sorted }).toEqual({ what, sorted: 0 })
      if (many.calls > few.calls + 1 || many.keys > few.keys + WINDOW) grown.push([what, few, many])
    }
    expect(grown).toEqual([])
  })

  it('reads each message only once for a hundred claims of a hundred, and none behind them', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const name = `deep-${MANY}`
    const queue = rig.queue(rig.backend(proxy.url), {}, name)
    expect(await queue.size()).toBeGreaterThan(MANY / 2)
    proxy.forget()
    let acked = 0
    for (let round = 0; round < 10; round += 1) {
      const deliveries = await Promise.all(Array.from({ length: 100 }, () => queue.receive()))
      const answers = await Promise.all(deliveries.map((delivery) => delivery?.ack()))
      acked += answers.filter((answer) => answer === 'settled').length
    }
    expect(acked).toBe(1_000)
    expect(keysIn(proxy) / acked).toBeLessThan(6)
    expect(proxy.count(isUnary) / acked).toBeLessThan(0.2)
  })

  it('is not read whole by the process that has filled it, after a change by another process', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = rig.queue(rig.backend(proxy.url))
    expect(await queue.size()).toBe(0)
    await fill(queue, 4 * WINDOW)
    await rig.queue(rig.backend(server.url), {}, queue.name).enqueue('x')
    expect((await costOf(proxy, () => queue.tryTake())).keys).toBeLessThan(2 * WINDOW)
  })

  it('is read from behind the handled messages, over which the server would have to walk', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = rig.queue(rig.backend(proxy.url))
    const ready = `millrace/${queue.name}/r/`
    await fill(queue, 1_000)
    const keys = (await server.gateway.keys(ready)).sort()
    for (let round = 0; round < 9; round += 1) {
      const deliveries = await Promise.all(Array.from({ length: 100 }, () => queue.receive()))
      await Promise.all(deliveries.map((delivery) => delivery?.ack()))
    }
    proxy.forget()
    await (await queue.receive())?.ack()
    const looks = rangesIn(proxy).filter(({ key, end }) => key.startsWith(ready) && end !== '')
    expect(looks.length).toBeGreaterThan(0)
    for (const { key } of looks) expect(key >= (keys[800] as string)).toBe(true)
  })

  it('is read in short ranges, because the server walks over all keys of a range whatever the limit', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const filler = rig.queue(rig.backend(server.url))
    await fill(filler, MANY)
    const ready = `millrace/${filler.name}/r/`
    const keys = await server.gateway.keys(ready)
    const queue = rig.queue(rig.backend(proxy.url), {}, filler.name)
    for (let left = 100; left > 0; left -= 1) expect(await queue.tryTake()).toBe('x')
    expect(await queue.size()).toBe(MANY - 100)
    const walked = rangesIn(proxy).map(({ key, end }) => keys.filter((each) => each >= key && each < end).length)
    expect(Math.max(...walked)).toBeGreaterThan(0)
    expect(Math.max(...walked)).toBeLessThan(MANY / 2)
  })

  it('shows its last dead letters without a walk over the others', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const filler = rig.queue(rig.backend(server.url), { ttlMs: 1, whenExpired: 'dead-letter' })
    await fill(filler, 1_000)
    await until('all are dead', async () => (await filler.stats()).dead === 1_000)
    const keys = await server.gateway.keys(`millrace/${filler.name}/x/`)
    const driver = rig.backend(proxy.url).open(filler.name, { close: () => driver.close() })
    expect(await driver.lastDeadLetters?.(20)).toHaveLength(20)
    const walked = rangesIn(proxy).map(({ key, end }) => keys.filter((each) => each >= key && each < end).length)
    expect(Math.max(...walked)).toBeGreaterThan(0)
    expect(Math.max(...walked)).toBeLessThan(WINDOW)
    expect(keysIn(proxy)).toBeLessThan(WINDOW)
  })

  it('delivers in order although its first messages came long before the others', async () => {
    const queue = rig.queue(rig.backend(server.url))
    await queue.enqueue('urgent', { priority: 0 })
    for (const payload of ['first', 'second']) {
      await queue.enqueue(payload, { priority: 1 })
      await rig.pass(500)
    }
    await fill(queue, MANY, { priority: 1 })
    const other = rig.queue(rig.backend(server.url), {}, queue.name)
    for (const payload of ['urgent', 'first', 'second', 'x']) expect(await other.tryTake()).toBe(payload)
  })

  it('keeps an idle consumer no busier than an empty queue if they are all delayed', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const filler = rig.queue(rig.backend(server.url))
    await fill(filler, 500, { delayMs: 3_600_000 })
    const queue = rig.queue(rig.backend(proxy.url), {}, filler.name)
    const waiting = followed(queue)
    await until('it watches', () => proxy.messagesIn('Watch/Watch') > 0)
    await rig.pass(0)
    const cost = await costOf(proxy, () => rig.pass(4_000))
    expect(cost.calls).toBeLessThanOrEqual(callsOfWaiting(4_000))
    expect(cost.keys).toBeLessThan(100)
    await waiting.stop()
  })
})

describe('waiting', () => {
  it('costs the same for 200 sources on 20 queues as for one, with one connection and one watch for each queue', async () => {
    const own = await rig.use(startEtcd())
    const proxy = await rig.use(startEtcdProxy(own.port))
    const backend = rig.backend(proxy.url)
    const queues = Array.from({ length: 20 }, (_, index) => rig.queue(backend, {}, `idle-${index}`))
    const seen: Delivery<string>[] = []
    for (const queue of queues) {
      for (let count = 0; count < 10; count += 1) {
        queue.source().subscribe({ next: (delivery) => void seen.push(delivery), error: () => {} })
      }
    }
    await until('all watch', async () => (await own.gateway.watchers()) >= 20)
    // A queue answers in order, so its first claims are over after this.
    for (const queue of queues) await queue.stats()
    // The first queues poll early once, because few others were waiting when they began.
    await rig.pass(20 * POLL_MS)
    const cost = await costOf(proxy, () => rig.pass(120_000))
    expect(cost.calls).toBeLessThanOrEqual(callsOfWaiting(120_000))
    expect(cost.calls).toBeGreaterThan(0)
    expect(await own.gateway.watchers()).toBeLessThanOrEqual(20)
    expect(proxy.connections).toBeLessThanOrEqual(2)

    // One message for each queue reaches one of its sources, and costs a few calls.
    proxy.forget()
    const producers = queues.map((_, index) => rig.queue(rig.backend(own.url), {}, `idle-${index}`))
    await Promise.all(producers.map((queue) => queue.enqueue('a')))
    await rig.until('all have come', () => seen.length === 20)
    await rig.pass(500)
    expect(proxy.count(isUnary)).toBeLessThanOrEqual(20 * 6)
    await Promise.all(queues.map((queue) => queue.close({ graceMs: 0 })))
    await until('no connection stays', () => proxy.connections === 0)
    await Promise.all(producers.map((queue) => queue.close()))
    await until('nobody watches', async () => (await own.gateway.watchers()) === 0)
    expect(await own.gateway.leases()).toEqual([])
  })

  it('leaves no watch and no lease after a thousand waits that were given up', async () => {
    const own = await rig.use(startEtcd())
    const queue = rig.queue(rig.backend(own.url))
    for (let round = 0; round < 1_000; round += 1) {
      const subscription = queue.source().subscribe({ error: () => {} })
      if (round % 3 === 0) await tick()
      if (round % 50 === 0) await rig.pass(5)
      subscription.unsubscribe()
    }
    await until('at most one is left', async () => (await own.gateway.watchers()) <= 1)
    await queue.close()
    await until('none is left', async () => (await own.gateway.watchers()) === 0)
    expect(await own.gateway.leases()).toEqual([])
  })

  it('costs an idle consumer that has claimed once only a rare keepalive', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = rig.queue(rig.backend(proxy.url))
    const waiting = followed(queue)
    await queue.enqueue('a', { id: 'a' })
    await rig.until('it is acked', async () => (await queue.stats()).ackedTotal === 1)
    const cost = await costOf(proxy, () => rig.pass(LEASE_MS))
    // The client renews a lease three times in its term.
    expect(proxy.messagesIn('Lease/LeaseKeepAlive')).toBe(3)
    expect(cost.calls).toBeLessThanOrEqual(callsOfWaiting(LEASE_MS))
    expect(proxy.count(ofMethod('Lease/LeaseGrant'))).toBe(0)
    await waiting.stop()
  })
})
