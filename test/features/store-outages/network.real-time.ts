/** The outage suite, part one: a network that cuts, delays or swallows data while queues are at work. */
import { type Delivery, mergeMap, pipe, type Queue, run } from 'millrace'
import { describe, expect, it } from 'vitest'
import { eventsOf } from '../../support/events.ts'
import { expectStats } from '../../support/queues.ts'
import { pause } from '../../support/real-time.ts'
import { Effects } from '../../support/rig.ts'
import { startRelay } from '../../support/servers/relay.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { OutageRig, type Server, type Store } from '../../support/store-outages/store.ts'
import { consume } from '../../support/traffic.real-time.ts'
import { connects, followed, idsOf, produce, untilAcked } from '../../support/traffic.ts'
import { gate, until } from '../../support/wait.ts'

const RESETS = 5

/** Registers the tests. They share `server`, which nothing disturbs. */
export function describeNetworkOutages<S extends Server>(store: Store<S>, server: S): void {
  const { load } = store

  // The calls of these tests give up after some seconds. So the load below runs later.
  describe('a network', () => {
    ignoreStalls()

    it.concurrent('that is silent for 6 s costs no claim with a longer lease, and all with a shorter one are reported as lost', async ({
      onTestFinished,
    }) => {
      const rig = new OutageRig(store, onTestFinished)
      const network = await rig.use(startTcpProxy(server.port))
      const backend = store.backend(network.port)
      const long = rig.queue(backend, { leaseMs: 60_000 })
      const short = rig.queue(backend, { leaseMs: 2_000 })
      const elsewhere = rig.queueAt(server, { leaseMs: 60_000 }, short.name)
      const silent = gate()
      const reasons: unknown[] = []
      const handled: string[] = []
      let started = 0
      const work = async (delivery: Delivery<string>) => {
        started += 1
        // At once, so that no renewal can find a short lease that a stall has ended.
        if (started === 6) network.hold()
        delivery.signal.addEventListener('abort', () => reasons.push(delivery.signal.reason.why))
        await silent.promise
        handled.push(`${delivery.id} ${delivery.attempt} ${delivery.signal.aborted}`)
      }
      const [longSource, shortSource] = [long.source(), short.source()]
      const [longEvents, shortEvents] = [eventsOf(longSource), eventsOf(shortSource)]
      const ends = [longSource, shortSource].map((source) => run(pipe(source, mergeMap(work, 3))))
      for (const end of ends) end.catch(() => {})
      const ids = idsOf(3)
      const entries = ids.map((id) => ({ payload: id, id }))
      await Promise.all([long.enqueueAll(entries), short.stats()])
      await until('the long leases have begun', () => started === 3)
      await elsewhere.enqueueAll(entries)
      await until('all are being handled', () => started === 6)

      const silence = pause(6_000)
      const late = long.enqueue('late', { id: 'late' })
      late.catch(() => {})
      await until('the short leases are over', () => reasons.length === 3)
      expect(reasons).toEqual(['expired', 'expired', 'expired'])
      // Others take them over while our handlers go on.
      const taken = await Promise.all(ids.map(() => elsewhere.receive()))
      expect(taken.map((delivery) => delivery?.attempt)).toEqual([2, 2, 2])
      expect(await Promise.all(taken.map((delivery) => delivery?.ack()))).toEqual(ids.map(() => 'settled'))
      await silence
      silent.open()
      network.resume()

      expect(await late).toEqual({ id: 'late', status: 'enqueued' })
      await untilAcked(long, 4)
      await until('both have reconnected', () =>
        [longEvents, shortEvents].every((events) => connects(events).at(-1) === 'reconnected'),
      )
      await Promise.all([longSource.stop(), shortSource.stop(), ...ends])
      expect(handled.filter((line) => line.endsWith('false')).sort()).toEqual([
        'late 1 false',
        ...ids.map((id) => `${id} 1 false`),
      ])
      for (const heard of [connects(longEvents), connects(shortEvents)]) {
        expect([heard[0], heard.at(-1)]).toEqual(['reconnecting', 'reconnected'])
      }
      expect(shortEvents.filter(({ type }) => type === 'lease-expired')).toHaveLength(3)
      expect(longEvents.filter(({ type }) => type.startsWith('lease-'))).toEqual([])
      store.expectAfterSilence(longEvents, shortEvents)
      await expectStats(long, { ackedTotal: 4, claimed: 0, ready: 0, dead: 0 })
      await expectStats(short, { ackedTotal: 3, claimed: 0, ready: 0, dead: 0 })
    })

    it.concurrent('that leaves a connection half-open has it replaced within seconds, while claims and calls are on their way', async ({
      onTestFinished,
    }) => {
      const rig = new OutageRig(store, onTestFinished)
      const own = await rig.server()
      const relay = await rig.use(startRelay(own.port))
      const queue = rig.queueAt(relay, { leaseMs: 60_000 })
      await queue.enqueueAll(['held', 'a'].map((id) => ({ payload: id, id })))
      const held = await queue.receive()
      const waiting = followed(queue)
      await until('it has had a', () => waiting.seen.length === 1)
      await until('it listens', () => store.listensTo(1, own))
      const producer = rig.queueAt(own, {}, queue.name)
      await Promise.all([queue.stats(), producer.stats()])
      const made = relay.made
      expect(store.connectionsForCalls).toContain(relay.deafen(({ subscribes }) => !subscribes))
      // The calls would give up if the client took more than some seconds.
      await producer.enqueue('b', { id: 'b' })
      const [acked, enqueued] = await Promise.all([held?.ack(), queue.enqueue('c', { id: 'c' })])
      expect([acked, enqueued]).toEqual(['settled', { id: 'c', status: 'enqueued' }])
      await until('both have come', () => waiting.seen.length === 3)
      expect(waiting.seen).toEqual(['a 1', 'b 1', 'c 1'])
      expect([1, 2, 3]).toContain(relay.made - made)
      await until('the source has reconnected', () => connects(waiting.events).includes('reconnected'))
      await waiting.stop()
      await expectStats(producer, { ackedTotal: 4, enqueuedTotal: 4, ready: 0, claimed: 0 })
    })
  })

  describe('a network under load', () => {
    ignoreStalls()

    it.concurrent('that resets all connections again and again lets each message be handled once', async ({
      onTestFinished,
    }) => {
      const rig = new OutageRig(store, onTestFinished)
      const network = await rig.use(startTcpProxy(server.port))
      const queues = rig.rivalsAt(network)
      const effects = new Effects()
      const consumers = consume(queues, effects, { ms: 5 })
      let resets = 0
      const resetting = (async () => {
        for (let handled = 0; handled < load; resets += 1) {
          await pause(20 + ((resets * 97) % 250))
          // On a slow machine, resets without progress would count as an outage and fail calls.
          await until('the consumers have got on', () => effects.size > handled)
          await Promise.all(queues.map((queue) => queue.stats()))
          handled = effects.size
          network.resetAll()
        }
      })()
      const producing = (async () => {
        const left = idsOf(load)
        for (let part = 0; part < RESETS; part += 1) {
          await produce(queues, left.splice(0, load / RESETS))
          await until('all was reset again', () => resets > part)
        }
      })()
      await Promise.all([resetting, producing])
      await untilAcked(queues[0], load)
      await consumers.stop()
      expect(effects.doubled).toEqual([])
      await expectStats(queues[0], { ackedTotal: load, enqueuedTotal: load, ready: 0, claimed: 0, dead: 0 })
    })

    it.concurrent('that delays replies by 50 ms costs time, and nothing else', async ({ onTestFinished }) => {
      const rig = new OutageRig(store, onTestFinished)
      const network = await rig.use(startTcpProxy(server.port))
      network.delay(50)
      const queues = rig.rivalsAt(network)
      const effects = new Effects()
      const consumers = consume(queues, effects)
      await produce(queues, idsOf(load))
      await until('all are handled', () => effects.size === load)
      await untilAcked(queues[0], load)
      await consumers.stop()
      expect(effects.doubled).toEqual([])
      await expectStats(queues[0], { ackedTotal: load, enqueuedTotal: load, ready: 0, claimed: 0 })
    })
  })
}

