/** A backend closes each connection that it opens. */
import { type Queue, run } from 'millrace'
import { Schedules } from 'millrace/workflow'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { withoutPoll } from '../../support/rig.ts'
import { named, startProxy } from '../../support/servers/proxy.ts'
import { type RedisServer, startRedis } from '../../support/servers/redis-server.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { backendByHand } from '../../support/sources/redis/harness.ts'
import { Rig } from '../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until, withoutTimers } from '../../support/wait.ts'
import { closeEarly, TARGETS } from './early-closes.ts'

ignoreStalls()

let server: RedisServer

beforeAll(async () => {
  server = await startRedis()
})

afterAll(() => server.stop())

const freshRig = () => new Rig(onTestFinished)

it('forty idle queues with their workers, and twenty schedules, need two connections', async () => {
  const rig = freshRig()
  const proxy = await rig.use(startProxy(server.port))
  const backend = rig.backend(proxy.url)
  const stop = new AbortController()
  const { signal } = stop
  const served = new Set<string>()
  const serve = ({ queue }) => served.add(queue)
  const queues = Array.from({ length: 40 }, () => rig.queue(backend))
  const schedules = new Schedules('application', { backend })
  const workers = [
    schedules.work({ signal }),
    ...queues.map((queue, n) =>
      n % 2 ? queue.work(serve, { signal }) : queue.runWorker(serve, { signal, handleSignals: false }),
    ),
  ]
  // Each schedule and each worker serves one message, so that all have opened what they need.
  for (const queue of queues.slice(0, 20)) await schedules.set(queue.name, queue, 'a', { everyMs: 200 })
  for (const queue of queues.slice(20)) await queue.enqueue('a')
  await until('each worker has had a message', () => served.size === 40)
  for (const queue of queues.slice(0, 20)) await schedules.set(queue.name, queue, 'a', { everyMs: 86_400_000 })
  for (const queue of queues) await expect.poll(() => queue.stats()).toMatchObject({ ready: 0, claimed: 0 })

  expect(proxy.connections).toBe(2)
  stop.abort()
  await Promise.all(workers)
})

describe('the connection for hints', () => {
  /** Fulfils a second after the end of a call that has listened to the hints of a queue. */
  async function afterOneCall() {
    const rig = freshRig()
    const proxy = await rig.use(startProxy(server.port))
    const { backend, clock } = backendByHand(proxy.url)
    const queue = rig.queue(withoutPoll(backend))
    const producer = rig.queue(rig.backend(server.url), {}, queue.name)
    const receiveLateMessage = async () => {
      proxy.forget()
      const receiving = queue.receive()
      await until('it subscribes', () => proxy.count(named('subscribe')) === 2)
      await producer.enqueue('a')
      expect(await (await receiving).ack()).toBe('settled')
      await until('its channels linger', () => clock.delays.includes(1_000))
      clock.advance(1_000)
      await until('it unsubscribes', () => proxy.count(named('unsubscribe')) === 2)
    }
    await receiveLateMessage()
    return { proxy, clock, queue, receiveLateMessage }
  }

  it.each<[string, (queue: Queue<string>) => Promise<unknown>]>([
    ['receive', async (queue) => Promise.all([queue.enqueue('a'), (await queue.receive()).ack()])],
    ['tryReceive', (queue) => queue.tryReceive()],
    ['outcome', (queue) => queue.outcome('late', { timeoutMs: 1 }).catch(() => {})],
  ])('serves a whole loop of %s', async (_, call) => {
    const rig = freshRig()
    let made = 0
    const proxy = await rig.use(startTcpProxy(() => ++made && server.port))
    const queue = rig.queue(backendByHand(`redis://127.0.0.1:${proxy.port}`).backend)
    await queue.enqueue('a', { id: 'late', delayMs: 3_600_000 })
    for (let count = 0; count < 50; count += 1) await call(queue)
    expect(made).toBe(2)
  })

  it('wakes the next call, and stays open while that call waits', async () => {
    const { proxy, clock, queue, receiveLateMessage } = await afterOneCall()
    clock.advance(2_999)
    await receiveLateMessage()
    const receiving = queue.receive()
    await queue.stats()
    expect(clock.delays).not.toContain(9_000)
    await queue.enqueue('b')
    expect(await receiving).toMatchObject({ payload: 'b' })
    expect(Math.max(...proxy.commands.map(({ connection }) => connection))).toBe(2)
  })

  it('closes 10 s after the last call, and the next call connects again', async () => {
    const { proxy, clock, receiveLateMessage } = await afterOneCall()
    expect([proxy.connections, clock.delays.at(-1)]).toEqual([2, 9_000])
    clock.advance(9_000)
    await until('only the connection for calls stays', () => proxy.connections === 1)
    await receiveLateMessage()
  })

  it('is made anew by the next call, if it was lost in between', async () => {
    const { proxy, clock, receiveLateMessage } = await afterOneCall()
    await server.command('CLIENT', 'KILL', 'TYPE', 'normal')
    await until('both connections have ended', () => proxy.connections === 0 && !clock.delays.includes(4_000))
    await receiveLateMessage()
  })
})

describe('closing', () => {
  it.each(TARGETS)('a backend made of %s leaves nothing open, at once or while it connects', async (_, target) => {
    await closeEarly(
      () => backendByHand(target(server)).backend,
      ({ clock }) => expect(clock).toMatchObject({ pending: 0 }),
    )
    // Only the client that sends the request is left.
    const clients = async () =>
      String(await server.command('CLIENT', 'LIST'))
        .trim()
        .split('\n').length
    await expect.poll(clients).toBe(1)
  })

  it('a queue does not wait for requests that have no connection yet', async () => {
    const rig = freshRig()
    const line = await rig.use(startTcpProxy(server.port))
    line.hold()
    const queue = rig.queue(rig.backend(`redis://127.0.0.1:${line.port}`))
    const enqueuing = queue.enqueue('a').catch(({ name }: Error) => name)
    await withoutTimers(() => queue.close())
    expect(await enqueuing).toBe('ClosedError')
  })

  it('a queue with an idle source waits for no timer, and leaves no connection', async () => {
    const rig = freshRig()
    const proxy = await rig.use(startProxy(server.port))
    const { backend, clock } = backendByHand(proxy.url)
    const queue = rig.queue(backend)
    const running = run(queue.source()).catch(({ name }: Error) => name)
    await queue.stats()
    await until('it waits on two connections', () => proxy.connections === 2)
    await withoutTimers(() => queue.close())
    expect(await running).toBe('ClosedError')
    await until('no connection stays', () => proxy.connections === 0)
    expect(clock.pending).toBe(0)
  })

  it('lets the next queue connect again, and closes that connection too', async () => {
    const rig = freshRig()
    const proxy = await rig.use(startProxy(server.port))
    const backend = rig.backend(proxy.url)
    for (let round = 0; round < 3; round += 1) {
      const queue = rig.queue(backend, {}, 'again')
      expect(await queue.enqueue('a')).toMatchObject({ status: 'enqueued' })
      expect(await (await queue.receive())?.ack()).toBe('settled')
      await queue.close()
      await until('no connection stays', () => proxy.connections === 0)
    }
  })
})
