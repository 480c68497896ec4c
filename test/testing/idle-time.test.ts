/** A program that idles costs virtual time few timers, and notices work as quickly as ever. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { Schedules, Workflow } from 'millrace/workflow'
import { expect, it, vi } from 'vitest'
import { readPipelines } from '../../src/diagnosis/pipelines.ts'
import { stopAt, wait } from '../support/pipelines.ts'

const HOUR = 3_600_000
const YEAR = 365 * 24 * HOUR
const YEARS = { maxFrames: 2 * YEAR }

/** Each begins a wait that ends in a year, and resolves at its end. */
const WAITS = {
  'a worker': (backend) => new Queue('jobs', { backend }).runWorker(() => {}, { signal: stopAt(YEAR) }),
  'a worker of schedules': (backend) => new Schedules('shop', { backend }).runWorker({ signal: stopAt(YEAR) }),
  'the outcome of a message': (backend) => withLateMessage(backend, (queue) => queue.outcome('a')),
  'the wait for an idle queue': (backend) => withLateMessage(backend, (queue) => queue.idle()),
  async 'the outcome of a run'(backend) {
    const trials = new Workflow('trials', { backend })
    void trials.runWorker((run) => run.sleep('trial', YEAR), { signal: stopAt(YEAR + HOUR) })
    await trials.outcome((await trials.start(null)).id)
  },
}

async function withLateMessage(backend, waitForEnd) {
  const queue = new Queue('jobs', { backend })
  void queue.runWorker(() => {}, { signal: stopAt(YEAR + HOUR) })
  await queue.enqueue('late', { id: 'a', delayMs: YEAR })
  await waitForEnd(queue)
}

it.each(Object.entries(WAITS))('%s idles for a year with few timers, and ends on time', (_, idle) =>
  marbles(async ({ scheduler }) => {
    const schedule = scheduler.schedule.bind(scheduler)
    let timers = 0
    vi.spyOn(scheduler, 'schedule').mockImplementation((...given) => {
      if (++timers > 2_000) throw new Error(`2,000 timers until frame ${scheduler.frame}`)
      return schedule(...given)
    })
    await idle(memoryBackend())
    expect(scheduler.frame).toBe(YEAR)
  }, YEARS),
)

it.each([
  ['all calls fail', () => Promise.reject(new Error('typo')), 20, ':all-calls', 5_000],
  ['a call hangs', () => wait(100_000), 1, ':no-timeout', 60_000],
])('after a quiet hour, a worker warns on time that %s', (_, handler, count, cause, afterMs) =>
  marbles(async ({ scheduler }) => {
    const frames: number[] = []
    const onWarning = ({ kind }) => kind.endsWith(cause) && frames.push(scheduler.frame)
    const queue = new Queue('jobs', { backend: memoryBackend(), onWarning })
    await queue.enqueueAll(Array(count).fill({ payload: 'a', delayMs: HOUR }))
    await queue.runWorker(handler, { signal: stopAt(HOUR + 100_000) })
    expect(frames[0]).toBe(HOUR + afterMs)
  }, YEARS),
)

it('the report of an idle worker never expires', () =>
  marbles(async () => {
    const backend = memoryBackend()
    const worker = new Queue('jobs', { backend }).runWorker(() => {}, { signal: stopAt(2 * HOUR) })
    for (let minute = 1; minute < 120; minute += 1) {
      await wait(60_000)
      expect(await readPipelines(backend, 'jobs'), `minute ${minute}`).toHaveLength(1)
    }
    await worker
  }, YEARS))
