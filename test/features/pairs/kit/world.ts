/** The store, the queues and the workers of the play that runs. Each play ends with a stop, after which nothing may be lost or claimed. */
import { type Backend, flatMapPayload, mergeMap, pipe, Queue, retryLater, runWorker, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { expect } from 'vitest'
import { conserved } from '../../../../src/testing/conserved.ts'
import { mortalBackend } from '../../../../src/testing/crash-sweep/mortal-backend.ts'
import { wait } from '../../../support/pipelines.ts'
import { viewOf } from '../../../support/workflow/world.ts'
import { at, elapsed, HOUR, ms, SECOND } from './times.ts'

const newProcess = (backend: Backend) => ({ backend, isAlive: true, opened: [], workers: [] })
const newWorld = (store: Backend) => ({ store, process: newProcess(store), calls: [], failures: [], warnings: [] })
export let world: ReturnType<typeof newWorld>

export async function inWorld(store: Backend, play: () => Promise<void>): Promise<void> {
  world = newWorld(store)
  const { opened, workers } = world.process
  try {
    await play()
    await Promise.all(workers.map((worker) => worker.kill()))
    for (const each of opened.filter((each) => each instanceof Queue)) {
      const stats = await each
        .stats()
        .catch((error) => (error.name === 'ClosedError' ? undefined : Promise.reject(error)))
      if (stats)
        expect({ claimed: stats.claimed, isConserved: conserved(stats) }).toEqual({ claimed: 0, isConserved: true })
    }
  } finally {
    await Promise.allSettled(workers.map((worker) => worker.kill()))
    await Promise.allSettled(opened.map((each) => each.close({ graceMs: 0 })))
  }
}

/** Objects of one name share what is stored, as two processes do. */
function opener(Kind, usualName: string) {
  return (options = {}, name = usualName) => {
    const { process, warnings } = world
    const opened = new Kind(name, { backend: process.backend, onWarning: (each) => warnings.push(each), ...options })
    process.opened.push(opened)
    return opened
  }
}

export const queue = opener(Queue, 'q')
export const topic = opener(Topic, 'news')
export const task = opener(Task, 'task')
export const workflow = opener(Workflow, 'flow')
export const schedules = opener(Schedules, 'plans')
export const named = (name: string, options = {}) => queue(options, name)

/** The ways to a store, as the `backend` of a queue. */
export const otherStore = () => memoryBackend()
export const faulty = (store = world.store) => faultyBackend(store)

/** Each call takes so long. */
export const slow = (time: string | (() => number)) =>
  viewOf(world.store, async (_, call) => wait(typeof time === 'function' ? time() : ms(time)).then(call))

/** The clock of the process is so many milliseconds ahead of the store's. */
export function skewed(aheadMs: number): Backend {
  const { scheduler } = world.store
  const schedule = scheduler.schedule.bind(scheduler)
  return { ...viewOf(world.store, (_, call) => call()), scheduler: { now: () => scheduler.now() + aheadMs, schedule } }
}

/** All calls fail between two times. */
export function down(from: string, to: string, store = world.store, kind = 'fail-request'): Backend {
  const backend = faulty(store)
  const cut = () => {
    const fault = backend.inject({ verb: '*', kind, times: Number.POSITIVE_INFINITY })
    void wait(ms(to) - elapsed()).then(fault.remove)
  }
  if (ms(from) === elapsed()) cut()
  else void wait(ms(from) - elapsed()).then(cut)
  return backend
}

/** What `start` opens belongs to a process of its own. Nothing of it reaches the store once `kill()` is called, or `diesAt` says so. */
export function doomed(start: () => unknown, diesAt = (_: 'request' | 'reply') => false) {
  const main = world.process
  const kill = () => void Object.assign(process, { isAlive: false })
  const onCall = () => {
    if (diesAt('request')) kill()
    return () => diesAt('reply') && kill()
  }
  const process = newProcess(mortalBackend(world.store, () => process.isAlive, onCall))
  world.process = process
  start()
  world.process = main
  return { kill, isAlive: () => process.isAlive }
}

export async function killedAt(time: string, start: () => unknown): Promise<void> {
  const { kill } = doomed(start)
  await at(time)
  kill()
}

/** Starts a worker. A play that reads its `ended` answers for its error too. */
function worker(run: (options: object) => Promise<unknown>, options = {}) {
  const [stopped, killed] = [new AbortController(), new AbortController()]
  const { failures, process } = world
  const onFailure = (failure) => failures.push(failure)
  const usual = { signal: stopped.signal, killSignal: killed.signal, handleSignals: false, publishReports: false }
  const ended = run({ ...usual, onFailure, ...options })
  let isWatched = false
  ended.catch(() => {})
  process.workers.push({
    kill: () => Promise.resolve(killed.abort()).then(() => (isWatched ? ended.catch(() => {}) : ended)),
  })
  return {
    get ended() {
      isWatched = true
      return ended
    },
    /** Begins a graceful stop, and fulfils with the summary. */
    stop() {
      stopped.abort()
      return this.ended
    },
    stopAt(time: string) {
      return at(time).then(() => this.stop())
    },
  }
}

const nameOf = ({ payload }) => (typeof payload === 'object' ? JSON.stringify(payload) : String(payload))

/** Notes each call of a handler, under the name of its payloads. */
export function noted(handler = (_value?, _call?) => {}, name?: string) {
  const { calls, process } = world
  return async (value) => {
    if (!process.isAlive) return new Promise(() => {})
    const members = [value].flat()
    const labels = members.map((each) => (name ?? nameOf(each)) + (each.attempt > 1 ? `#${each.attempt}` : ''))
    const label = Array.isArray(value) ? `[${labels}]` : labels[0]
    const running = calls.filter((call) => call.endedAt === undefined)
    const call = { label, at: elapsed(), delivery: members[0], members, beside: running }
    calls.push(call)
    try {
      return Object.assign(call, { result: await handler(value, call), isDone: true }).result
    } finally {
      call.endedAt = elapsed()
    }
  }
}

/** Retries wait for 1 s, 2 s, 4 s and so on. */
const BACKOFF = { baseMs: SECOND, jitter: 0 }
export const AN_HOUR_LATER = { retry: { baseMs: HOUR } }
export const ABRUPT = { drainMs: 0 }

/** A worker with one lane, and one with eight. */
export const work = (from, handler?, { retry, ...options } = {}) =>
  worker((all) => from.runWorker(noted(handler), all), { concurrency: 1, retry: { ...BACKOFF, ...retry }, ...options })
export const work8 = (from, handler?, options = {}) => work(from, handler, { concurrency: 8, ...options })

/** A worker of a pipeline, and its steps. */
export const serve = ([source, ...steps], options = {}) =>
  worker((all) => runWorker(pipe(source instanceof Queue ? source.source() : source, ...steps), all), options)
export const handle = (handler?, concurrency = 1, options = {}) => mergeMap(noted(handler), { concurrency, ...options })
export const retries = (options = {}) => retryLater({ ...BACKOFF, ...options })

/** A worker of a workflow, or of schedules. */
export const deploy = (flow, play, options = {}) =>
  worker(({ publishReports, ...all }) => flow.runWorker(play, all), options)
export const send = (plans, options = {}) => worker(({ publishReports, ...all }) => plans.runWorker(all), options)

/** A noted step or undo of a run. */
export const step = (run, name: string, closure?, { retry, ...options } = {}) =>
  run.do(name, noted(closure, name), { retry: { ...BACKOFF, ...retry }, ...options })
export const undo = (run, name = 'undo') => run.undo(name, noted(undefined, name))

/** Deploys a function, and starts its run `r`. */
export async function started(play, { start = {}, worker: ofWorker = {}, ...options } = {}) {
  const flow = workflow(options)
  const first = deploy(flow, play, ofWorker)
  await flow.start(null, { id: 'r', ...start })
  return { flow, worker: first, play }
}

/** The words of a text. `m1-3` stands for `m1 m2 m3`. */
export function names(text: string): string[] {
  return text
    .split(' ')
    .filter(Boolean)
    .flatMap((word) => {
      const [, stem, from, to] = /^(\D*)(\d+)-(\d+)$/.exec(word) ?? []
      return to ? Array.from({ length: to - from + 1 }, (_, index) => stem + (Number(from) + index)) : word
    })
}

/**
 * Enqueues or publishes each word as a payload under that id, and fulfils with the answers. `a=v1` has the id `a` and the payload `v1`.
 * With `keyed`, the first letter of the id is the key.
 */
export async function put(to, text: string, { keyed = false, ...options } = {}): Promise<string> {
  const answers: string[] = []
  for (const word of names(text)) {
    const [id, payload = id] = word.split('=')
    const all = { id, ...(keyed && { key: id[0] }), ...options }
    answers.push((await (to instanceof Topic ? to.publish(payload, all) : to.enqueue(payload, all))).status)
  }
  return answers.join(' ')
}

/** Makes a queue that holds these words. */
export async function holding(text: string, ofQueue = {}, ofMessages = {}) {
  const opened = queue(ofQueue)
  return put(opened, text, ofMessages).then(() => opened)
}

/** Enqueues a file such as `f1-5`, whose id is its first letter. `split` and `resumable` make parts of its rows. */
export const file = async (to, rows: string, options = {}) =>
  (await to.enqueue(rows, { id: rows[0], ...options })).status
export const split = (options = {}) => flatMapPayload((rows) => names(rows), options)
export const resumable = (options = {}) => split({ resumable: true, ...options })

/** Enqueues the words one by one, from now on. */
export async function trickle(to, text: string, gap: string, options = {}): Promise<void> {
  for (const word of names(text)) await put(to, word, options).then(() => wait(ms(gap)))
}

export const KEYED = { keyed: true }
export const AGAIN = { ifExists: 'again' }
export const KEEP_OPEN = { ifExists: 'keepOpen' }
export const ORDERED = { perKey: { concurrency: 1 } }
export const ONCE = { maxDeliveries: 1 }
