/**
 * Busy workers sweep only every 2 s. The waiting ones must still start each delayed job when it is due.
 *
 * The workers have no poll, so a missed wake-up makes a job late by about 2 s, in each try. A slow server makes a job
 * late only now and then. So one punctual try is enough.
 */
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { REAL_CLOCK } from '../../../src/contract/runtime/clock.ts'
import { POLL_MS } from '../../../src/engine/store/hints.ts'
import { intercepted } from '../../support/intercepted.ts'
import { elapse, timed } from '../../support/real-time.ts'
import { withoutPoll } from '../../support/rig.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'
import type { Tap } from '../../support/servers/proxied-connection.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { OutageRig, type Server } from '../../support/store-outages/store.ts'
import { STORES } from '../../support/store-outages/stores.ts'
import { idsOf, untilAcked } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'

ignorePostgresStalls()

const BUSY = 2
/** Each job takes one waiting worker for good. */
const DELAYS_MS = [300, 450, 600, 750, 900]
const WORKERS = BUSY + DELAYS_MS.length
const FIRST_DELAY_MS = 400
const MAX_LATE_MS = 700
const TRIES = 8

/** Cuts the connection of the first request from `at` on, in place of its answer. `at` is real time, as the server's. */
class AnswerLoss {
  at = Number.POSITIVE_INFINITY
  hasHappened = false

  readonly tap = (): Tap => {
    let isHit = false
    return {
      requests: () => {
        if (Date.now() < this.at) return
        this.at = Number.POSITIVE_INFINITY
        isHit = true
      },
      replies: (chunk) => {
        this.hasHappened ||= isHit
        return { passed: isHit ? [] : [chunk], cut: isHit }
      },
    }
  }
}

describe.each(STORES)('on %s', (_, store) => {
  let server: Server

  beforeAll(async () => {
    server = await store.start()
    return () => server.stop()
  })

  /** Fulfils with the milliseconds by which each job was late. `losesAnswerTo` is the number of a job. */
  async function play(losesAnswerTo?: number): Promise<number[]> {
    const rig = new OutageRig(store, onTestFinished)
    const loss = new AnswerLoss()
    const network = await rig.use(startTcpProxy(server.port, loss.tap))
    const producer = rig.queueAt(server)
    const startedAt = new Map<string, number>()
    const ends: (() => void)[] = []
    const handle = ({ payload }) => {
      startedAt.set(payload, REAL_CLOCK.now())
      return new Promise<void>((end) => ends.push(end))
    }
    for (let added = 0; added < WORKERS; added += 1) {
      const backend = withoutPoll(store.backend(network.port))
      const queue = rig.queue(backend, { leaseMs: 600_000, onWarning() {} }, producer.name)
      await queue.stats()
      queue.work(handle).catch(() => {})
    }

    // Each worker is busy when a delay ends, and sweeps. So it may put off its sweeps for the next 2 s.
    const firstJobs = idsOf(WORKERS).map((payload) => ({ payload }))
    await producer.enqueueAll([...firstJobs, { payload: 'is purged', delayMs: FIRST_DELAY_MS }])
    await Promise.all([until('all workers are busy', () => ends.length === WORKERS), elapse(FIRST_DELAY_MS + 50)])
    await until('the delayed job is gone', async () => (await producer.purge({ state: 'ready' })) === 1)
    for (const end of ends.splice(BUSY)) end()
    await untilAcked(producer, DELAYS_MS.length)

    if (losesAnswerTo !== undefined) loss.at = Date.now() + DELAYS_MS[losesAnswerTo]
    await producer.enqueueAll(DELAYS_MS.map((delayMs) => ({ payload: `after ${delayMs}`, delayMs })))
    const storedAt = REAL_CLOCK.now()
    await until('all jobs have started', () => startedAt.size === WORKERS + DELAYS_MS.length)
    if (losesAnswerTo !== undefined) await until('the answer is lost', () => loss.hasHappened)
    return DELAYS_MS.map((delayMs) => Math.round(startedAt.get(`after ${delayMs}`) - storedAt - delayMs))
  }

  async function expectPunctualTry(play: () => Promise<number[]>): Promise<void> {
    const tries = [await play()]
    while (Math.max(...tries.at(-1)) > MAX_LATE_MS && tries.length < TRIES) tries.push(await play())
    expect(Math.max(...tries.at(-1)), JSON.stringify(tries)).toBeLessThanOrEqual(MAX_LATE_MS)
  }

  it('a busy worker does not sweep for each delay that ends', async () => {
    const rig = new OutageRig(store, onTestFinished)
    let sweeps = 0
    const backend = intercepted({ sweep: (send) => ++sweeps && send() }, store.backend(server.port))
    const queue = rig.queue(backend, { leaseMs: 600_000 })
    const delayed = idsOf(10).map((payload, index) => ({ payload, delayMs: 300 + 50 * index }))
    await queue.enqueueAll([{ payload: 'takes the lane' }, { payload: 'is the backlog' }, ...delayed])
    const tookMs = await timed(async () => {
      queue.work(() => new Promise(() => {})).catch(() => {})
      await until('the worker has swept', () => sweeps > 0)
      await elapse(500)
    })
    expect(sweeps).toBeLessThanOrEqual(1 + tookMs / POLL_MS)
    await until('the counts are right', async () => (await queue.stats()).ready === 11)
  })

  it('each delayed job starts on time beside busy workers, while one waiting worker after the other becomes busy', () =>
    expectPunctualTry(play))

  it.each([0, 2])('the other jobs start on time if an answer gets lost when job %i is due', (hit) =>
    expectPunctualTry(async () => (await play(hit)).filter((_, job) => job !== hit)),
  )
})
