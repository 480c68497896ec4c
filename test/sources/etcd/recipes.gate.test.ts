/** The three classic kinds of queues, with the public API only. */
import { type Delivery, deadLetter, InvalidOptionError, mergeMap, pipe, retryLater, run } from 'millrace'
import { describe, expect, it } from 'vitest'
import { eventsOf } from '../../support/events.ts'
import { expectStats } from '../../support/queues.ts'
import { type EtcdProxy, startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { revokeLeases } from '../../support/sources/etcd/rig.ts'
import { startHandRig } from './hand-rig.ts'

const { server, rig } = await startHandRig()

describe('a FIFO queue with at-most-once take', () => {
  it('takes messages in the order of their enqueues, and then finds the queue empty', async () => {
    const [producer, taker] = rig.pair(server.url)
    for (const payload of ['a', 'b', 'c']) await producer.enqueue(payload)
    expect([await taker.tryTake(), await taker.tryTake(), await taker.tryTake(), await taker.tryTake()]).toEqual([
      'a',
      'b',
      'c',
      undefined,
    ])
    await expectStats(producer, { ackedTotal: 3, ready: 0, claimed: 0 })
  })

  it('takes nothing after an abort', async () => {
    const [producer, taker] = rig.pair(server.url)
    const cancel = new AbortController()
    const taking = taker.take({ signal: cancel.signal })
    await rig.pass(100)
    cancel.abort()
    await expect(taking).rejects.toMatchObject({ name: 'AbortError' })
    await producer.enqueue('a')
    expect(await taker.tryTake()).toBe('a')
  })

  it('drops the messages of a consumer that dies, and delivers them to nobody else', async () => {
    const [producer, taker] = rig.pair(server.url)
    await producer.enqueue('a')
    expect(await producer.take()).toBe('a')
    const taking = taker.take({ timeoutMs: 300 })
    await rig.pass(300)
    expect(await taking).toBe(undefined)
    await expectStats(taker, { ready: 0, claimed: 0, dead: 0, enqueuedTotal: 1 })
  })
})

describe('a priority queue', () => {
  it('delivers the lowest number first, and equal priorities in the order of arrival', async () => {
    const [producer, taker] = rig.pair(server.url)
    const entries = [
      ['x', 65_535],
      ['c', 7],
      ['a', 0],
      ['d', 7],
      ['b', 0],
      ['y', 65_535],
      ['m', 256],
      ['l', 255],
    ] as const
    for (const [payload, priority] of entries) await producer.enqueue(payload, { priority })
    const taken: (string | undefined)[] = []
    for (let left = entries.length; left > 0; left -= 1) taken.push(await taker.take())
    expect(taken.join('')).toBe('abcdlmxy')
  })

  it.each([-1, 65_536, 1.5, Number.NaN, Number.POSITIVE_INFINITY])(
    'refuses priority %d before any I/O',
    async (priority) => {
      const proxy = await rig.use(startEtcdProxy(server.port))
      const queue = rig.queue(rig.backend(proxy.url))
      await expect(queue.enqueue('a', { priority })).rejects.toBeInstanceOf(InvalidOptionError)
      await expect(queue.enqueue('a', { priority })).rejects.toMatchObject({
        field: 'enqueue.priority',
        value: priority,
      })
      expect(proxy.count()).toBe(0)
    },
  )
})

describe('a work queue', () => {
  it('claims, retries with a delay, and moves a message to the dead letters after the last attempt', async () => {
    const [producer, worker] = rig.pair(server.url, { maxDeliveries: 3 })
    await producer.enqueueAll([
      { payload: 'good', id: 'good' },
      { payload: 'bad', id: 'bad' },
    ])
    const attempts: string[] = []
    const running = run(
      pipe(
        worker.source({ until: 'idle' }),
        retryLater({ baseMs: 50 }),
        mergeMap(({ payload, attempt }: Delivery<string>) => {
          attempts.push(`${payload} ${attempt}`)
          if (payload === 'bad') throw new Error('no')
        }, 2),
      ),
    )
    const summary = await rig.finish(running)
    expect(attempts.sort()).toEqual(['bad 1', 'bad 2', 'bad 3', 'good 1'])
    expect(summary).toMatchObject({ acked: 1, requeued: 2, deadLettered: 1 })
    const letters: unknown[] = []
    for await (const { id, payload, reason, attempts: made } of producer.deadLetters)
      letters.push([id, payload, reason, made])
    expect(letters).toEqual([['bad', 'bad', expect.stringContaining('no'), 3]])
    expect([await producer.deadLetters.requeue('bad'), await producer.deadLetters.requeue('bad')]).toEqual([
      true,
      false,
    ])
    expect(await worker.receive()).toMatchObject({ id: 'bad', attempt: 1 })
  })

  it('moves a message to a dead-letter queue at once when a policy says that it is hopeless', async () => {
    const [producer, worker] = rig.pair(server.url)
    const hopeless = rig.queue(rig.backend(server.url))
    await producer.enqueue('bad', { id: 'bad' })
    await run(
      pipe(
        worker.source({ until: 'idle' }),
        deadLetter({ to: hopeless, when: () => true }),
        mergeMap(() => {
          throw new Error('never')
        }, 1),
      ),
    )
    expect(await hopeless.receive()).toMatchObject({ payload: 'bad' })
  })

  it('reports what happens to its lease', async () => {
    const queue = rig.queue(rig.backend(server.url))
    await queue.enqueue('a', { id: 'a' })
    const source = queue.source()
    const events = eventsOf(source)
    const reasons: unknown[] = []
    const begin = (delivery: Delivery<string>) => {
      delivery.signal.addEventListener('abort', () => reasons.push(delivery.signal.reason.why))
      if (delivery.attempt === 2) void delivery.ack()
    }
    source.subscribe({ next: begin, error: () => {} })
    await rig.until(
      'it is claimed',
      async () => (await server.gateway.leases()).length > 0 && events.some(({ type }) => type === 'delivered'),
    )
    await revokeLeases(server)
    await rig.until('the source reports the lost lease', () =>
      events.some(({ type }) => type === 'lease-expired' || type === 'lease-lost'),
    )
    await rig.until('it has come again', async () => (await queue.stats()).ackedTotal === 1)
    expect(reasons).toHaveLength(1)
    await source.stop()
  })

  it('leaves nothing in etcd except the numbers and outcomes', async () => {
    await server.gateway.deletePrefix()
    const queue = rig.queue<string>(rig.backend(server.url), { retention: { outcomesMs: 0, maxOutcomes: 0 } })
    const secret = 'the payload of it'
    for (let round = 0; round < 5; round += 1) {
      await queue.enqueue(secret, { id: `secret-${round}` })
      expect(await (await queue.receive())?.ack()).toBe('settled')
    }
    await queue.close()
    const left = await server.gateway.list()
    expect(
      left.filter(({ key, value }) => key.includes('secret') || value.includes(secret)).map(({ key }) => key),
    ).toEqual([])
    expect(left.length).toBeLessThan(12)
    expect(await server.gateway.leases()).toEqual([])
  })

  it('writes a payload once, however often its message is claimed and released', async () => {
    const proxy: EtcdProxy = await rig.use(startEtcdProxy(server.port))
    const queue = rig.queue<string>(rig.backend(proxy.url))
    const payload = `mark-${'x'.repeat(20_000)}`
    await queue.enqueue(payload)
    for (let round = 0; round < 3; round += 1) expect(await (await queue.receive())?.requeue()).toBe('settled')
    expect(await (await queue.receive())?.ack()).toBe('settled')
    const carrying = proxy.calls.filter(({ request }) => request.includes('mark-xxx'))
    expect(carrying).toHaveLength(1)
  })
})
