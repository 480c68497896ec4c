/** A network that cuts, delays or swallows data, and watches that die, while queues are at work. */
import { afterAll, describe, expect, it } from 'vitest'
import { expectStats } from '../../support/queues.ts'
import { pause } from '../../support/real-time.ts'
import { scaled } from '../../support/scale.ts'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { startRelay } from '../../support/servers/relay.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { ETCD } from '../../support/sources/etcd/outage-store.ts'
import { isTxn, Rig, unpolled, urlOf } from '../../support/sources/etcd/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { followed, idsOf } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'
import { describeNetworkOutages, expectWorkDespiteRefusals } from './network.real-time.ts'

ignoreStalls()

const server = await startEtcd()
afterAll(() => server.stop())

describeNetworkOutages(ETCD, server)

describe.concurrent('a half-open connection', () => {
  it('is found and replaced while a consumer only waits', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const relay = await rig.use(startRelay(server.port))
    // Neither a poll nor a renewal falls into the test, so only the pings of the connection can notice the silence.
    const queue = rig.queue(unpolled(rig.backend(urlOf(relay))), { leaseMs: 600_000 })
    const producer = rig.queue(rig.backend(server.url), {}, queue.name)
    const waiting = followed(queue)
    await producer.enqueue('a', { id: 'a' })
    await until('it is acked', () => waiting.acked() === 1)
    // Only the watch is still open.
    await queue.stats()
    await queue.stats()
    const made = relay.made
    expect(relay.deafen()).toBeGreaterThan(0)
    await producer.enqueue('b')
    await until('the next one is acked', () => waiting.acked() === 2)
    expect(relay.made).toBeGreaterThan(made)
    await waiting.stop()
    await expectStats(producer, { ackedTotal: 2, ready: 0, claimed: 0 })
  })
})

describe.concurrent('a member', () => {
  it.for([
    [14, 'etcdserver: leader changed', false],
    [14, 'etcdserver: request timed out', true],
    [14, 'etcdserver: no leader', false],
    [14, 'transport is closing', true],
    [8, 'etcdserver: too many requests', false],
    [4, 'context deadline exceeded', true],
    [1, 'context canceled', true],
    [13, 'stream terminated by RST_STREAM with error code: INTERNAL_ERROR', true],
    [14, 'etcdserver: server stopped', false],
  ] as const)(
    'that answers %i %s (after storing the change: %s) gets the request again',
    async ([code, message, ran], { onTestFinished }) => {
      const rig = new Rig(onTestFinished)
      const proxy = await rig.use(startEtcdProxy(server.port))
      await expectWorkDespiteRefusals(rig.queue(rig.backend(proxy.url)), (times) =>
        proxy.lie({ code, message, times, match: isTxn, ran }),
      )
    },
  )
})

// These keep the event loop busy, and an ack gives up after 5 s. So they run one by one, when the tests above have ended.
describe('a watch', () => {
  it('that would begin at a compacted revision begins at the present one, and misses or repeats nothing', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const own = await rig.use(startEtcd())
    const line = await rig.use(startTcpProxy(own.port))
    const queue = rig.queue(unpolled(rig.backend(urlOf(line))))
    const producer = rig.queue(rig.backend(own.url), {}, queue.name)
    const waiting = followed(queue)
    await producer.enqueue('first', { id: 'first' })
    await until('it has come', () => waiting.seen.length === 1)
    for (let round = 0; round < 3; round += 1) {
      await waiting.confirmed()
      await line.refuse()
      line.resetAll()
      for (const id of idsOf(20)) await producer.enqueue(id, { id: `${round}-${id}` })
      await own.gateway.compact()
      await line.accept()
      await until('all have come', () => waiting.seen.length === 1 + 20 * (round + 1))
    }
    // The watch works again.
    await producer.enqueue('last', { id: 'last' })
    await until('it has come', () => waiting.seen.length === 62)
    expect(new Set(waiting.seen).size).toBe(62)
    await waiting.stop()
  })

  it('that is cut again and again while it catches up with hundreds of changes misses nothing', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const own = await rig.use(startEtcd())
    const proxy = await rig.use(startEtcdProxy(own.port))
    const queue = rig.queue(unpolled(rig.backend(proxy.url)))
    const producer = rig.queue(rig.backend(own.url), {}, queue.name)
    const waiting = followed(queue)
    await until('it watches', () => proxy.messagesIn('Watch/Watch') > 0)
    const count = scaled(200)
    let isOver = false
    const cutting = (async () => {
      while (!isOver) {
        proxy.resetAll()
        await pause(40)
        // Otherwise a slow machine confirms no ack between two cuts.
        const handled = waiting.seen.length
        await queue.stats()
        await until('the acks so far are confirmed', () => waiting.acked() >= handled)
      }
    })()
    for (let from = 0; from < count; from += 2) {
      await producer.enqueueAll(idsOf(2).map((id) => ({ payload: id, id: `${from}-${id}` })))
    }
    await pause(500)
    isOver = true
    await cutting
    await until('all have come', () => waiting.seen.length === count)
    expect(waiting.seen.filter((each) => !each.endsWith(' 1'))).toEqual([])
    expect(new Set(waiting.seen).size).toBe(count)
    await waiting.stop()
  })
})
