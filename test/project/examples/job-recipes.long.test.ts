/** The example of an application's jobs, and the manual's recipes for such jobs, in virtual time. */
import Database from 'better-sqlite3'
import { consume, pipe, Queue, retryLater, route } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { addJob, openJobs, runJobs } from '../../../examples/jobs/jobs.ts'
import { Rows } from '../../../examples/jobs/rows.ts'
import { DriverClient } from '../../support/driver-client.ts'
import { programOf } from '../../support/examples/recipes/excerpt.ts'
import { stopAt, upTo, wait } from '../../support/pipelines.ts'
import { HOUR, inHours, MINUTE, now, refused, SECOND } from '../../support/service-outages/kit.ts'
import { untilAborted } from '../../support/stages/calls.ts'

const fail = () => Promise.reject(new Error('no'))
const hang = (_, signal) => untilAborted({ signal })
const takeMs = (ms: number) => (_row, _scene, signal) =>
  rx.firstValueFrom(rx.timer(ms).pipe(rx.takeUntil(rx.fromEvent(signal, 'abort'))))

/** Each of `count` workers claims the next message, and never renews its lease. */
async function crash(backend, queue: string, count: number): Promise<void> {
  const client = new DriverClient(backend, queue)
  for (const _ of upTo(count))
    await client.claim(1, { leaseMs: SECOND, makesDeadLetters: true }).then(() => wait(2 * SECOND))
}

function application(behaviour = {}) {
  const backend = memoryBackend()
  const [jobs, rows] = [openJobs(backend), new Rows(new Database(':memory:'))]
  /** The instants of the calls. */
  const calls = { sendMail: [], sendReport: [], encodeScene: [] }
  const services = {}
  for (const name in calls) services[name] = async (...args) => calls[name].push(now()) && behaviour[name]?.(...args)
  const add = async (kind: string, scenes = 1) => (await addJob(jobs, { kind, row: rows.add(), scenes })).id
  const runFor = (ms: number) => runJobs(jobs, rows, services, { handleSignals: false, signal: stopAt(ms) })
  return { backend, jobs, rows, calls, add, runFor }
}

it('each kind has its own attempts and backoff, and the hook marks each row', () =>
  inHours(async () => {
    const { rows, calls, add, runFor } = application({ sendMail: fail, sendReport: fail, encodeScene: fail })
    for (const kind of ['mail', 'report', 'video']) await add(kind)
    await runFor(HOUR)
    expect(calls).toMatchObject({
      sendMail: { length: 12 },
      sendReport: [0],
      encodeScene: [0, 10 * MINUTE, 20 * MINUTE],
    })
    expect(calls.sendMail[1]).toBeLessThanOrEqual(SECOND)
    expect(rows.failed()).toEqual([1, 2, 3].map((row) => ({ row, error: 'Error: no' })))
  }))

it('while the mail server is down, the other kinds go on, and no mail dies', () =>
  inHours(async () => {
    const { jobs, add, runFor } = application({ sendMail: () => now() < 30 * MINUTE && Promise.reject(refused()) })
    for (const _ of upTo(200)) await add('mail')
    const working = runFor(40 * MINUTE)
    for (const _ of upTo(5)) {
      const ids = [await add('report'), await add('video')]
      await wait(SECOND)
      for (const id of ids) expect(await jobs.get(id)).toMatchObject({ state: 'done' })
      await wait(5 * MINUTE)
    }
    expect(await working).toMatchObject({ acked: 210, deadLettered: 0 })
  }))

it('a mail and a report do not wait behind a backlog of videos', () =>
  inHours(async () => {
    const { jobs, add, runFor } = application({ encodeScene: takeMs(MINUTE) })
    for (const _ of upTo(50)) await add('video', 180)
    const working = runFor(2 * MINUTE)
    await wait(MINUTE)
    const ids = [await add('mail'), await add('report')]
    await wait(SECOND)
    for (const id of ids) expect(await jobs.get(id)).toMatchObject({ state: 'done' })
    // The other videos stay in the queue, where another worker can take them.
    expect(await jobs.stats()).toMatchObject({ claimed: 1 })
    await working
  }))

it.each([
  ['times out', 10 * MINUTE],
  ['a deploy interrupts', SECOND],
])('a report that %s gets no second call', (_, firstWorkerMs) =>
  inHours(async () => {
    const { jobs, rows, calls, add, runFor } = application({ sendReport: hang })
    const id = await add('report')
    for (const ms of [firstWorkerMs, 10 * MINUTE]) await runFor(ms)
    expect([calls.sendReport, rows.failed(), await jobs.get(id)]).toMatchObject([[0], [{ row: 1 }], { state: 'dead' }])
  }),
)

it('a video of three hours shows its progress, and a deploy repeats one scene', () =>
  inHours(async () => {
    const { jobs, calls, add, runFor } = application({ encodeScene: takeMs(MINUTE) })
    const id = await add('video', 180)
    const working = runFor(100.5 * MINUTE).then(() => runFor(81 * MINUTE))
    await wait(90.5 * MINUTE)
    expect(await jobs.get(id)).toMatchObject({ state: 'claimed', progress: { done: 90, total: 180 } })
    await working
    expect(await jobs.get(id)).toMatchObject({ state: 'done', attempts: 1, result: 'video-1.mp4' })
    expect(calls.encodeScene).toHaveLength(181)
  }))

// Five crashes in a row end any message.
it.each(Object.entries({ mail: 5, report: 1, video: 3 }))('the hook hears of a %s after %i crashes', (kind, count) =>
  inHours(async () => {
    const { backend, rows, calls, add, runFor } = application()
    await add(kind)
    rows.begin(1)
    await crash(backend, 'jobs', count)
    await runFor(MINUTE)
    expect([Object.values(calls).flat(), rows.failed()]).toMatchObject([[], [{ row: 1 }]])
  }),
)

it('the worker of the page on BullMQ lets a silent job of three hours finish, also after a stop', () =>
  inHours(async () => {
    const calls: number[] = []
    const start = programOf({ page: 'manual/from-bullmq', from: 'const WEEK_MS', within: '$; return jobs.stats()' })
    const perform = () => calls.push(now()) && wait(3 * HOUR)
    class StoppedQueue extends Queue {
      override runWorker(handler, options) {
        return super.runWorker(handler, { ...options, signal: stopAt(2 * HOUR) })
      }
    }
    const stats = await start({ Queue: StoppedQueue, backend: memoryBackend(), perform })
    expect([stats, calls]).toMatchObject([{ ackedTotal: 2, dead: 0 }, [0, 0]])
  }))

it('with a backoff for each kind, timeoutMs still lets a silent job of three hours finish', () =>
  inHours(async () => {
    const jobs = new Queue('jobs', { backend: memoryBackend() })
    await jobs.enqueue({ kind: 'pdf' })
    const withBackoff = pipe(jobs.source(), route('kind', { pdf: retryLater(() => 300_000) }))
    const options = { timeoutMs: 5 * HOUR, signal: stopAt(3 * HOUR + MINUTE) }
    expect(await consume(withBackoff, () => wait(3 * HOUR), options)).toMatchObject({ acked: 1, lost: 0 })
  }))
