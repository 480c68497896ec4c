/** Promises that are harder to keep on etcd than on the other backends. */
import { deadLetter, mergeMap, pipe, QueueFullError, run } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { DriverClient } from '../../support/driver-client.ts'
import { pause } from '../../support/real-time.ts'
import { scaled } from '../../support/scale.ts'
import { type SeenCall, startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { txnAsked } from '../../support/servers/etcd-wire.ts'
import { reservePort } from '../../support/servers/free-ports.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { isClaim, isTxn, urlOf } from '../../support/sources/etcd/rig.ts'
import { nameOf } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'
import { LEASE_MS, startHandRig } from './hand-rig.ts'

const { server, rig } = await startHandRig()

describe('ids', () => {
  it('are free again after the message was cancelled or has expired', async () => {
    const [queue] = rig.pair(server.url, { retention: { outcomesMs: 60_000 } })
    await queue.enqueue('old', { id: 'a', delayMs: 60_000 })
    expect(await queue.cancel('a')).toBe('cancelled')
    expect((await queue.enqueue('short', { id: 'a', ttlMs: 50 })).status).toBe('enqueued')
    await rig.pass(100)
    expect((await queue.enqueue('new', { id: 'a' })).status).toBe('enqueued')
    expect(await queue.tryTake()).toBe('new')
  })

  it('of waiting messages take a new payload with `replace`', async () => {
    const [queue, other] = rig.pair(server.url)
    await queue.enqueue('old', { id: 'a', delayMs: 60_000 })
    expect((await other.enqueue('new', { id: 'a', ifExists: 'replace' })).status).toBe('replaced')
    expect([await queue.tryTake(), await queue.tryTake()]).toEqual(['new', undefined])
  })

  it('and their outcomes are forgotten when the retention says so', async () => {
    const [queue, other] = rig.pair(server.url)
    await queue.enqueueAll(['a', 'b'].map((id) => ({ payload: id, id })))
    for (let left = 2; left > 0; left -= 1) await (await queue.tryReceive())?.ack()
    await queue.configure({ retention: { maxOutcomes: 0 } })
    expect(await other.outcome('a', { timeoutMs: 0 })).toEqual({ state: 'unknown' })
    expect((await other.enqueue('again', { id: 'a' })).status).toBe('enqueued')
  })

  it('are checked in the queue to which a message is forwarded', async () => {
    const backend = rig.backend(server.url)
    const [from, to] = [rig.queue<string>(backend), rig.queue<string>(backend)]
    await to.enqueue('first', { id: 'taken' })
    await from.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
    const [a, b] = [await from.tryReceive(), await from.tryReceive()]
    expect(
      await Promise.all([a?.forward(to, 'second', { id: 'taken' }), b?.forward(to, 'third', { id: 'free' })]),
    ).toEqual(['settled', 'settled'])
    expect([await to.tryTake(), await to.tryTake(), await to.tryTake()]).toEqual(['first', 'third', undefined])
  })
})

describe('a dead-letter queue', () => {
  it('takes equal ids from two processes at once, with large payloads', async () => {
    const payloads = ['first', 'second'].map((start) => start.padEnd(20_000, '.'))
    const letters = rig.queue<string>(rig.backend(server.url))
    const moving = payloads.map(async (payload) => {
      const backend = rig.backend(server.url)
      const queue = rig.queue<string>(backend)
      await queue.enqueue(payload, { id: 'same', key: 'k', priority: 7 })
      const to = rig.queue<string>(backend, {}, letters.name)
      const fail = () => Promise.reject(new RangeError('no'))
      await run(pipe(queue.source({ until: 'idle' }), deadLetter({ to, when: () => true }), mergeMap(fail, 1)))
      return queue.name
    })
    const names = await Promise.all(moving)
    const moved = [await letters.tryReceive(), await letters.tryReceive()]
    const origins = moved.map((letter) => letter?.headers?.['millrace-queue'])
    expect(origins.toSorted()).toEqual(names.toSorted())
    for (const [index, name] of origins.entries()) {
      const payload = payloads[names.indexOf(name as string)]
      const headers = { 'millrace-id': 'same', 'millrace-reason': 'RangeError: no', 'millrace-attempts': '1' }
      expect(moved[index]).toMatchObject({ payload, key: 'k', priority: 7, headers })
    }
  })
})

describe('a time to live', () => {
  it('ends for many messages at once, and a claim gets none of them', async () => {
    const [queue, other] = rig.pair(server.url)
    const batch = (ttlMs?: number) => Array.from({ length: 400 }, () => ({ payload: 'late', ...(ttlMs && { ttlMs }) }))
    await queue.enqueueAll(batch(300))
    await queue.enqueueAll(batch(300))
    await queue.enqueue('lasting')
    await rig.pass(600)
    const [one, another] = await rig.finish(Promise.all([queue.tryReceive(), other.tryTake()]))
    expect([one?.payload, another].filter((payload) => payload !== undefined)).toEqual(['lasting'])
  })
})

describe('leases', () => {
  it('of two extensions in one tick leave the claim live', async () => {
    const [queue, other] = rig.pair(server.url)
    await queue.enqueue('a')
    const delivery = await queue.receive()
    expect(await Promise.all([delivery?.extend(2 * LEASE_MS), delivery?.extend(2 * LEASE_MS)])).toEqual([
      'extended',
      'extended',
    ])
    expect(await delivery?.ack()).toBe('settled')
    await queue.close()
    expect(await other.tryReceive()).toBe(undefined)
    expect(await other.stats()).toMatchObject({ ready: 0, claimed: 0, ackedTotal: 1 })
  })

  it('end when the delivery and `peek` say so', async () => {
    const [queue, other] = rig.pair(server.url)
    await queue.enqueue('a')
    const delivery = await queue.receive()
    await delivery?.extend(600_000)
    const peeked = await other.peek({ state: 'claimed' })[Symbol.asyncIterator]().next()
    expect(peeked.value).toMatchObject({ leaseExpiresAt: delivery?.leaseExpiresAt })
    const leases = await Promise.all(
      (await server.gateway.leases()).map(async (id) => (await server.gateway.lease(id)).grantedS),
    )
    expect(Math.max(...leases)).toBe(601)
  })

  it('survive a cancel whose ack is answered only at the second try', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = rig.queue<string>(rig.backend(proxy.url))
    const other = rig.queue<string>(rig.backend(server.url), {}, queue.name)
    await queue.enqueue('a', { id: 'a' })
    const delivery = await queue.receive()
    expect(await other.cancel('a')).toBe('cancelling')
    await rig.until('the delivery is aborted', () => delivery?.signal.aborted === true)
    const { dropped } = proxy.dropReply({ match: isAck, loss: 'cut' })
    expect(await rig.finish(delivery?.ack('done'))).toBe('settled')
    await dropped
    expect(await other.outcome('a', { timeoutMs: 0 })).toEqual({ state: 'done', result: 'done' })
  })
})

