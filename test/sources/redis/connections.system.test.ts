/** The cost of waiting, and the recovery from a lost hint. */
import type { Delivery, Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { expectStats } from '../../support/queues.js'
import { pause, within } from '../../support/real-time.js'
import { named, startProxy } from '../../support/servers/proxy.js'
import { startRedis } from '../../support/servers/redis-server.js'
import { until } from '../../support/wait.js'
import { isScript, Rig } from './rig.js'

const BLOCKING = named('blpop', 'brpop', 'blmove', 'brpoplpush', 'blmpop', 'bzpopmin', 'bzpopmax', 'bzmpop', 'xread')

describe.concurrent('waiting', () => {
  it('of 200 sources on 20 queues costs less than one command a second, on two connections', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startRedis())
    const proxy = await rig.use(startProxy(server.port))
    const backend = rig.backend(proxy.url)
    const queues = Array.from({ length: 20 }, (_, index) => rig.queue(backend, {}, `idle-${index}`))
    const seen: Delivery<string>[] = []
    for (const queue of queues) {
      for (let count = 0; count < 10; count += 1)
        queue.source().subscribe({ next: (delivery) => void seen.push(delivery), error: () => {} })
    }
    const channels = async () => (await server.command('PUBSUB', 'CHANNELS', 'millrace:{idle-*')) as string[]
    await until('all listen', async () => (await channels()).length === 20)
    const claims = () => proxy.count(isScript)
    await until('all wait', async () => {
      const before = claims()
      await pause(300)
      // On a busy machine the pause can end before this process has read the replies to its subscriptions.
      for (let turn = 0; turn < 5; turn += 1) await server.command('PING')
      return claims() === before && before > 20
    })
    // Long enough for two pings on the connection for hints.
    const before = claims()
    const commands = proxy.count()
    await pause(11_000)
    expect(claims() - before).toBeLessThan(11)
    expect(claims() - before).toBeGreaterThan(0)
    expect(proxy.count() - commands).toBeLessThan(11 + 3)
    expect(proxy.count(BLOCKING)).toBe(0)
    expect(proxy.connections).toBe(2)
    const subscribers = proxy.commands.filter(({ name }) => name === 'subscribe').map(({ connection }) => connection)
    expect(new Set(subscribers).size).toBe(1)
    const everMade = new Set(proxy.commands.map(({ connection }) => connection))
    expect(everMade.size).toBe(2)

    // One message for each queue. A hint wakes one of its sources, not all.
    const quiet = claims()
    await Promise.all(queues.map((queue) => queue.enqueue('a')))
    await until('all have come', () => seen.length === 20)
    await pause(300)
    // A source whose claim is filled wakes the next one, so a message costs a few claims. The other sources keep waiting.
    expect(claims() - quiet).toBeLessThanOrEqual(20 * 5)
    await Promise.all(queues.map((queue) => queue.close({ graceMs: 0 })))
    await within(1_000, 'no connection stays', () => proxy.connections === 0)
  })
})

/** Acks each message, and records when it came. */
function noting(queue: Queue<string>): Map<string, number> {
  const seen = new Map<string, number>()
  queue.source().subscribe({
    next: (delivery) => {
      seen.set(delivery.id, performance.now())
      void delivery.ack()
    },
    error: () => {},
  })
  return seen
}

describe.concurrent('a lost hint', () => {
  it('that was published while nobody was subscribed is made up by a read after the subscription', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startRedis())
    const proxy = await rig.use(startProxy(server.port))
    // Twenty queues share the poll, so each is polled only every 40 s.
    const backend = rig.backend(proxy.url)
    const others = Array.from({ length: 19 }, () => rig.queue(backend))
    for (const queue of others) noting(queue)
    const queue = rig.queue(backend)
    const producer = rig.queue(rig.backend(server.url), {}, queue.name)
    const seen = noting(queue)
    await until('all listen', async () => {
      const [, count] = (await server.command('PUBSUB', 'NUMSUB', `millrace:{${queue.name}}:hints`)) as [string, number]
      return Number(count) === 1
    })
    await Promise.all([queue, ...others].map((each) => each.stats()))
    const delays: number[] = []
    for (let round = 0; round < 10; round += 1) {
      // The server disconnects the subscriber. The message comes before it reconnects, or at the same time.
      const subscribed = proxy.count(named('subscribe'))
      const thrownOut = server.command('CLIENT', 'KILL', 'TYPE', 'pubsub')
      if (round % 2 === 0) await thrownOut
      const sentAt = performance.now()
      await producer.enqueue('a', { id: `a${round}` })
      await thrownOut
      await within(6_000, 'it has come', () => seen.has(`a${round}`))
      delays.push((seen.get(`a${round}`) ?? 0) - sentAt)
      await until('it is subscribed again', () => proxy.count(named('subscribe')) > subscribed)
    }
    expect(Math.max(...delays)).toBeLessThan(1_500)
    await expectStats(producer, { ackedTotal: 10, ready: 0, claimed: 0 })
  })
})
