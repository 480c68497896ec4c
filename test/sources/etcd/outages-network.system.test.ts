/** A network that cuts, delays or swallows data, and watches that die, while queues are at work. */
import type { Queue } from 'millrace'
import { afterAll, describe, expect, it } from 'vitest'
import { expectStats } from '../../support/queues.js'
import { pause, timed, within } from '../../support/real-time.js'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.js'
import { startEtcd } from '../../support/servers/etcd-server.js'
import { startRelay } from '../../support/servers/relay.js'
import { startTcpProxy } from '../../support/servers/tcp-proxy.js'
import { followed, idsOf } from '../../support/traffic.js'
import { until } from '../../support/wait.js'
import { IS_WHOLE } from '../../support/whole.js'
import { describeNetworkOutages, expectWorkDespiteRefusals } from '../outages/network.system.js'
import { ETCD } from './outage-store.js'
import { isTxn, Rig, urlOf } from './rig.js'

const server = await startEtcd()
afterAll(() => server.stop())

describeNetworkOutages(ETCD, server)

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

/** A message that comes within this time was not found by the poll of {@link seldomPolled}. */
const LONG_BEFORE_A_POLL_MS = 15_000

/** Makes a queue that is polled only every 32 s, because 16 queues share the poll. */
function seldomPolled(rig: Rig, url: string): Queue<string> {
  const backend = rig.backend(url)
  for (let count = 0; count < 15; count += 1)
    rig
      .queue(backend)
      .source()
      .subscribe({ error: () => {} })
  return rig.queue(backend)
}

describe.concurrent('a half-open connection', () => {
  it('is found and replaced within seconds, while a consumer only waits', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const relay = await rig.use(startRelay(server.port))
    const queue = seldomPolled(rig, urlOf(relay))
    const producer = rig.queue(rig.backend(server.url), {}, queue.name)
    const waiting = followed(queue)
    await producer.enqueue('a', { id: 'a' })
    // Only the watch is still open.
    await until('it is acked', () => waiting.events.some(({ type }) => type === 'settled'))
    await queue.stats()
    await queue.stats()
    const made = relay.made
    expect(relay.deafen()).toBeGreaterThan(0)
    const tookMs = await timed(async () => {
      await producer.enqueue('b', { id: 'b' })
      await within(ETCD.withinMs.replacingHalfOpen, 'it has come', () => waiting.seen.length === 2)
    })
    expect(tookMs).toBeLessThan(ETCD.withinMs.replacingHalfOpen)
    expect(relay.made).toBeGreaterThan(made)
    await waiting.stop()
    await expectStats(producer, { ackedTotal: 2, ready: 0, claimed: 0 })
  })
})

// These keep the event loop busy, so they begin when the tests above have ended.
describe('a watch', () => {
  it.concurrent('that dies while a consumer waits is opened again, and the messages of the gap are read', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = seldomPolled(rig, proxy.url)
    const producer = rig.queue(rig.backend(server.url), {}, queue.name)
    const waiting = followed(queue)
    await until('it watches', () => proxy.messagesIn('Watch/Watch') > 0)
    await pause(500)
    for (let round = 0; round < 6; round += 1) {
      if (round % 2 === 0) proxy.resetAll()
      const putting = producer.enqueue('a', { id: `a${round}` })
      if (round % 2 === 1) proxy.resetAll()
      await putting
      await within(LONG_BEFORE_A_POLL_MS, 'it has come', () => waiting.seen.length === round + 1)
      await pause(300)
    }
    await waiting.stop()
    await expectStats(producer, { ackedTotal: 6, ready: 0, claimed: 0 })
  })

  it.concurrent('that would begin at a compacted revision begins at the present one, and misses or repeats nothing', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const own = await rig.use(startEtcd())
    const line = await rig.use(startTcpProxy(own.port))
    const queue = seldomPolled(rig, urlOf(line))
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
      await within(LONG_BEFORE_A_POLL_MS, 'all have come', () => waiting.seen.length === 1 + 20 * (round + 1))
    }
    // The watch works again.
    await producer.enqueue('last', { id: 'last' })
    await within(LONG_BEFORE_A_POLL_MS, 'it has come', () => waiting.seen.length === 62)
    expect(new Set(waiting.seen).size).toBe(62)
    await waiting.stop()
  })

  it.concurrent('that is cut again and again while it catches up with hundreds of changes misses nothing', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const own = await rig.use(startEtcd())
    const proxy = await rig.use(startEtcdProxy(own.port))
    const queue = seldomPolled(rig, proxy.url)
    const producer = rig.queue(rig.backend(own.url), {}, queue.name)
    const waiting = followed(queue)
    await until('it watches', () => proxy.messagesIn('Watch/Watch') > 0)
    // In a whole run, these are more revisions than the server sends at once.
    const count = IS_WHOLE ? 2_400 : 200
    let isOver = false
    const cutting = (async () => {
      while (!isOver) {
        proxy.resetAll()
        await pause(40)
        // Otherwise a slow machine confirms no ack between two cuts.
        await queue.stats()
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

  it.concurrent('whose server stays away lets a receive reject at its timeout', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const own = await rig.use(startEtcd())
    const queue = rig.queue(rig.backend(own.url))
    const receiving = queue.receive({ timeoutMs: 5_000 }).catch(({ name }: Error) => name)
    await until('it waits', async () => (await own.gateway.watchers()) > 0)
    await own.kill()
    const tookMs = await timed(async () => expect(await receiving).toBe('BackendUnavailableError'))
    expect(tookMs).toBeLessThan(8_000)
  })
})