describe('an ack of a live claim is settled', () => {
  it('when its answer was lost, and the server has no space for the repeat', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = rig.queue<string>(rig.backend(proxy.url))
    await queue.enqueue('a')
    const delivery = await queue.receive()
    let tries = 0
    const isRepeat = (call: SeenCall) => isAck(call) && ++tries > 1
    const { dropped } = proxy.dropReply({ match: isAck, loss: 'refusal' })
    proxy.lie({ match: isRepeat, code: 8, message: 'etcdserver: mvcc: database space exceeded' })
    expect(await rig.finish(delivery?.ack())).toBe('settled')
    await dropped
    expect(tries).toBe(2)
  })

  it('when the server has ended another lease of the same process', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = rig.queue<string>(rig.backend(proxy.url))
    await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
    const extended = await queue.tryReceive()
    await extended?.extend(2 * LEASE_MS)
    // The next claim needs the common lease. The extended claim has one of its own.
    const lie = proxy.lie({ match: isClaim, code: 5, message: 'etcdserver: requested lease not found' })
    const next = await queue.tryReceive()
    expect(lie.left).toBe(0)
    expect([await extended?.ack(), await next?.ack()]).toEqual(['settled', 'settled'])
  })
})

describe('a claim that another process has extended', () => {
  it('ends with the extension, although its holder is gone', async () => {
    const [queue] = rig.pair(server.url)
    await queue.enqueueAll(['extended', 'own'].map((id) => ({ payload: id, id })))
    const [holder, extender] = [rig.client(server.url, queue.name), rig.client(server.url, queue.name)]
    const claim = await holder.one()
    // The extender keeps a lease of the same length alive, for claims of its own.
    await extender.one({ leaseMs: 2_000 })
    expect(await extender.driver.renew([{ ...claim, leaseMs: 2_000 }])).toMatchObject([{ state: 'renewed' }])
    await holder.driver.close()
    // Time passes faster for the extender than for etcd, so it would renew a lease that it keeps alive.
    const isReady = () => rig.pass(500).then(async () => (await queue.explain('extended')).state === 'ready')
    await until('it is ready again', isReady)
  })
})

describe('a backend with several open queues', () => {
  it('revokes the lease of a queue when its last object closes', async () => {
    const backend = rig.backend(server.url)
    const [first, last] = [rig.queue(backend, {}, 'closing'), rig.queue(backend, {}, 'closing')]
    await Promise.all([rig.queue(backend).size(), first.enqueue('a')])
    const delivery = await last.receive()
    await first.close()
    expect(await delivery?.ack()).toBe('settled')
    const markers = () => server.gateway.count('millrace/closing/w/lease/')
    expect(await markers()).toBe(1)
    await last.close()
    await until('the lease is gone', async () => (await markers()) === 0)
  })
})

