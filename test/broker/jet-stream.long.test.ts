import { randomUUID } from 'node:crypto'
import { connect } from 'node:net'
import {
  BackendError,
  batch,
  consume,
  type Delivery,
  deadLetter,
  mapPayload,
  mergeMap,
  pipe,
  Queue,
  retryLater,
  run,
} from 'millrace'
import { brokerSource, jetStream } from 'millrace/broker'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { type NatsQueue, natsRig, openNats } from '../support/broker/rigs/nats.ts'
import { numbers } from '../support/broker/rigs/rig.ts'
import { clients } from '../support/clients/index.js'
import { block, pause } from '../support/real-time.ts'
import { startNats } from '../support/servers/nats.ts'
import { startSlowLink } from '../support/servers/slow-link.ts'
import { gate, until } from '../support/wait.ts'
import { keepsOrder } from './order.real-time.ts'
import { runsPage } from './pages.real-time.ts'
import { runsPipelines } from './pipelines.real-time.ts'
import { describeBlocked, givesUp, keepsPromises, LONG_LEASE_MS, SHORT_LEASE_MS } from './promises.real-time.ts'
import { consumeInTrace, traceparent } from './traces.real-time.ts'

const { filled, port } = await keepsPromises(natsRig)

const NANOS_PER_MS = 1_000_000
const untilEmpty = { until: 'empty' } as const
const fails = () => Promise.reject(new Error('no'))

async function open(stream: string, config = {}, through = port): Promise<NatsQueue> {
  const queue = await openNats(through, stream, LONG_LEASE_MS, config)
  onTestFinished(queue.close)
  return queue
}

givesUp(filled)
const openAny = () => openNats(port, randomUUID(), LONG_LEASE_MS)
keepsOrder(openAny, 30)
runsPipelines(openAny)
runsPage('docs/manual/nats.md', async () => ({ NATS_URL: `127.0.0.1:${port}` }))

it('refuses a lease that is longer than ack_wait', async () => {
  const { broker } = await filled('short', 1, SHORT_LEASE_MS)
  await expect(consume(brokerSource('short', broker), () => {})).rejects.toThrow(/leaseMs must be at most .* 3000 ms/)
})

it('fills large batches within tight limits of the consumer', async () => {
  const { broker, send } = await open('tight', { max_waiting: 1, max_batch: 5, max_ack_pending: 100 })
  await send(numbers(300))
  const flow = pipe(
    brokerSource('tight', broker, { ...untilEmpty, leaseMs: LONG_LEASE_MS, onWarning() {} }),
    mapPayload((payload) => payload, { concurrency: 8 }),
    batch({ size: 100, withinMs: LONG_LEASE_MS }),
    mergeMap(() => {}, 1),
  )
  expect(await run(flow)).toMatchObject({ acked: 300 })
})

it('ends with a BackendError when the connection has closed for good', async () => {
  const { broker, close } = await filled('closed', 1)
  await expect(consume(brokerSource('closed', broker), close)).rejects.toThrow(BackendError)
})

it('ends with a BackendError if its user may not pull', async () => {
  const user = '{ user: ada, password: test, permissions: { publish: { deny: "$JS.API.CONSUMER.MSG.NEXT.>" } } }'
  const server = await startNats(`no_auth_user: ada\nauthorization: { timeout: 100, users: [${user}] }`)
  onTestFinished(server.stop)
  const source = brokerSource('denied', (await open('denied', {}, server.port)).broker, { onWarning() {} })
  onTestFinished(async () => void (await source.stop()))
  await expect(consume(source, fails)).rejects.toThrow(/NATS refused .*Permissions Violation .*MSG.NEXT/)
})

