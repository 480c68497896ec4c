/**
 * The outage suite, part three: how long calls, aborts and closes may take in an outage. The client's own timers count too.
 *
 * No answer comes, so only timers end these waits. The stopwatches keep steady time as the timers do, and no stall moves them.
 */
import { BackendUnavailableError, type Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { conserved } from '../../../src/testing/conserved.ts'
import { expectStats } from '../../support/queues.ts'
import { pause, timed, within } from '../../support/real-time.ts'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { reservePort } from '../../support/servers/free-ports.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { isClaim } from '../../support/sources/etcd/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { holdingTime, skip, skipDuring } from '../../support/steady-time.ts'
import { OutageRig, type Server } from '../../support/store-outages/store.ts'
import { STORES } from '../../support/store-outages/stores.ts'
import { connects, followed, nameOf } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

/** A way to the server. After `silence`, the server still runs the next claim, but no reply arrives any more. */
type SilentLine = (rig: OutageRig<Server>, port: number) => Promise<{ readonly port: number; silence(): void }>

/**
 * After `silence`, the proxy holds all replies. With `marker`, it begins at the next request that has this text. PostgreSQL needs
 * that: a queue has one call on its way at a time, so the held reply to an earlier poll would keep the next request back.
 */
async function holdingReplies(rig: OutageRig<Server>, port: number, marker?: string) {
  let isArmed = false
  const tap = {
    requests(chunk: Buffer) {
      if (!isArmed || !chunk.includes(marker)) return
      isArmed = false
      line.hold('replies')
    },
    replies: (chunk: Buffer) => ({ passed: [chunk], cut: false }),
  }
  const line = await rig.use(startTcpProxy(port, () => tap))
  const silence = () => {
    if (marker) isArmed = true
    else line.hold('replies')
  }
  return Object.assign(line, { silence })
}

const SILENT_LINES: Record<(typeof STORES)[number][0], SilentLine> = {
  Redis: holdingReplies,
  PostgreSQL: (rig, port) => holdingReplies(rig, port, '"lease_ms"'),
  // A claim reads before it writes, so the replies before it must pass.
  async etcd(rig, port) {
    const proxy = await rig.use(startEtcdProxy(port))
    const line = await rig.use(startTcpProxy(proxy.port))
    const silence = () =>
      void proxy.dropReply({ match: isClaim, loss: 'silence' }).dropped.then(() => line.hold('replies'))
    return { port: line.port, silence }
  },
}

/** Whether the only message of a queue was claimed. After a stall its lease may have ended already. */
async function wasClaimed(queue: Queue<string>): Promise<boolean> {
  for await (const { deliveryCount } of queue.peek({ state: 'ready' })) return deliveryCount > 0
  return (await queue.stats()).claimed === 1
}

// Runs first and alone, because it counts the timers of the whole process.
it.for(STORES)(
  'on %s, closing in an outage leaves no timer, also while the client waits to connect again',
  async ([, store], { onTestFinished }) => {
    const rig = new OutageRig(store, onTestFinished)
    const server = await reservePort()
    onTestFinished(server.release)
    const timers = () => process.getActiveResourcesInfo().filter((each) => each === 'Timeout').length
    const before = timers()
    const queues = Array.from({ length: store.load / 5 }, () => rig.queueAt(server))
    for (const queue of queues) queue.source().subscribe({ error: () => {} })
    const answers = queues.map((queue) => queue.enqueue('a').catch(nameOf))
    await pause(2_000)
    // Closes the queues at different instants of their pauses between tries.
    for (const queue of queues) await Promise.all([queue.close({ graceMs: 0 }), pause(1_500 / queues.length)])
    await within(store.withinMs.lastTimerAfterClose, 'no timer is left', () => timers() <= before)
    expect(await Promise.all(answers)).toEqual(queues.map(() => 'ClosedError'))
  },
)

// These tests run alone, because they move the time of the whole process.
describe('in an outage, while only the test moves the time', () => {
  it.for(STORES)(
    'on %s, a server that is down before the first connection: a source waits for it, an abort settles, and a call rejects within 10 s',
    async ([, store], { onTestFinished }) => {
      const rig = new OutageRig(store, onTestFinished)
      const server = await rig.server()
      await server.kill()
      const queue = rig.queueAt(server)
      async function sitOutOutage() {
        const call = () => timed(() => expect(queue.enqueue('a')).rejects.toThrow(BackendUnavailableError))
        const calling = call()
        const cancel = new AbortController()
        const [waiting, cancelled] = [followed(queue), followed(queue, cancel.signal)]
        await until('the source reports the outage', () => cancelled.events.length > 0)
        // A later call shares the deadline of the first one, so it may give up sooner.
        const joining = call()
        // `receive` keeps its own timeout.
        const receiving = timed(() =>
          expect(queue.receive({ timeoutMs: 700 })).rejects.toThrow(BackendUnavailableError),
        )
        cancel.abort()
        expect(await timed(async () => expect(await cancelled.ended).toBe('AbortError'))).toBeLessThan(5_500)
        expect(await receiving).toBeLessThan(5_000)
        const callMs = await calling
        expect(callMs).toBeGreaterThan(store.givesUpMs[0])
        expect(Math.max(callMs, await joining)).toBeLessThan(store.givesUpMs[1])
        expect(await Promise.race([waiting.ended, pause(100).then(() => 'waits')])).toBe('waits')
        return waiting
      }
      const waiting = await holdingTime(() => skipDuring(sitOutOutage()))
      await server.restart()
      await queue.enqueue('b', { id: 'b' })
      await until('it has come', () => waiting.seen.length > 0)
      await waiting.stop()
      expect([waiting.seen.at(-1), connects(waiting.events)]).toEqual(['b 1', ['reconnecting', 'reconnected']])
    },
  )

  it.for(STORES)(
    'on %s, a close settles in time while the server is down, or dies in the meantime',
    async ([name, store], { onTestFinished }) => {
      const rig = new OutageRig(store, onTestFinished)
      const server = await rig.server()
      const network = await holdingReplies(rig, server.port, name === 'PostgreSQL' ? '"ending_claims"' : undefined)
      const behindNetwork = () => rig.queueAt(network, { leaseMs: 60_000 })
      const [idle, working, dying] = [behindNetwork(), behindNetwork(), behindNetwork()]
      const waiting = followed(idle)
      await Promise.all([working, dying].map((queue) => queue.enqueue('a', { id: 'a' })))
      await Promise.all([working, dying].map((queue) => queue.receive()))
      await idle.stats()
      const onServer = rig.queueAt(server, {}, dying.name)
      await onServer.stats()
      // The server runs the release of the closing queue, and dies before the reply arrives.
      network.silence()
      const tookMs = await holdingTime(async () => {
        const closingMs = timed(async () => {
          expect(await dying.close({ graceMs: 300 })).toEqual({ released: 0, settledDuringGrace: 0, abandoned: 1 })
        })
        // Time moves at the pace of the server.
        while ((await onServer.stats()).ready === 0) skip(10)
        await server.kill()
        network.resetAll()
        const idleMs = timed(() => idle.close({ graceMs: 300 }))
        const workingMs = timed(async () => {
          expect(await working.close({ graceMs: 300 })).toMatchObject({ released: 0, abandoned: 1 })
        })
        return skipDuring(Promise.all([closingMs, idleMs, workingMs]))
      })
      for (const ms of tookMs) expect(ms).toBeLessThan(store.withinMs.closingInOutage)
      expect(await waiting.ended).toBe('ClosedError')
      await server.restart()
      network.resume()
      await expectStats(onServer, { ready: 1, claimed: 0, enqueuedTotal: 1 })
    },
  )
})

describe.concurrent('in an outage', () => {
  it.for(STORES)(
    'on %s, a cancel without replies settles in time and reports the unreleased messages, whose leases then end',
    async ([name, store], { onTestFinished }) => {
      const rig = new OutageRig(store, onTestFinished)
      const server = await rig.server()
      const line = await SILENT_LINES[name](rig, server.port)
      const queue = rig.queueAt(line)
      const direct = rig.queueAt(server, {}, queue.name)
      // The queue is connected, and has settled a message, before the replies stop.
      await direct.enqueue('first', { id: 'first' })
      expect(await (await queue.receive())?.ack()).toBe('settled')
      await direct.enqueue('a', { id: 'a' })
      line.silence()
      const cancel = new AbortController()
      const source = queue.source({ leaseMs: 2_000, graceMs: 500, signal: cancel.signal })
      const ended = source[Symbol.asyncIterator]().next().catch(nameOf)
      await until('the server has run the claim', () => wasClaimed(direct))
      cancel.abort()
      expect(await timed(async () => expect(await ended).toBe('AbortError'))).toBeLessThan(5_500 + 1_000)
      expect(await source.stop()).toMatchObject({ released: 0, abandoned: 1 })
      const again = await direct.receive()
      expect(again).toMatchObject({ id: 'a', attempt: 2 })
      await again?.ack()
      expect(conserved(await direct.stats())).toBe(true)
    },
  )
})
