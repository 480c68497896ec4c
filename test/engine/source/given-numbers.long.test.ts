/** A default yields to a number that the user has given. Two given numbers stay as they are. */
import {
  adaptive,
  batch,
  flatMapPayload,
  mapPayload,
  mergeMap,
  pipe,
  retryInPlace,
  retryLater,
  route,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'

const HOUR_MS = 3_600_000
const timeoutMs = 48 * HOUR_MS
/** A long lease needs few renewals. */
const OPTIONS = { leaseMs: 600_000, onWarning() {} }

/** `job` lasts three hours, and `failOnce` fails at its first call. `starts` has the hour of each call. */
const play = (test, options = {}) =>
  marbles(
    async ({ testQueue, scheduler }) => {
      const queue = testQueue('', undefined, { ...OPTIONS, ...options })
      await queue.enqueue('job')
      const starts: number[] = []
      const start = () => starts.push(Math.round(scheduler.now() / HOUR_MS))
      const job = () => start() && wait(3 * HOUR_MS).then(() => [0])
      const failOnce = () => start() === 1 && Promise.reject(new Error('not yet'))
      await test({ queue, starts, start, job, failOnce, ending: { signal: stopAt(4.5 * HOUR_MS), ...quiet } })
    },
    { maxFrames: 10 * HOUR_MS },
  )

const done = () => mergeMap(() => {}, 1)
const FOUR_HOURS = { baseMs: 4 * HOUR_MS, jitter: 0 }

describe.each([
  ['a queue', {}],
  ['a broker', { broker: OPTIONS }],
])('on %s, no default cuts', (_, options) => {
  it.each([
    ['the timeoutMs of a handler', ({ job }) => [mergeMap(job, { timeoutMs })], [0]],
    [
      'that timeoutMs after a progress()',
      ({ job }) => [mergeMap(({ progress }) => job(progress()), { timeoutMs })],
      [0],
    ],
    ['the timeoutMs of a stage', ({ job }) => [mapPayload(job, { timeoutMs }), done()], [0]],
    ['the timeoutMs of a split', ({ job }) => [flatMapPayload(job, { timeoutMs }), done()], [0]],
    ['the timeoutMs for a part', ({ job }) => [flatMapPayload(() => [0]), mergeMap(job, { timeoutMs })], [0]],
    ['the timeoutMs in a branch', ({ job }) => [route(() => 'long', { long: mergeMap(job, { timeoutMs }) })], [0]],
    [
      'the timeoutMs downstream of a route',
      ({ job }) => [route(() => 'long', { long: retryLater() }), mergeMap(job, { timeoutMs })],
      [0],
    ],
    ['the withinMs of a batch', ({ start }) => [batch({ size: 9, withinMs: 2 * HOUR_MS }), mergeMap(start, 1)], [2]],
    ['an extend()', ({ job }) => [mergeMap(({ extend }) => extend(4 * HOUR_MS).then(job), 1)], [0]],
    ['the baseMs of retryLater', ({ failOnce }) => [retryLater(FOUR_HOURS), mergeMap(failOnce, 1)], [0, 4]],
    [
      'the baseMs of retryInPlace',
      ({ failOnce }) => [retryInPlace({ times: 1, ...FOUR_HOURS }), mergeMap(failOnce, 1)],
      [0, 4],
    ],
  ])('%s', (_, stepsOf, expectedStarts) =>
    play(async (scene) => {
      const { acked, lost } = await run(pipe(scene.queue.source(), ...stepsOf(scene)), scene.ending)
      expect([acked, lost, scene.starts]).toEqual([1, 0, expectedStarts])
    }, options),
  )
})

it.each([
  ['timeoutMs', { timeoutMs }, 1],
  ['maxLeaseMs', { maxLeaseMs: 4 * HOUR_MS }, 1],
  ['timeoutMs and a shorter maxLeaseMs', { timeoutMs, maxLeaseMs: HOUR_MS }, 0],
  ['the default maxLeaseMs of a day if no time is given', {}, 1],
])('queue.runWorker obeys %s', (_, options, acked) =>
  play(async ({ queue, job, ending }) => {
    expect(await queue.runWorker(job, { ...options, ...ending, handleSignals: false })).toMatchObject({ acked })
  }),
)

it('a given maxMs still cuts baseMs', () =>
  play(async ({ queue, failOnce, starts, ending }) => {
    await queue.work(failOnce, { retry: { ...FOUR_HOURS, maxMs: HOUR_MS }, ...ending })
    expect(starts).toEqual([0, 1])
  }))

it('the other members of a failed batch keep their leases during a long search', () =>
  play(async ({ queue, ending }) => {
    await queue.enqueue('another job')
    const save = (members) => (members.length > 1 ? Promise.reject(new Error('too large')) : wait(2 * HOUR_MS))
    const flow = pipe(queue.source(), batch({ size: 2, withinMs: 5 }), mergeMap(save, { timeoutMs: 2.1 * HOUR_MS }))
    expect(await run(flow, ending)).toMatchObject({ acked: 2, lost: 0 })
  }))

it('adaptive begins with a min that exceeds its default lanes', () =>
  play(async ({ queue, job, starts }) => {
    await queue.enqueueAll(upTo(20).map((payload) => ({ payload })))
    await queue.work(job, { concurrency: adaptive({ min: 10, max: 20 }), signal: stopAt(10), ...quiet })
    expect(starts).toHaveLength(10)
  }))

it.each([
  ['timeoutMs', 'job', { timeoutMs }, [0]],
  ['baseMs', 'failOnce', { retry: FOUR_HOURS }, [0, 4]],
])('no default cuts the %s of a closure in a workflow', (_, name, options, expectedStarts) =>
  play(async (scene) => {
    await using reports = new Workflow('reports', { backend: scene.queue.backend })
    await reports.start(null, { id: 'report' })
    await reports.work((run) => run.do('build', scene[name], options), scene.ending)
    expect([(await reports.outcome('report', { timeoutMs: 0 })).state, scene.starts]).toEqual(['done', expectedStarts])
  }),
)
