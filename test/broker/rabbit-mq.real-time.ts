/** The tests of the adapter for RabbitMQ, which run on each version of the server. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  BackendError,
  batch,
  bytes,
  consume,
  type Delivery,
  InvalidOptionError,
  mapPayload,
  merge,
  mergeMap,
  Outage,
  pipe,
  Queue,
  type QueueSource,
  RetryAfter,
  run,
  toQueue,
} from 'millrace'
import { brokerSource, rabbitMq } from 'millrace/broker'
import { memoryBackend } from 'millrace/memory'
import { BehaviorSubject } from 'rxjs'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { REAL_CLOCK } from '../../src/contract/runtime/clock.ts'
import { openRabbit } from '../support/broker/rigs/rabbit.ts'
import { numbers, type Rig } from '../support/broker/rigs/rig.ts'
import { clients } from '../support/clients/index.js'
import { startTcpProxy } from '../support/servers/tcp-proxy.ts'
import { gate, until } from '../support/wait.ts'
import { keepsOrder } from './order.real-time.ts'
import { runsPage } from './pages.real-time.ts'
import { runsPipelines } from './pipelines.real-time.ts'
import { givesUp, keepsPromises } from './promises.real-time.ts'
import { heedsDeliveryLimit } from './rabbit-mq-limit.real-time.ts'
import { givesBackInPause } from './rabbit-mq-pause.real-time.ts'
import { declareQueue } from './rabbit-mq-queue.ts'
import { answersRequests } from './rabbit-mq-requests.real-time.ts'

const QUORUM = { 'x-queue-type': 'quorum' }
const KINDS = { classic: {}, quorum: QUORUM }
const SINGLE = { 'x-single-active-consumer': true }
/** Longer than a wait of the source, after which a pushed message must still be there. */
const BUSY_MS = 1_500

const fails = () => Promise.reject(new Error('no'))
const quietly = { retry: () => 1, onFailure: () => {} }
const newQueue = (options = {}) => new Queue('dead', { backend: memoryBackend(), ...options })

