/** The outage suite, part two: a server that dies, restarts or freezes while consumers wait, work and close. */
import { mergeMap, pipe, run } from 'millrace'
import { describe, expect, it } from 'vitest'
import { expectStats } from '../../support/queues.js'
import { pause, timed, within } from '../../support/real-time.js'
import { startRelay } from '../../support/servers/relay.js'
import { startTcpProxy } from '../../support/servers/tcp-proxy.js'
import { connects, expectAllOnce, followed, nameOf } from '../../support/traffic.js'
import { until } from '../../support/wait.js'
import { OutageRig, type Server, type Store } from './store.js'

/** What a server does, the pause before each time, and the highest number of times. A slow machine needs that limit to recover. */
type Disturbance<S> = readonly [title: string, everyMs: number, most: number, disturb: (server: S) => Promise<unknown>]

const DISTURBANCES: readonly Disturbance<Server>[] = [
  ['is killed and started again', 800, 5, (server) => server.restart()],
  [
    'freezes for 4 s',
    500,
    1,
    async (server) => {
      server.freeze()
      await pause(4_000)
      server.thaw()
    },
  ],
]

/** Registers the tests, each with a server of its own. `disturbances` are those that only this kind of server has. */
export function describeServerOutages<S extends Server>(
  store: Store<S>,
  disturbances: readonly Disturbance<S>[],
): void {
  const { load, givesUpMs, withinMs } = store

  describe.concurrent('a server that is down for 10 s', () => {
    it('is reported once to each source, gets few calls, and cancels and waits work as ever', async ({
      onTestFinished,
    }) => {
      const rig = new OutageRig(store, onTestFinished)
      const server = await rig.server()
      const relay = await rig.use(startRelay(server.port))
      const backend = store.backend(relay.port)
      const queues = [rig.queue(backend), rig.queue(backend)] as const
      const cancel = new AbortController()
      const waiting = [...queues, queues[0]].map((queue) => followed(queue))
      const cancelled = followed(queues[0], cancel.signal)
      const iterated = queues[1].source()[Symbol.asyncIterator]()
      // A third consumer takes one message and keeps it.
      let taken = 0
      const next = iterated.next().then(({ done }) => (taken += done ? 0 : 1))
      next.catch(() => {})
      await Promise.all(queues.map((queue) => queue.stats()))
      await until('both listen', async () => (await store.listenedQueues(server)) === 2)

      await server.kill()
      const made = relay.made
      const downAt = performance.now()
      const size = queues[0].size().catch(nameOf)
      const reported = (count: number) => waiting.every(({ events }) => connects(events).length === count)
      await within(4_000, 'each source reports the outage', () => reported(1))
      // `receive` does not report an empty queue, and keeps its timeout.
      const [received, receivedMs] = await Promise.all([
        queues[0].receive({ timeoutMs: 700 }).catch(nameOf),
        timed(() => queues[1].receive({ timeoutMs: 700 }).catch(() => {})),
      ])
      expect(received).toBe('BackendUnavailableError')
      expect(receivedMs).toBeLessThan(5_000)
      cancel.abort()
      expect(await timed(async () => expect(await cancelled.ended).toBe('AbortError'))).toBeLessThan(5_500)
      await pause(7_000 - (performance.now() - downAt))
      const enqueued = queues[0].enqueue('while down', { id: 'd' }).catch(nameOf)
      await pause(9_000 - (performance.now() - downAt))
      expect(relay.made - made).toBeLessThan(store.maxConnectsInOutage)
      expect(await size).toBe('BackendUnavailableError')
      expect(waiting.map(({ events }) => connects(events))).toEqual(waiting.map(() => ['reconnecting']))

      await server.restart()
      expect(await enqueued).toEqual({ id: 'd', status: 'enqueued' })
      await queues[1].enqueueAll([{ payload: 'x' }, { payload: 'y' }])
      await within(8_000, 'all have come', () => waiting.flatMap(({ seen }) => seen).length + taken === 3)
      await iterated.return?.()
      await next
      await until('each source has reconnected', () => reported(2))
      expect(waiting.map(({ events }) => connects(events))).toEqual(waiting.map(() => ['reconnecting', 'reconnected']))
      expect(waiting.flatMap(({ events }) => events).filter(({ type }) => type === 'error')).toEqual([])
      await Promise.all(waiting.map(({ stop }) => stop()))
      expect(await Promise.all(waiting.map(({ ended }) => ended))).toEqual(waiting.map(() => 'complete'))
    })

    it('before the first connection: a source waits for it, an abort settles, and a call rejects within 10 s', async ({
      onTestFinished,
    }) => {
      const rig = new OutageRig(store, onTestFinished)
      const server = await rig.server()
      await server.kill()
      const queue = rig.queueAt(server)
      const cancel = new AbortController()
      const [waiting, cancelled] = [followed(queue), followed(queue, cancel.signal)]
      await until('the source reports the outage', () => cancelled.events.length > 0)
      const calling = timed(async () => expect(await queue.enqueue('a').catch(nameOf)).toBe('BackendUnavailableError'))
      cancel.abort()
      expect(await timed(async () => expect(await cancelled.ended).toBe('AbortError'))).toBeLessThan(5_500)
      const callMs = await calling
      expect(callMs).toBeGreaterThan(givesUpMs[0])
      expect(callMs).toBeLessThan(givesUpMs[1])
      expect(await Promise.race([waiting.ended, pause(1_000).then(() => 'waits')])).toBe('waits')
      await server.restart()
      await queue.enqueue('b', { id: 'b' })
      await within(withinMs.deliveringAfterRestart, 'it has come', () => waiting.seen.length > 0)
      await waiting.stop()
      expect([waiting.seen.at(-1), connects(waiting.events)]).toEqual(['b 1', ['reconnecting', 'reconnected']])
    })
  })

  describe.concurrent('closing', () => {
    it('settles in time while the server is down, or dies in the meantime', async ({ onTestFinished }) => {
      const rig = new OutageRig(store, onTestFinished)
      const server = await rig.server()
      const network = await rig.use(startTcpProxy(server.port))
      const behindNetwork = () => rig.queueAt(network, { leaseMs: 20_000 })
      const [idle, working, dying] = [behindNetwork(), behindNetwork(), behindNetwork()]
      const waiting = followed(idle)
      await Promise.all([working, dying].map((queue) => queue.enqueue('a', { id: 'a' })))
      await Promise.all([working, dying].map((queue) => queue.receive()))
      await idle.stats()
      // The server runs the release of the closing queue, and dies before the reply arrives.
      network.hold('replies')
      const onServer = rig.queueAt(server, {}, dying.name)
      const closingMs = timed(async () => {
        expect(await dying.close({ graceMs: 300 })).toEqual({ released: 0, settledDuringGrace: 0, abandoned: 1 })
      })
      await until('the release has arrived', async () => (await onServer.stats()).ready === 1)
      await server.kill()
      network.resetAll()
      const tookMs = await Promise.all([
        closingMs,
        timed(() => idle.close({ graceMs: 300 })),
        timed(async () => expect(await working.close({ graceMs: 300 })).toMatchObject({ released: 0, abandoned: 1 })),
      ])
      for (const ms of tookMs) expect(ms).toBeLessThan(withinMs.closingInOutage)
      expect(await waiting.ended).toBe('ClosedError')
      await server.restart()
      network.resume()
      await expectStats(onServer, { ready: 1, claimed: 0, enqueuedTotal: 1 })
    })

    it('with a handler that never ends sends nothing more to the server, and leaves no connection', async ({
      onTestFinished,
    }) => {
      const rig = new OutageRig(store, onTestFinished)
      const server = await rig.server()
      const relay = await rig.use(startRelay(server.port))
      const queue = rig.queueAt(relay, { leaseMs: 6_000 })
      let started = 0
      const stuck = mergeMap(() => {
        started += 1
        return new Promise(() => {})
      }, 2)
      const running = run(pipe(queue.source(), stuck)).catch(nameOf)
      await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
      await until('they are stuck', () => started === 2)
      const closeMs = await timed(async () =>
        expect(await queue.close({ graceMs: 1_000 })).toMatchObject({ released: 2 }),
      )
      // A close takes its grace, and at most five seconds for the releases.
      expect(closeMs).toBeLessThan(1_000 + 5_000)
      expect(await running).toBe('ClosedError')
      await within(1_000, 'no connection stays', () => relay.connections === 0)
      // A renewal would be due in this time, and would need a new connection.
      const made = relay.made
      await pause(3_000)
      expect(relay.made).toBe(made)
      expect(await store.heldForClients(server)).toEqual([])
      await expectStats(rig.queueAt(server, {}, queue.name), { ready: 2, claimed: 0 })
    })
  })

  // Runs alone, because it counts the timers of the whole process. It also keeps the load below away from the time limits above.
  it('closing in an outage leaves no timer, also while the client waits to connect again', async ({
    onTestFinished,
  }) => {
    const rig = new OutageRig(store, onTestFinished)
    const server = await rig.server()
    await server.kill()
    const timers = () => process.getActiveResourcesInfo().filter((each) => each === 'Timeout').length
    await pause(500)
    const before = timers()
    const queues = Array.from({ length: load / 5 }, () => rig.queueAt(server))
    for (const queue of queues) queue.source().subscribe({ error: () => {} })
    const answers = queues.map((queue) => queue.enqueue('a').catch(nameOf))
    await pause(2_000)
    // Closes the queues at different instants of their pauses between tries.
    for (const queue of queues) await Promise.all([queue.close({ graceMs: 0 }), pause(1_500 / queues.length)])
    await within(withinMs.lastTimerAfterClose, 'no timer is left', () => timers() <= before)
    expect(await Promise.all(answers)).toEqual(queues.map(() => 'ClosedError'))
  })

  // These keep the event loop busy, so later tests with time limits begin after them.
  describe('a server under load', () => {
    it.concurrent.for([...DISTURBANCES, ...disturbances])(
      'delivers each message once, although it %s',
      async ([, everyMs, most, disturb], { onTestFinished }) => {
        const rig = new OutageRig(store, onTestFinished)
        const server = await rig.server()
        const count = load / 2
        const work = { count, betweenMs: 2_000 / count, withinMs: withinMs.workingOffBacklog }
        await expectAllOnce(rig.rivalsAt(server), () => disturb(server), { everyMs, most, ...work })
      },
    )
  })
}