describe('a message that JetStream has sent', () => {
  /** Sixteen messages take four seconds. */
  async function behindSlowLink(stream: string): Promise<{ near: NatsQueue; far: NatsQueue }> {
    const link = await startSlowLink(port, 400)
    onTestFinished(link.stop)
    const near = await open(stream)
    await near.send(numbers(16).map((body) => body.padEnd(100_000)))
    return { near, far: await open(stream, {}, link.port) }
  }

  it('is handled on a slow link, as the first attempt', async () => {
    const { far } = await behindSlowLink('slow')
    const attempts: number[] = []
    const source = brokerSource('slow', far.broker, untilEmpty)
    await consume(source, ({ attempt }) => attempts.push(attempt), { concurrency: 16 })
    expect(attempts).toEqual(Array(16).fill(1))
  })

  it('is released if it is still on a slow link at the stop', async () => {
    const { near, far } = await behindSlowLink('slow-stop')
    const source = brokerSource('slow', far.broker, { graceMs: 60_000 })
    const first = await consume(source, () => void source.stop(), { concurrency: 16 })
    await far.close()
    const rest = await consume(brokerSource('rest', near.broker, untilEmpty), () => {}, { concurrency: 16 })
    expect({ done: first.acked + rest.acked, abandoned: first.abandoned }).toEqual({ done: 16, abandoned: 0 })
  })

  it('is handled if the client cannot read its headers', async () => {
    const queue = await open('odd')
    const headers = 'NATS/1.0\r\nodd name: 1\r\n\r\n'
    const socket = connect(port, '127.0.0.1').resume()
    socket.write(`CONNECT {"headers":true}\r\nHPUB odd ${headers.length} ${headers.length + 1}\r\n${headers}7\r\n`)
    await expect.poll(queue.left).toBe(1)
    socket.destroy()
    const handle = vi.fn(({ payload, headers }) => ({ payload, headers }))
    await consume(brokerSource('odd', queue.broker, untilEmpty), handle)
    expect(handle).toHaveReturnedWith({ payload: 7, headers: { 'nats-subject': 'odd' } })
  })

  it('reaches the handler as delivery.raw, with each value of a header', async () => {
    const queue = await open('raw')
    const headers = clients.natsHeaders()
    for (const tag of ['a', 'b']) headers.append('tag', tag)
    await clients.jetstream(queue.connection).publish('raw', '1', { headers })
    const tags = vi.fn(({ raw }) => raw.headers.values('tag'))
    await consume(brokerSource('raw', queue.broker, untilEmpty), tags)
    expect(tags).toHaveReturnedWith(['a', 'b'])
  })
})

describeBlocked('a source that ends when its queue is empty', () => {
  it('handles a message that has come while a handler blocked the event loop', async () => {
    const [queue, producer] = [await open('blocks'), await open('blocks')]
    await queue.send(['0'])
    const handled: number[] = []
    async function handle({ payload }: Delivery<number>): Promise<void> {
      if (handled.push(payload) > 1) return
      // The other lane waits in a pull by then.
      await pause(300)
      producer.connection.publish('blocks', '1')
      await undefined
      block(3_500)
    }
    const source = brokerSource<number>('blocks', queue.broker, { ...untilEmpty, leaseMs: LONG_LEASE_MS })
    await consume(source, handle, { concurrency: 2 })
    expect([handled, await queue.left()]).toEqual([[0, 1], 0])
  })
})