/** Checks that work goes on while the server is unavailable. `refuse` lets a proxy answer the next calls with an error. */
export async function expectWorkDespiteRefusals(
  queue: Queue<string>,
  refuse: (times: number) => { readonly left: number },
): Promise<void> {
  const source = queue.source()
  const events = eventsOf(source)
  const effects = new Effects()
  const handle = (delivery: Delivery<string>) => effects.handle(delivery)
  const running = run(pipe(source, mergeMap(handle, 2)))
  // If the stream fails, a later check fails too, because messages are left.
  running.catch(() => {})
  await queue.stats()
  for (const [index, id] of idsOf(6).entries()) {
    const refusals = refuse(index % 2 === 0 ? 2 : 0)
    expect(await queue.enqueue(id, { id })).toEqual({ id, status: 'enqueued' })
    await until(`${id} is handled`, () => effects.size === index + 1)
    await until('the proxy has sent its errors', () => refusals.left === 0)
  }
  await untilAcked(queue, 6)
  await until('the source has reconnected', () => events.at(-1)?.type !== 'reconnecting')
  const summary = await source.stop().then(() => running)
  expect([summary.acked, effects.doubled]).toEqual([effects.confirmed, []])
  expect(events.filter(({ type }) => type === 'error')).toHaveLength(effects.unknown.length)
  await expectStats(queue, { ackedTotal: 6, enqueuedTotal: 6, ready: 0, claimed: 0 })
}