export async function testRabbitMq(rig: Rig, major: number): Promise<void> {
  const { filled, port } = await keepsPromises(rig, ['classic', 'quorum'])
  const url = `amqp://127.0.0.1:${port}`
  const connection = await clients.connectAmqp(url, { recovery: { maxDelay: 300 }, noDelay: true })
  connection.on('error', () => {})
  afterAll(() => connection.close())

  const declare = declareQueue.bind(undefined, connection)

  givesUp(filled)
  // Without a delivery limit, RabbitMQ 3.10 requeues at the tail.
  const openQuorum = () => openRabbit(port, `quorum-${randomUUID()}`, { deliveryLimit: -1 }, { 'x-delivery-limit': 20 })
  // More than 32 messages need the pacing, which gives up on a slow disk. So only the tests of a release have so many.
  keepsOrder(openQuorum, major >= 4 ? 90 : 30)
  runsPipelines(openQuorum)
  // One version is enough, because each program costs a process.
  if (major === 3) runsPage('docs/manual/rabbitmq.md', async () => ({ AMQP_URL: url }))

  describe('the one subscription', () => {
    it.each([
      ['an auto-delete queue', {}, { autoDelete: true }],
      ['a quorum queue that allows one redelivery', { ...QUORUM, 'x-delivery-limit': 1 }, {}],
    ])('keeps the pushed messages of %s while a merged queue has the lanes', async (_, args, declared) => {
      const { sourceOf, subscribes } = await declare(numbers(30), args, declared)
      const other = newQueue()
      const attempts: number[] = []
      const work = async ({ queue, attempt }: Delivery<unknown>) => {
        if (queue === other.name) return sleep(BUSY_MS)
        if (attempts.push(attempt) === 5) await other.enqueueAll(numbers(4).map((payload) => ({ payload })))
      }
      const stop = new AbortController()
      const flow = pipe(merge([[sourceOf()], [other.source(), { weight: 1_000 }]]), mergeMap(work, 4))
      const working = run(flow, { signal: stop.signal, drainMs: BUSY_MS })
      await Promise.race([working, until('all messages have run', () => attempts.length === 30)])
      stop.abort()
      await working
      expect([new Set(attempts), subscribes.mock.calls.length]).toEqual([new Set([1]), 1])
    })

    it.each(Object.entries(KINDS))(
      'lets other messages of a %s queue pass those that wait for a retry',
      async (_, args) => {
        const { sourceOf, subscribes } = await declare(numbers(60), args)
        const work = ({ payload }: Delivery<number>) => payload < 50 && fails()
        const summary = await consume(sourceOf({ until: 'empty' }), work, {
          ...quietly,
          retry: () => 600_000,
          concurrency: 2,
        })
        expect([summary.requeued, summary.acked, subscribes.mock.calls.length]).toEqual([50, 10, 1])
      },
    )

    it.each(Object.entries(KINDS))('leaves the standby of a %s queue idle until the stop', async (_, args) => {
      const { sourceOf, subscribes } = await declare(numbers(12), { ...args, ...SINGLE })
      const [first, standby] = [sourceOf(), sourceOf()]
      const work = vi.fn(({ payload }: Delivery<number>) => sleep(payload === 1 ? BUSY_MS : 0))
      const takesOver = vi.fn()
      const working = run(pipe(first, mergeMap(work, 3, { ordered: true })))
      await until('the first worker runs', () => work.mock.calls.length > 0)
      const waiting = consume(standby, takesOver)
      await until('all messages have run', () => work.mock.calls.length + takesOver.mock.calls.length >= 12)
      await Promise.all([first.stop({ drainMs: BUSY_MS }), standby.stop(), working, waiting])
      expect([takesOver.mock.calls.length, subscribes.mock.calls.length]).toEqual([0, 2])
    })

    it('warns, and does not take the queue for empty, if retries fill the prefetch of a queue that allows no fetch', async () => {
      const { sourceOf, warnings, subscribes } = await declare(numbers(3), { ...QUORUM, ...SINGLE })
      const work = ({ payload, attempt }: Delivery<number>) => payload === 0 && attempt === 1 && fails()
      const summary = await consume(sourceOf({ until: 'empty' }), work, { ...quietly, retry: () => 2 * BUSY_MS })
      expect([summary.acked, subscribes.mock.calls.length]).toEqual([3, 1])
      expect(warnings).toContain('MILLRACE_BLOCKED')
    })

    it('does not take a silent server for an empty queue', async () => {
      const { name } = await declare(numbers(3))
      const network = await startTcpProxy(port)
      onTestFinished(() => network.stop())
      const far = await clients.connectAmqp(`amqp://127.0.0.1:${network.port}`, { noDelay: true })
      far.on('error', () => {})
      const adapter = rabbitMq(far, name)
      let [isSilent, silentWaits] = [false, 0]
      const receive: typeof adapter.receive = async (max, terms) => {
        const messages = await adapter.receive(max, terms)
        if (terms.waitMs > 0 && messages.length === 0 && isSilent && ++silentWaits === 2) network.resume()
        return messages
      }
      const silence = () => {
        if (!isSilent) network.hold()
        isSilent = true
      }
      const source = brokerSource(name, { ...adapter, receive }, { until: 'empty' })
      expect(await consume(source, silence)).toMatchObject({ acked: 3 })
    })

    it('fills a batch that is larger than the prefetch', async () => {
      const { sourceOf } = await declare(numbers(25))
      const sizes: number[] = []
      const source = sourceOf({ until: 'empty' }, { prefetch: 2 })
      await run(
        pipe(
          source,
          batch({ size: 25, withinMs: 600_000 }),
          mergeMap((all) => sizes.push(all.length), 1),
        ),
      )
      expect(sizes).toEqual([25])
    })

    it('takes as many messages as the worker has lanes, and none during a drain', async () => {
      const { sourceOf, ready } = await declare(numbers(20), QUORUM)
      const source = sourceOf()
      const mayEnd = gate()
      const work = vi.fn(() => mayEnd.promise)
      const working = consume(source, work, { concurrency: 5 })
      await until('all lanes work', () => work.mock.calls.length === 5)
      await expect.poll(ready).toBe(15)
      const stopping = source.stop({ drainMs: 600_000 })
      mayEnd.open()
      await Promise.all([stopping, working])
      const attempts: number[] = []
      await consume(sourceOf({ until: 'empty' }), ({ attempt }) => attempts.push(attempt), { concurrency: 5 })
      expect(attempts).toEqual(Array(15).fill(1))
    })

    it('sends no ack of a lost channel on the next channel', async () => {
      const { broker, left } = await filled(randomUUID(), 1)
      const terms = { leaseMs: 600_000, waitMs: 60_000, signal: new AbortController().signal }
      const [old] = await broker.receive(1, terms)
      await broker.close?.()
      await broker.receive(1, terms)
      expect(broker.ack(old?.receipt)).toBe(false)
      await broker.close?.()
      await expect.poll(left).toBe(1)
    })
  })

  describe('the prefetch', () => {
    it.each(Object.entries(KINDS))('of a %s queue grows with five subscriptions at most', async (_, args) => {
      const { sourceOf, subscribes } = await declare(numbers(600), args)
      const seen: string[] = []
      const flow = pipe(
        sourceOf({ until: 'empty' }),
        mapPayload((payload) => payload, { concurrency: 8, ordered: true }),
        batch({ size: 100, withinMs: 600_000 }),
        mergeMap((all) => seen.push(...all.map(({ payload, attempt }) => `${payload}/${attempt}`)), 1),
      )
      await run(flow)
      expect(Math.max(...subscribes.mock.results.map(({ value }) => value))).toBeLessThanOrEqual(5)
      expect(seen).toEqual(numbers(600).map((payload) => `${payload}/1`))
    })

    it('grows past the backlog of a key that cools down', async () => {
      const { sourceOf, fetches } = await declare(numbers(301), QUORUM)
      const source = sourceOf({ key: ({ payload }) => (payload < 300 ? 'limited' : 'other') })
      await consume(source, ({ key }) => {
        if (key === 'limited') throw new RetryAfter(600_000)
        void source.stop({ drainMs: BUSY_MS })
      })
      expect(fetches.mock.calls.length).toBeLessThan(100)
    })

    it('shrinks when pushed messages have waited for a minute, and costs none of them a delivery', async () => {
      const { sourceOf, pushes, confirmedCancels } = await declare(numbers(100), QUORUM)
      const { now } = REAL_CLOCK
      onTestFinished(() => void Object.assign(REAL_CLOCK, { now }))
      const lanes = new BehaviorSubject(10)
      const attempts: number[] = []
      const source = sourceOf({ leaseMs: 600_000 })
      async function work({ payload, attempt }: Delivery<number>): Promise<void> {
        lanes.next(1)
        attempts.push(attempt)
        if (payload === 20) {
          await until('30 messages have come', () => pushes.mock.calls.length >= 30)
          REAL_CLOCK.now = () => now() + 61_000
        }
        // Until RabbitMQ confirms the cancel, the adapter holds its acks back, and would fetch instead of getting a push.
        if (payload === 21) await until('the old subscription has ended', () => confirmedCancels.mock.calls.length > 0)
        if (payload === 50) void source.stop({ drainMs: BUSY_MS })
      }
      await run(pipe(source, mergeMap(work, lanes)))
      expect([attempts, pushes.mock.calls.length]).toEqual([Array(51).fill(1), 51])
    })
  })

  it.each(Object.entries(KINDS))('each lost channel costs a message of a %s queue one attempt', async (_, args) => {
    const { name } = await declare(['1'], args)
    const createChannel = vi.fn(() => connection.createChannel())
    const source = brokerSource(name, rabbitMq({ createChannel }, name, { deliveryLimit: -1 }), { onWarning() {} })
    const attempts: number[] = []
    await consume(source, async ({ attempt }) => {
      if (attempts.push(attempt) === 4) return void source.stop({ drainMs: BUSY_MS })
      await Promise.allSettled(createChannel.mock.settledResults.map(async ({ value }) => value.close()))
    })
    expect(attempts).toEqual([1, 2, 3, 4])
  })

  // RabbitMQ 3.10 has no timeout for a single queue.
  if (major >= 4)
    it.each([new RetryAfter(600_000), new Outage()])(
      'names the consumer timeout that the wait of a $name has outlasted, and counts an attempt',
      async (error) => {
        const { sourceOf } = await declare(['1'], { ...QUORUM, 'x-consumer-timeout': 1_000 })
        const warnings: string[] = []
        const source = sourceOf({ onWarning: ({ message }) => warnings.push(message) })
        const work = ({ attempt }: Delivery<number>) =>
          attempt === 1 ? Promise.reject(error) : void source.stop({ drainMs: BUSY_MS })
        expect(await consume(source, work, { outlastOutages: error instanceof Outage })).toMatchObject({ acked: 1 })
        // RabbitMQ 4.3 cancels the subscription, and names no time.
        expect(warnings).toContainEqual(
          expect.stringMatching(/consumer_timeout of 1000 ms|cancelled.*consumer_timeout/),
        )
      },
    )

  describe.each(Object.entries(KINDS))('the order of a %s queue', (_, args) => {
    const COUNT = 400
    type Book = (deliveries: Delivery<number> | Delivery<number>[]) => Promise<void>
    const stage = mapPayload((payload: number) => sleep(payload % 3, payload), { concurrency: 8, ordered: true })
    const FLOWS = Object.entries<(source: QueueSource<number>, book: Book) => Parameters<typeof run>[0]>({
      'a prefetch': (source, book) => pipe(source, mergeMap(book, 1, { prefetch: 10 })),
      'an ordered stage': (source, book) => pipe(source, stage, mergeMap(book, 1)),
      'a batch behind a stage': (source, book) =>
        pipe(source, stage, batch({ size: 50, withinMs: 20 }), mergeMap(book, 1)),
    })

    async function expectOrder(source: QueueSource<number>, flowOf: (typeof FLOWS)[number][1]): Promise<void> {
      const booked: number[] = []
      const allBooked = gate()
      const book: Book = async (deliveries) => {
        if (booked.push(...[deliveries].flat().map(({ payload }) => payload)) === COUNT) allBooked.open()
        await sleep(booked.length % 2)
      }
      const working = run(flowOf(source, book))
      await Promise.race([working, allBooked.promise])
      await Promise.all([source.stop(), working])
      expect(booked.filter((payload, index) => payload !== index)).toEqual([])
    }

    it.each(FLOWS)('holds through %s, whose messages RabbitMQ pushes', async (_, flowOf) => {
      const { sourceOf, fetches } = await declare(numbers(COUNT), args)
      await expectOrder(sourceOf(), flowOf)
      expect(fetches.mock.calls.length).toBeLessThan(COUNT / 10)
    })

    it.each(FLOWS)('holds through %s with a single active consumer, whose standby stays idle', async (_, flowOf) => {
      const { name, channel, sourceOf, subscribes } = await declare(numbers(COUNT), { ...args, ...SINGLE })
      const takesOver = vi.fn()
      let standby: Promise<unknown> | undefined
      await expectOrder(sourceOf(), (source, book) =>
        flowOf(source, async (deliveries) => {
          await book(deliveries)
          standby ??= channel.consume(name, takesOver)
          await standby
          expect(takesOver).not.toHaveBeenCalled()
        }),
      )
      expect(subscribes.mock.calls.length).toBeLessThanOrEqual(2)
    })

    it('holds while fetches add to a prefetch that the user has set too low', async () => {
      const { sourceOf, fetches, subscribes } = await declare(numbers(COUNT), args)
      await expectOrder(sourceOf({}, { prefetch: 2 }), FLOWS[0][1])
      expect([fetches.mock.calls.length > 0, subscribes.mock.calls.length]).toEqual([true, 1])
    })
  })

  heedsDeliveryLimit(connection, major)

  describe('poison', () => {
    it('does not stop the queue, also with 1,100 bodies that do not decode', async () => {
      const { sourceOf } = await declare([...Array(1_100).fill('text'), '1'])
      const source = sourceOf({ until: 'empty', leaseMs: 600_000 })
      expect(await consume(source, () => {}, { concurrency: 10 })).toMatchObject({ acked: 1 })
    })

    it('ends in the queue for all dead letters, also if it has outlived its workers', async () => {
      const { name, sourceOf, ready } = await declare(['1', 'text'], QUORUM)
      for (let kills = 0; kills < 2; kills += 1) {
        await expect.poll(ready).toBe(2)
        const doomed = await connection.createChannel()
        await new Promise((resolve) => doomed.consume(name, resolve))
        await doomed.close()
      }
      const to = newQueue({ codec: bytes() })
      const work = vi.fn()
      await consume(sourceOf({ until: 'empty', maxDeliveries: 2 }), work, { deadLetter: { to, all: true } })
      expect([work.mock.calls.length, (await to.stats()).ready, await ready()]).toEqual([0, 2, 0])
    })

    it('is not made of odd properties', async () => {
      const { name, channel, sourceOf } = await declare([])
      // Each byte that is no UTF-8 becomes three. The client sends only text, so the test changes the frame.
      const { muxer } = channel.connection
      const write = muxer.out.write.bind(muxer.out)
      const spoil = vi.spyOn(muxer.out, 'write').mockImplementation((frame: Buffer) => {
        const at = frame.indexOf('#'.repeat(250))
        return write(at < 0 ? frame : frame.fill(0xff, at, at + 250))
      })
      const odd = [
        { messageId: '#'.repeat(250) },
        { timestamp: 2 ** 62 },
        { headers: { 'x-delivery-count': 'x', a: [1] } },
      ]
      for (const properties of odd) channel.sendToQueue(name, Buffer.from('1'), properties)
      await channel.waitForConfirms().finally(() => spoil.mockRestore())
      const queue = newQueue()
      await toQueue(sourceOf({ until: 'empty' }), queue)
      expect(await queue.stats()).toMatchObject({ ready: 3 })
    })

    it('reaches maxDeliveries on a classic queue, also in equal messages and with a copied count', async () => {
      const { name, channel, sourceOf } = await declare(['1', '1', '1'])
      channel.sendToQueue(name, Buffer.from('2'), { headers: { 'x-delivery-count': 1 } })
      await channel.waitForConfirms()
      const source = sourceOf({ until: 'empty', maxDeliveries: 4 }, { deadLetters: 'reject' })
      const summary = await consume(source, fails, { ...quietly, concurrency: 3 })
      expect(summary).toMatchObject({ requeued: 12, deadLettered: 4 })
    })
  })

  answersRequests(connection)
  givesBackInPause(connection)

  describe('the source ends', () => {
    it('at its start on a stream', async () => {
      const { sourceOf } = await declare(['1'], { 'x-queue-type': 'stream' })
      const working = consume(sourceOf({ until: 'empty' }), fails)
      await expect(working).rejects.toThrow(InvalidOptionError)
      await expect(working).rejects.toThrow('a classic or a quorum queue')
    })

    it('when its queue is deleted', async () => {
      const { name, channel, sourceOf } = await declare(['1'])
      await expect(consume(sourceOf(), () => channel.deleteQueue(name))).rejects.toThrow(/refused.*no queue/)
    })

    it('when the server refuses the login', async () => {
      const createChannel = async () => (await clients.connectAmqp(url.replace('//', '//guest:wrong@'))).createChannel()
      await expect(consume(brokerSource('login', rabbitMq({ createChannel }, 'login')), fails)).rejects.toThrow(
        BackendError,
      )
    })

    it('when a connection without recovery has closed', async () => {
      const { name } = await declare(['1'])
      const plain = await clients.connectAmqp(url)
      await expect(consume(brokerSource(name, rabbitMq(plain, name)), () => plain.close())).rejects.toThrow(
        BackendError,
      )
    })
  })
}