describe('the settings of a consumer', () => {
  it('do not make the queue seem empty while its own message fills max_ack_pending', async () => {
    const queue = await open('one-by-one', { max_ack_pending: 1 })
    await queue.send(numbers(5))
    const source = brokerSource('one-by-one', queue.broker, { ...untilEmpty, onWarning() {} })
    expect(await consume(source, () => pause(100), { concurrency: 4 })).toMatchObject({ acked: 5 })
  })

  it('do not lengthen the delay of a retry by their backoff', async () => {
    const queue = await open('backoff', {
      backoff: [LONG_LEASE_MS * NANOS_PER_MS, 2 * LONG_LEASE_MS * NANOS_PER_MS],
      max_deliver: 9,
    })
    await queue.send(['1'])
    const source = brokerSource('backoff', queue.broker, { leaseMs: LONG_LEASE_MS })
    const times: number[] = []
    const handle = () => (times.push(performance.now()) < 3 ? fails() : void source.stop())
    await run(
      pipe(
        source,
        retryLater(() => 200),
        mergeMap(handle, 1),
      ),
    )
    expect(times[2] - times[1]).toBeGreaterThanOrEqual(200)
  })

  it('are refused if their backoff is shorter than any lease, and the error names the cause', async () => {
    const { broker } = await open('early', { backoff: [1_000 * NANOS_PER_MS], max_deliver: 9 })
    await expect(consume(brokerSource('early', broker), fails)).rejects.toThrow(
      /backoff of 1000 ms.* Remove the consumer's backoff/,
    )
  })

  it('are refused before the first delivery while max_deliver would lose messages', async () => {
    const { connection, send } = await open('lossy', { max_deliver: 3 })
    await send(['1'])
    const broker = jetStream(connection, { stream: 'lossy', consumer: 'worker' })
    const work = vi.fn(({ attempt }: Delivery<unknown>) => attempt)
    const start = () => consume(brokerSource('lossy', broker, untilEmpty), work)
    await expect(start()).rejects.toThrow(/after 3 deliveries.*deadLetter\(.*max_deliver.*'terminate'/)
    await (await clients.jetstreamManager(connection)).consumers.update('lossy', 'worker', { max_deliver: -1 })
    await start()
    expect(work).toHaveReturnedWith(1)
  })

  it("may have max_deliver with deadLetters: 'terminate'", async () => {
    const { broker, send } = await open('consent', { max_deliver: 3 })
    await send(['1'])
    expect(await consume(brokerSource('consent', broker, untilEmpty), () => {})).toMatchObject({ acked: 1 })
  })

  it('let deadLetter move a message before max_deliver ends its deliveries', async () => {
    const queue = await open('limit', { max_deliver: 3 })
    await queue.send(['1'])
    const to = new Queue('failed', { backend: memoryBackend() })
    const source = brokerSource(
      'limit',
      jetStream(queue.connection, { stream: 'limit', consumer: 'worker' }),
      untilEmpty,
    )
    await run(
      pipe(
        source,
        deadLetter({ to }),
        retryLater(() => 0),
        mergeMap(fails, 1),
      ),
    )
    expect(await to.tryTake()).toBe(1)
  })

  it('lose no message to three stops under deadLetter({ to }) and a max_deliver of 3', async () => {
    const { connection, send } = await open('stops', { max_deliver: 3 })
    await send(['1'])
    const to = new Queue('failed', { backend: memoryBackend() })
    for (const _ of Array(3)) {
      const source = brokerSource('stops', jetStream(connection, { stream: 'stops', consumer: 'worker' }), untilEmpty)
      const stop = () => source.stop({ drainMs: 0, graceMs: 0 })
      await run(pipe(source, deadLetter({ to }), mergeMap(stop, 1)))
    }
    expect(await to.tryTake()).toBe(1)
  })

  it('do not make a queue look empty that waits at max_ack_pending', async () => {
    const { connection, send } = await open('full', { max_ack_pending: 2 })
    await send(['{', '{', '1'])
    const warned = gate()
    const onWarning = ({ message }: Error) => message.includes('max_ack_pending of 2') && warned.open()
    const broker = jetStream(connection, { stream: 'full', consumer: 'worker' })
    const source = brokerSource('full', broker, { ...untilEmpty, leaseMs: LONG_LEASE_MS, onWarning })
    const working = consume(source, () => {})
    expect(await Promise.race([working, warned.promise])).toBeUndefined()
    await (await clients.jetstreamManager(connection)).consumers.update('full', 'worker', { max_ack_pending: 3 })
    expect(await working).toMatchObject({ acked: 1 })
  })
})

it('continues the trace of a request, and lets the handler reply to the subject in a header', async () => {
  const { broker, connection } = await open('requests')
  const replies = connection.subscribe('replies', { max: 1 })
  const sent = clients.natsHeaders()
  sent.set('replyTo', 'replies')
  sent.set('traceparent', traceparent)
  await clients.jetstream(connection, { timeout: LONG_LEASE_MS }).publish('requests', '21', { headers: sent })
  await consumeInTrace(broker, ({ payload, headers }) => connection.publish(headers['replyTo'], String(2 * payload)))
  const { value: reply } = await replies[Symbol.asyncIterator]().next()
  expect(reply.string()).toBe('42')
})

it('has one subscription from the start to the stop', async () => {
  const { broker, connection, send } = await open('leaves')
  await send(numbers(3))
  const subscribe = vi.spyOn(connection, 'subscribe')
  await consume(brokerSource('leaves', broker, untilEmpty), () => {})
  await until('the subscriptions have ended', () => subscribe.mock.results.every(({ value }) => value.isClosed()))
  expect(subscribe).toHaveBeenCalledOnce()
})
