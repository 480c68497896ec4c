/**
 * Each way in which a message can come to wait, under each limit, in each shape of a worker. The trouble lasts for 12 minutes, and a retry
 * waits for one. The limits are three attempts, or 9.5 minutes. `ends-on-stores.gate.test.ts` plays the rows that depend on a store.
 */
import {
  batch,
  deadLetter,
  flatMapPayload,
  mapPayload,
  mergeMap,
  outlastOutages,
  pipe,
  Queue,
  RetryAfter,
  retryLater,
  runWorker,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Task, Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { wait } from '../../support/pipelines.ts'
import { inHours, MINUTE, now, refused, SECOND } from '../../support/service-outages/kit.ts'
import { untilAborted } from '../../support/stages/calls.ts'

const LIMIT_MS = 9.5 * MINUTE
const HEALS_AT = 12 * MINUTE
const LIMITS = {
  attempts: { retry: { attempts: 3 } },
  forMs: { retry: { forMs: LIMIT_MS } },
  ttlMs: { ttlMs: LIMIT_MS },
}

const throwing = (error: Error) => () => Promise.reject(error)
const bug = throwing(new TypeError('no template'))
const down = throwing(refused())
const status = (code: number) =>
  throwing(new Error(`it has answered ${code}`, { cause: new Response(null, { status: code }) }))
const later = (ms: number, options?: object) => throwing(new RetryAfter(ms, options))
const advanced = (job, fail) => Promise.resolve(job.advance(job.deliveryCount)).then(fail)

/** The job outlasts the trouble. */
const DONE = {}
/** `calls` is exact. `onFailure` hears of the letter between `from` and `to` minutes after the first call. */
const dead = (calls: number | undefined, from?: number, to = from) => ({ isDead: true, calls, from, to })
/** No worker was free in time. The store makes the dead letter, unless it can leave that to the next worker with a route. */
const UNATTENDED = { ...dead(undefined, 12), isUnattended: true }
const AT_LIMIT = dead(undefined, 9, 9.5)
const NO_END = { attempts: DONE, forMs: DONE, ttlMs: DONE }

/** `counts`: each failure costs an attempt. `needs`: what only some shapes can do. */
// biome-ignore format: one row for each way
const WAYS = {
  'a bug': { call: bug, says: /no template/, counts: true, attempts: dead(3, 2), forMs: dead(10, 9), ttlMs: dead(10, 9) },
  // A requeue is no failure for `onFailure`.
  'a counted requeue': { call: (job) => job.requeue({ delayMs: MINUTE, reason: 'not yet' }), says: /not yet/, counts: true, attempts: dead(3), forMs: dead(10), ttlMs: dead(10) },
  'a refused connection': { call: down, says: /fetch failed/, attempts: DONE, forMs: AT_LIMIT, ttlMs: AT_LIMIT },
  'a 503': { call: status(503), says: /503/, attempts: DONE, forMs: AT_LIMIT, ttlMs: AT_LIMIT },
  'a 500': { call: status(500), says: /500/, isUnclear: true, attempts: dead(3, 2), forMs: dead(undefined, 7.5, 9.5), ttlMs: AT_LIMIT },
  'a plain 429': { call: status(429), says: /429/, attempts: DONE, forMs: dead(undefined, 7.5, 9.5), ttlMs: AT_LIMIT },
  'a timeout': { call: untilAborted, timeoutMs: SECOND, needs: 'timeouts', says: /time/i, isUnclear: true, attempts: dead(3, 2, 2.1), forMs: dead(undefined, 7.5, 9.6), ttlMs: dead(undefined, 9, 9.7) },
  // The letter may come at the refusal, or when the pause of the queue is over.
  'a RetryAfter of a minute': { call: later(MINUTE), says: /retry/i, attempts: DONE, forMs: dead(10, 9, 10), ttlMs: dead(10, 9, 10) },
  'a RetryAfter of 12 minutes': { call: later(HEALS_AT), says: /retry/i, attempts: DONE, forMs: dead(1, 0, 12), ttlMs: dead(1, 0, 12) },
  'a RetryAfter in its lane': { call: later(MINUTE, { inPlace: true }), says: /retry/i, attempts: DONE, forMs: dead(10, 9, 10), ttlMs: dead(10, 9, 10) },
  // The handler polls, or snoozes. Nothing has failed.
  'an uncounted requeue': { call: (job) => job.requeue({ delayMs: MINUTE, countAttempt: false }), ...NO_END },
  // The queue is paused from that minute until the trouble is over. So the retry was due in time, and is claimed too late.
  'a bug, then a pause': { call: bug, pauseAt: 5.5, says: /no template/, counts: true, attempts: dead(3, 2), forMs: dead(6, 12), ttlMs: dead(6, 12) },
  'a 500, then a pause': { call: status(500), pauseAt: 5.5, says: /500/, isUnclear: true, attempts: dead(3, 2), forMs: dead(undefined, 12), ttlMs: UNATTENDED },
  // No call has reached the service, so the next one is no retry.
  'an outage, then a pause': { call: down, pauseAt: 5.5, says: /fetch failed/, attempts: DONE, forMs: DONE, ttlMs: UNATTENDED },
  'a RetryAfter, then a pause': { call: later(MINUTE), pauseAt: 5.5, says: /retry/i, attempts: DONE, forMs: dead(6, 12), ttlMs: dead(6, 12) },
  // The first call comes 11 minutes after the enqueue. That time is no business of `forMs`.
  'a backlog, then a bug': { call: bug, backlog: 11, says: /no template/, attempts: dead(3, 2), forMs: dead(10, 9) },
  'a backlog, then an outage': { call: down, backlog: 11, says: /fetch failed/, attempts: DONE, forMs: AT_LIMIT },
  'a backlog, then a RetryAfter': { call: later(MINUTE), backlog: 11, says: /retry/i, attempts: DONE, forMs: dead(10, 9, 10) },
  // Each call comes further, and then fails.
  'a new cursor, then a bug': { call: (job) => advanced(job, bug), needs: 'cursors', ...NO_END },
  'a new cursor, then an outage': { call: (job) => wait(MINUTE).then(() => advanced(job, down)), needs: 'cursors', ...NO_END },
  // The second call begins in time, and a deploy stops it at minute 10.
  'a bug, then a stop': { call: (job) => (job.attempt === 1 ? bug() : Promise.race([wait(LIMIT_MS), untilAborted(job)])), stopAt: 10, ...NO_END },
}

/** The other ways differ from these only by their error, or by what happens in the store. No shape has a part in that. */
const WAYS_OF_SHAPES = [
  'a bug',
  'a refused connection',
  'a 500',
  'a timeout',
  'a RetryAfter of a minute',
  'a RetryAfter in its lane',
  'a new cursor, then a bug',
  'a bug, then a stop',
]

const asHandler = (jobs, call, options) => jobs.runWorker(call, options)

/** `stepsOf` gets the policies, and the options of the step that calls. */
function asPipeline(stepsOf) {
  return (jobs, call, { retry, deadLetter: route, timeoutMs, ...options }) => {
    const policies = [retryLater(retry), ...(route ? [deadLetter(route)] : [])]
    return runWorker(pipe(jobs.source(), ...stepsOf(call, policies, { concurrency: 1, timeoutMs })), options)
  }
}

async function asLoop(jobs, call, { retry, deadLetter: route, signal, onFailure }) {
  const source = jobs.source({ signal })
  source.events.subscribe((event) => event.type === 'failed' && onFailure(event))
  try {
    for await (const job of pipe(source, outlastOutages(), retryLater(retry), deadLetter(route)))
      await Promise.try(call, job).then(() => job.ack(), job.fail)
  } catch (error) {
    if (error.name !== 'AbortError') throw error
  }
}

const SHAPES = {
  'a handler without a route': { work: asHandler, hasNoRoute: true, playsAll: true },
  'a handler': { work: asHandler, playsAll: true },
  'a stage before the policies': {
    work: asPipeline((call, policies, step) => [
      mapPayload((_, job) => call(job), step),
      ...policies,
      mergeMap(() => {}, 1),
    ]),
  },
  'a batch': {
    work: asPipeline((call, policies, step) => [
      ...policies,
      batch({ size: 1, withinMs: 1 }),
      mergeMap(([job]) => call(job), step),
    ]),
  },
  'a split': {
    work: asPipeline((call, policies, step) => [...policies, flatMapPayload((mail) => [mail]), mergeMap(call, step)]),
    lacks: ['cursors'],
    isSplit: true,
  },
  'a loop': { work: asLoop, lacks: ['timeouts'] },
  "a workflow's step": { work: asHandler, isStep: true },
}

async function play(shape, way, { retry, ttlMs }) {
  const options = { backend: memoryBackend(), onWarning() {} }
  const letters = new Queue('letters', options)
  // A run waits for its step, which would so get only five attempts.
  const jobs = shape.isStep
    ? new Task('jobs', { ...options, ttlMs, maxDeliveries: 25 })
    : new Queue('jobs', { ...options, ttlMs })
  const runs = shape.isStep ? new Workflow('runs', options) : undefined
  const runsStop = new AbortController()
  const quiet = { handleSignals: false, onFailure() {} }
  const running = runs?.runWorker((run) => run.step('send', jobs, 'mail'), { ...quiet, signal: runsStop.signal })
  await (runs ? runs.start(null, { id: 'job' }) : jobs.enqueue('mail', { id: 'job' }))
  await wait((way.backlog ?? 0) * MINUTE)

  const start = now()
  const calls: number[] = []
  const heard: number[] = []
  const call = (job) => (calls.push(now() - start) && now() - start < HEALS_AT ? way.call(job) : undefined)
  function begin() {
    const stop = new AbortController()
    const working = shape.work(jobs, call, {
      retry: { ...retry, delayMs: MINUTE },
      timeoutMs: way.timeoutMs,
      deadLetter: shape.hasNoRoute ? undefined : { to: letters },
      onFailure: ({ next }) => next !== 'retry' && heard.push((now() - start) / MINUTE),
      signal: stop.signal,
      handleSignals: false,
      publishReports: false,
    })
    return () => Promise.all([working, stop.abort()])
  }

  let stop = begin()
  if (way.pauseAt) {
    await wait(way.pauseAt * MINUTE).then(() => jobs.pause())
    await wait(start + HEALS_AT - now()).then(() => jobs.resume())
  }
  if (way.stopAt)
    stop = await wait(way.stopAt * MINUTE)
      .then(stop)
      .then(begin)
  const { state, reason, error } = await (runs ?? jobs).outcome('job', { timeoutMs: 25 * MINUTE })
  await wait(SECOND).then(stop)
  await Promise.all([running, runsStop.abort()])
  const routed = await Array.fromAsync(letters.peek(), ({ payload }) => payload)
  await options.backend.close()
  return { state, reason: reason ?? error?.message, routed, calls, heard }
}

function rowsOf(shape) {
  const names = shape.playsAll ? Object.keys(WAYS) : WAYS_OF_SHAPES
  const ways = names.map((name) => [name, WAYS[name]]).filter(([, way]) => !shape.lacks?.includes(way.needs))
  const rows = ways.flatMap(([name, way]) => Object.keys(LIMITS).map((limit) => ({ name, way, limit })))
  // Under a given `maxDeliveries`, a `ttlMs` ends no retry.
  return rows.filter(({ way, limit }) => way[limit] && !(shape.isStep && way.counts && limit === 'ttlMs'))
}

async function check(shape, way, limit: string): Promise<void> {
  const { state, reason, routed, calls, heard } = await play(shape, way, LIMITS[limit])
  // Four such calls of a part are free.
  const wanted = shape.isSplit && way.isUnclear && limit === 'attempts' ? dead(7, 2, 2.5) : way[limit]
  if (!wanted.isDead) return expect({ state, heard }).toEqual({ state: 'done', heard: [] })

  expect(state).toBe(shape.isStep ? 'failed' : 'dead')
  expect(reason).toMatch(way.says)
  expect(routed).toEqual(shape.hasNoRoute ? [] : ['mail'])
  expect(calls).toHaveLength(wanted.calls ?? calls.length)
  expect(calls.at(-1)).toBeLessThanOrEqual(LIMIT_MS + 2 * SECOND)
  expect(heard).toHaveLength(wanted.from === undefined || (wanted.isUnattended && shape.hasNoRoute) ? 0 : 1)
  for (const minute of heard) expect(minute).toSatisfy((at) => at >= wanted.from && at <= wanted.to + 0.02)
}

describe.each(Object.entries(SHAPES))('in %s', (_, shape) => {
  it.each(rowsOf(shape))('$name under $limit', ({ way, limit }) => inHours(() => check(shape, way, limit)))
})
