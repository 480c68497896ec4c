/** The cost of messages in calls to the server. Calls take most of the time, and can be counted exactly. */
import { mergeMap, pipe, type Queue, run } from 'millrace'
import { beforeEach, describe, expect, it } from 'vitest'
import { expectStats } from '../../support/queues.ts'
import { type EtcdProxy, startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { isUnary } from '../../support/sources/etcd/rig.ts'
import { until } from '../../support/wait.ts'
import { startHandRig } from './hand-rig.ts'

/** Calls that a queue object makes once: for a lease, the head, the other sessions, and the number of outcomes. */
const TO_BEGIN = 8

const { server, rig } = await startHandRig()
let proxy: EtcdProxy

beforeEach(async () => {
  proxy = await rig.use(startEtcdProxy(server.port))
})

/** Makes two objects of one queue. The test counts only the calls of the first. */
async function both() {
  const backend = rig.backend(proxy.url)
  const counted = rig.queue<number>(backend)
  const other = rig.queue<number>(rig.backend(server.url), {}, counted.name)
  await counted.size()
  await other.size()
  return { backend, counted, other }
}

async function callsOf(work: () => PromiseLike<unknown>): Promise<number> {
  const before = proxy.count(isUnary)
  await work()
  return proxy.count(isUnary) - before
}

/** Handles so many messages with so many handlers. */
async function handle(queue: Queue<number>, count: number, lanes: number): Promise<void> {
  const stop = new AbortController()
  let left = count
  const handler = async () => {
    left -= 1
    if (left === 0) stop.abort()
  }
  await run(pipe(queue.source(), mergeMap(handler, lanes)), { signal: stop.signal })
}

const entries = (count: number) => Array.from({ length: count }, (_, payload) => ({ payload }))

describe('the number of calls to etcd', () => {
  it.each([1, 10, 100])('is one for the claims and the previous acks of %d handlers', async (lanes) => {
    const { counted, other } = await both()
    for (let turn = 0; turn < 12; turn += 1) await other.enqueueAll(entries(lanes))
    expect(await callsOf(() => handle(counted, lanes * 12, lanes))).toBeLessThanOrEqual(12 + 1 + TO_BEGIN)
    await expectStats(other, { ackedTotal: lanes * 12, ready: 0, claimed: 0 })
  })

  it('does not grow when old outcomes have to be deleted', async () => {
    const { counted, other } = await both()
    await other.configure({ retention: { maxOutcomes: 10 } })
    for (let turn = 0; turn < 3; turn += 1) await other.enqueueAll(entries(500))
    expect(await callsOf(() => handle(counted, 1_500, 100))).toBeLessThanOrEqual(15 + 1 + TO_BEGIN)
    expect(await server.gateway.count(`millrace/${counted.name}/m/`)).toBeLessThan(1_000)
  })

  it('is one for a claim and one for an ack when a consumer waits for a message, and none for the empty queue', async () => {
    const { counted, other } = await both()
    const handled: number[] = []
    const stop = new AbortController()
    const running = run(
      pipe(
        counted.source(),
        mergeMap(async ({ payload }) => void handled.push(payload), 1),
      ),
      { signal: stop.signal },
    )
    const calls = await callsOf(async () => {
      for (let payload = 0; payload < 10; payload += 1) {
        await other.enqueue(payload)
        await rig.until('it is acked', async () => (await other.stats()).ackedTotal === payload + 1)
      }
    })
    stop.abort()
    await running
    expect(handled).toEqual(entries(10).map(({ payload }) => payload))
    expect(calls).toBeLessThanOrEqual(2 * 10 + TO_BEGIN)
  })

  it('is one for an enqueue of a steady producer, although another client changes the queue each time', async () => {
    const { counted, other } = await both()
    const calls: number[] = []
    while (calls.length < 30) {
      await rig.finish(other.enqueue(0))
      await rig.finish(other.size())
      calls.push(await callsOf(() => rig.finish(counted.enqueue(1))))
    }
    expect(calls).toContain(1)
  })

  it('is one for an enqueue, and two when another client has changed the queue', async () => {
    const { counted, other } = await both()
    expect(await callsOf(() => counted.enqueue(0))).toBe(1)
    await other.enqueue(1)
    await counted.enqueue(2)
    await other.enqueue(3)
    expect(await callsOf(() => counted.enqueue(4))).toBe(2)
    expect(await callsOf(() => counted.enqueue(5))).toBe(1)
    const received: (number | undefined)[] = []
    for (let left = 6; left > 0; left -= 1) received.push(await other.tryTake())
    expect(received).toEqual([0, 1, 2, 3, 4, 5])
  })

  it('is one for a forward', async () => {
    const { backend, counted } = await both()
    const to = rig.queue<number>(backend)
    await counted.enqueueAll(entries(4))
    const first = await counted.tryReceive()
    expect(await first?.forward(to, 0)).toBe('settled')
    for (const target of [to, counted]) {
      const delivery = await counted.tryReceive()
      expect(await callsOf(async () => expect(await delivery?.forward(target, 1)).toBe('settled'))).toBe(1)
    }
    await expectStats(to, { ready: 2, enqueuedTotal: 2 })
    await expectStats(counted, { ready: 2, forwardedTotal: 3, claimed: 0 })
  })

  it('is one each for stats, an idle sweep, an open and a close, and three for an outcome', async () => {
    const { counted, other } = await both()
    await other.enqueue(1)
    expect(await callsOf(() => counted.stats())).toBe(1)
    await counted.enqueue(2, { id: 'mine' })
    for (let left = 2; left > 0; left -= 1) await (await other.tryReceive())?.ack()
    // The first call sends one request more than later ones. A sweep follows each call.
    await counted.outcome('mine')
    expect(await callsOf(() => counted.outcome('mine'))).toBeLessThanOrEqual(3 + 1)
    expect(await callsOf(() => counted.close())).toBe(1)
    await expectStats(other, { enqueuedTotal: 2, ackedTotal: 2 })

    const driver = rig.backend(proxy.url).open(counted.name, { close: async () => {} })
    expect(await callsOf(() => driver.settings({}))).toBe(1)
    await driver.sweep(100)
    expect(await callsOf(() => driver.sweep(100))).toBe(1)
    expect(await callsOf(() => driver.close())).toBe(0)
  })
})

describe('the end of a watch', () => {
  it('disturbs neither the other calls nor the connection', async () => {
    const { counted, other } = await both()
    for (let payload = 0; payload < 10; payload += 1) {
      // Each `take` opens a watch, and closes it at the end.
      const taking = counted.take()
      await other.enqueue(payload)
      expect(await rig.finish(taking)).toBe(payload)
      await Promise.all([counted.stats(), counted.stats()])
    }
    // At most one connection for the calls, and one for each kind of stream.
    expect(new Set(proxy.calls.map(({ connection }) => connection)).size).toBeLessThanOrEqual(3)
    await until('no call is left', () => proxy.count((call) => isUnary(call) && call.open) === 0)
  })
})

describe('what a queue object remembers', () => {
  it('does not make it refuse a forward when there is room again', async () => {
    const { backend, counted } = await both()
    const there = rig.queue<number>(rig.backend(server.url), { limits: { maxLength: 1 } })
    const to = rig.queue<number>(backend, {}, there.name)
    await there.size()
    await counted.enqueueAll(entries(4))
    const forwarded = async (payload: number) => (await counted.tryReceive())?.forward(to, payload)
    expect(await forwarded(1)).toBe('settled')
    await there.configure({ limits: { maxLength: 3 } })
    expect(await forwarded(2)).toBe('settled')
    await there.configure({ limits: { maxLength: 3, maxPayloadBytes: 1 } })
    await expect(forwarded(33)).rejects.toThrow('maxPayloadBytes')
    await there.configure({ limits: { maxLength: 3, maxPayloadBytes: 100 } })
    expect(await forwarded(33)).toBe('settled')
    await expectStats(there, { ready: 3 })
  })

  it('is deleted from etcd when the queue closes', async () => {
    const { counted, other } = await both()
    for (const queue of [counted, other]) await queue.enqueue(1)
    await Promise.all([counted.close(), other.close()])
    expect(await server.gateway.keys(`millrace/${counted.name}/s/`)).toEqual([])
  })
})
