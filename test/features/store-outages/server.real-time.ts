/** The outage suite, part two: a server that is down while consumers wait, and what a close leaves on a server. */
import { mergeMap, pipe, run } from 'millrace'
import { describe, expect, it } from 'vitest'
import { expectStats } from '../../support/queues.ts'
import { pause } from '../../support/real-time.ts'
import { startRelay } from '../../support/servers/relay.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { holdingTime, skip, skipDuring } from '../../support/steady-time.ts'
import { OutageRig, type Server, type Store } from '../../support/store-outages/store.ts'
import { connects, followed, nameOf } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'

/** Registers the tests, each with a server of its own. */
export function describeServerOutages<S extends Server>(store: Store<S>): void {
  // Both tests run alone, because they move the time of the whole process.
  describe('a server that is down for 10 s', () => {
    ignoreStalls()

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
      await until('both listen', () => store.listensTo(2, server))

      await server.kill()
      const reported = (count: number) => waiting.every(({ events }) => connects(events).length === count)
      async function sitOutOutage() {
        const countTries = store.countTries(relay)
        const triesIn9s = pause(9_000).then(countTries)
        const size = queues[0].size().catch(nameOf)
        await until('each source reports the outage', () => reported(1))
        // `receive` does not report an empty queue.
        expect(await queues[0].receive({ timeoutMs: 700 }).catch(nameOf)).toBe('BackendUnavailableError')
        cancel.abort()
        expect(await cancelled.ended).toBe('AbortError')
        expect(await triesIn9s).toSatisfy((count) => count > 0 && count < store.maxTriesInOutage)
        expect(await size).toBe('BackendUnavailableError')
      }
      await holdingTime(() => skipDuring(sitOutOutage()))
      const tries = relay.made
      const enqueued = queues[0].enqueue('while down', { id: 'd' }).catch(nameOf)
      await until('the client has tried again', () => relay.made > tries)
      expect(waiting.map(({ events }) => connects(events))).toEqual(waiting.map(() => ['reconnecting']))

      await server.restart()
      expect(await enqueued).toEqual({ id: 'd', status: 'enqueued' })
      await queues[1].enqueueAll([{ payload: 'x' }, { payload: 'y' }])
      await until('all have come', () => waiting.flatMap(({ seen }) => seen).length + taken === 3)
      await iterated.return?.()
      await next
      await until('each source has reconnected', () => reported(2))
      expect(waiting.map(({ events }) => connects(events))).toEqual(waiting.map(() => ['reconnecting', 'reconnected']))
      expect(waiting.flatMap(({ events }) => events).filter(({ type }) => type === 'error')).toEqual([])
      await Promise.all(waiting.map(({ stop }) => stop()))
      expect(await Promise.all(waiting.map(({ ended }) => ended))).toEqual(waiting.map(() => 'complete'))
    })
  })

  describe('closing', () => {
    ignoreStalls()

    it('with a handler that never ends sends nothing more to the server, and leaves no connection', async ({
      onTestFinished,
    }) => {
      const rig = new OutageRig(store, onTestFinished)
      const server = await rig.server()
      const relay = await rig.use(startRelay(server.port))
      const queue = rig.queueAt(relay, { leaseMs: 60_000 })
      let started = 0
      const stuck = mergeMap(() => {
        started += 1
        return new Promise(() => {})
      }, 2)
      const running = run(pipe(queue.source(), stuck)).catch(nameOf)
      await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
      await until('they are stuck', () => started === 2)
      expect(await queue.close({ graceMs: 1_000 })).toMatchObject({ released: 2 })
      expect(await running).toBe('ClosedError')
      await until('no connection stays', () => relay.connections === 0)
      // A renewal would be due in this time, and would need a new connection.
      const made = relay.made
      skip(25_000)
      await pause(300)
      expect(relay.made).toBe(made)
      expect(await store.heldForClients(server)).toEqual([])
      await expectStats(rig.queueAt(server, {}, queue.name), { ready: 2, claimed: 0 })
    })
  })
}