describe('a transaction', () => {
  it('is never too large for what is stored', async () => {
    const [queue] = rig.pair(server.url, { maxDeliveries: 6 })
    const reason = 'é'.repeat(12_000)
    // All their errors together are too large for one request.
    await queue.enqueueAll(Array.from({ length: 100 }, (_, payload) => ({ payload: String(payload) })))
    for (let attempt = 1; attempt <= 4; attempt += 1) {
      const deliveries = await Promise.all(Array.from({ length: 100 }, () => queue.receive()))
      await Promise.all(deliveries.map((delivery) => delivery?.requeue({ reason, delayMs: 500 })))
      await rig.pass(600)
    }
    await queue.enqueue('one more')
    let handled = 0
    for (; await queue.tryTake(); handled += 1);
    expect(handled).toBe(101)
  })

  it('that has no room for the result of one ack confirms the other acks of its tick', async () => {
    const [queue] = rig.pair(server.url)
    await queue.enqueueAll([{ payload: 'large' }, { payload: 'plain' }])
    const [large, plain] = [await queue.receive(), await queue.receive()]
    const answers = await Promise.all([large?.ack('x'.repeat(1_500_000)).catch(nameOf), plain?.ack().catch(nameOf)])
    expect(answers).toEqual(['LimitError', 'settled'])
  })

  it('that refuses one request stores the others of its tick', async () => {
    const [queue] = rig.pair(server.url, { limits: { maxLength: 2 } })
    const enqueued = await Promise.allSettled(['a', 'b', 'c'].map((id) => queue.enqueue(id, { id })))
    expect(enqueued.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected'])
    expect((enqueued[2] as PromiseRejectedResult).reason).toBeInstanceOf(QueueFullError)
  })

  it('grants no claim after a pause was confirmed', async () => {
    const [queue, other] = rig.pair(server.url)
    await queue.enqueueAll(Array.from({ length: 100 }, () => ({ payload: 'a' })))
    for (let round = 0; round < scaled(32); round += 1) {
      const pausing = queue.pause()
      // The claim is planned before, while and after the pause is stored.
      if (round % 4 > 0) await pause((round % 4) - 1)
      const claiming = other.tryReceive()
      await pausing
      const { claimed } = await queue.stats()
      const delivery = await claiming
      expect((await queue.stats()).claimed).toBe(claimed)
      expect(claimed).toBe(delivery ? 1 : 0)
      await delivery?.release()
      await queue.resume()
    }
  })

  it('that a close interrupts reports whether it was stored', async () => {
    const [queue, other] = rig.pair(server.url)
    const enqueuing = Array.from({ length: 100 }, (_, index) => queue.enqueue('x', { id: `m${index}` }))
    const [outcomes] = await Promise.all([Promise.allSettled(enqueuing), queue.close()])
    const stored = await Promise.all(outcomes.map((_, index) => other.outcome(`m${index}`, { timeoutMs: 0 })))
    expect(stored.map(({ state }) => state)).toEqual(
      outcomes.map(({ status }) => (status === 'fulfilled' ? 'pending' : 'unknown')),
    )
  })

  it('that is on its way at a close gets its answer', async () => {
    const [queue, other] = rig.pair(server.url)
    // Before the first answer of the store, a close refuses the enqueues without sending them.
    await queue.size()
    await Promise.all([...Array.from({ length: 100 }, () => queue.enqueue('x')), queue.close()])
    expect(await other.stats()).toMatchObject({ ready: 100 })
  })
})

describe('a server that is down from the start', () => {
  it('is named in the error of a receive, at its timeout', async () => {
    const closed = await reservePort()
    onTestFinished(closed.release)
    const queue = rig.queue(rig.backend(urlOf(closed)))
    const receiving = queue.receive({ timeoutMs: 300 }).catch(String)
    await rig.pass(300)
    expect(await receiving).toContain(`ECONNREFUSED 127.0.0.1:${closed.port}`)
    const closing = queue.close()
    await rig.pass(5_000)
    await closing
  })
})

describe('a server that falls silent', () => {
  it('lets a close end, also under the fake timers of a test runner', async () => {
    const line = await rig.use(startTcpProxy(server.port))
    const { driver } = new DriverClient(etcdBackend({ hosts: urlOf(line) }), 'faked')
    await driver.configure({ maxDeliveries: 1 })
    line.hold()
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    driver.stats().catch(() => {})
    await driver.close()
  })
})

function isAck(call: SeenCall): boolean {
  return isTxn(call) && txnAsked(call.request).puts.some(({ key }) => key.includes('/m/'))
}
