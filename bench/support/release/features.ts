/**
 * One load for each feature, sorted by the dimension in which its cost could grow. A load of size n has n operations, and n of its dimension.
 *
 * Only types come from `millrace` here, because the build is an argument.
 */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Delivery, EnqueueOptions, Queue, QueueOptions, QueueWorkerOptions, SourceOptions } from 'millrace'
import * as rx from 'rxjs'
import { PAYLOAD, type Payload } from '../messages.ts'
import { numbers } from '../numbers.ts'
import {
  type Build,
  closures,
  enqueueing,
  fanningOut,
  type Load,
  messageSteps,
  splittingWith,
  threeStages,
  work,
} from './loads.ts'
import { childRuns, longRun, postedValues, schedules, sleeps } from './run-loads.ts'

/** The lanes of a load that grows in another dimension. */
export const LANES = 10

type Job = Delivery<Payload>

/** How the queue and its messages differ from the plain ones. */
interface Variant {
  readonly settings?: Omit<QueueOptions<Payload>, 'backend'>
  readonly source?: SourceOptions
  optionsOf?(index: number): EnqueueOptions
}

interface Size {
  readonly lanes: number
  readonly count: number
}

/** Works the queue off, and calls `done` once for each message. */
type Consumer = (queue: Queue<Payload>, done: () => Promise<void>, build: Build & Size) => Promise<unknown>

/** Fills a queue before each round, and checks that `consume` has finished each message. */
function consuming(consume: Consumer, { settings, optionsOf }: Variant = {}): Load {
  return (build, lanes, count) => {
    const queue = new build.millrace.Queue<Payload>(`${build.queue.name}-in`, { backend: build.backend, ...settings })
    return {
      prepare: () => queue.enqueueAll(numbers(count).map((index) => ({ payload: PAYLOAD, ...optionsOf?.(index) }))),
      async run() {
        let finished = 0
        let release: () => void = rx.noop
        // Empty handlers would leave most of many lanes idle. So there, each waits for the last.
        const allBusy = lanes > LANES ? new Promise<void>((resolve) => (release = resolve)) : undefined
        const done = async (): Promise<void> => {
          if (++finished === count) release()
          return allBusy
        }
        await consume(queue, done, { ...build, lanes, count })
        assert.equal(finished, count)
      },
    }
  }
}

/** `queue.runWorker`, with a handler that calls `handle` first. */
function worker(variant?: Variant, options?: QueueWorkerOptions, handle?: (job: Job) => unknown): Load {
  return consuming((queue, done, { lanes, count }) => {
    const stop = new AbortController()
    let left = count
    const handler = async (job: Job): Promise<string> => {
      await handle?.(job)
      await done()
      if (--left === 0) stop.abort()
      return 'a receipt'
    }
    return queue.runWorker(handler, { concurrency: lanes, signal: stop.signal, onFailure() {}, ...options })
  }, variant)
}

type FlowOf = (
  source: rx.Observable<Job>,
  build: Build['millrace'] & Size,
  done: () => Promise<void>,
) => rx.Observable<unknown>

/** A pipeline under `runWorker`. */
function pipeline(flowOf: FlowOf, variant?: Variant): Load {
  return consuming((queue, done, { millrace, lanes, count }) => {
    const source = queue.source({ until: 'idle', ...variant?.source })
    return millrace.runWorker(flowOf(source, { ...millrace, lanes, count }, done), { onFailure() {} })
  }, variant)
}

/** A pipeline of one operator and the handler. */
function behind(
  operatorOf: (millrace: Build['millrace'] & Size) => rx.MonoTypeOperatorFunction<Job>,
  variant?: Variant,
): Load {
  return pipeline(
    (source, millrace, done) => source.pipe(operatorOf(millrace), millrace.mergeMap(done, millrace.lanes)),
    variant,
  )
}

const keyOf = (index: number): EnqueueOptions => ({ key: `key ${index}` })
const KEYED: Variant = { settings: { perKey: {} }, optionsOf: keyOf }
const AUTO_ACK: Variant = { source: { autoAck: true } }
/** No load reaches this rate. */
const WIDE_RATE = { limit: 10_000, perMs: 10 }

function failOnce({ attempt }: Job): void {
  if (attempt === 1) throw new Error('the load fails this attempt')
}

/** Calls `send` for each operation, in so many lanes. */
async function inLanes(lanes: number, count: number, send: () => Promise<unknown>): Promise<void> {
  let left = count
  async function lane(): Promise<void> {
    while (left-- > 0) await send()
  }
  await Promise.all(numbers(lanes).map(lane))
}

type Loads = Readonly<Record<string, Load>>

/** Messages that wait in the queue. */
const BY_BACKLOG: Loads = {
  worker: worker(),
  prefetch: worker({}, { prefetch: 50 }),
  results: worker({}, { storeResult: true }),
  rate: worker({ settings: { rate: WIDE_RATE } }),
  'max-claimed': worker({ settings: { limits: { maxClaimed: LANES / 2 } } }),
  ageing: worker({ settings: { ageing: { stepMs: 1_000 } }, optionsOf: (index) => ({ priority: index % 3 }) }),
  delays: worker({ optionsOf: (index) => ({ delayMs: 1 + (index % 20), ttlMs: 600_000, id: randomUUID() }) }),
  history: worker({ settings: { history: {} } }),
  loop: consuming(async (queue, done) => {
    for await (const job of queue.source({ until: 'empty' })) await job.ack().then(done)
  }),
  receive: consuming(async (queue, done, { count }) => {
    for (const _ of numbers(count)) await (await queue.receive())?.ack().then(done)
  }),
  'rxjs-both-sides': pipeline((source, { mergeMap }, done) =>
    source.pipe(rx.filter(Boolean), rx.tap(rx.noop), mergeMap(done, LANES), rx.map(rx.identity), rx.tap(rx.noop)),
  ),
  'rxjs-loop': consuming(async (queue, done, { millrace: { mergeMap, pipe } }) => {
    const results = pipe(queue.source({ until: 'empty' }), mergeMap(work, LANES), rx.map(rx.identity), rx.tap(rx.noop))
    for await (const _ of results) await done()
  }),
  'rxjs-wait': behind(() => rx.concatMap(async (job) => job)),
  // 0.13.0 loses the last messages of `take(count), delay(1)`, so this load takes them after the delay.
  'rxjs-delay': behind(({ count }) => rx.pipe(rx.delay(1), rx.take(count))),
  'auto-ack-delay': behind(({ count }) => rx.pipe(rx.delay(1), rx.take(count)), AUTO_ACK),
  'plain-stages': behind(({ filter, mapPayload }) =>
    rx.pipe(
      filter<Payload>(async () => true, { otherwise: 'ack' }),
      mapPayload(async (payload: Payload) => payload),
    ),
  ),
  generator: behind(({ through }) =>
    through(async function* (jobs: AsyncIterable<Job>) {
      yield* jobs
    }),
  ),
  adaptive: pipeline((source, { adaptive, mergeMap }, done) => source.pipe(mergeMap(done, adaptive({ max: LANES })))),
  'rate-limit': behind(({ rateLimit }) => rateLimit({ ...WIDE_RATE, burst: WIDE_RATE.limit })),
  'dead-letters': consuming(
    async (queue, done, { millrace: { deadLetter, mergeMap, runWorker }, queue: letters }) => {
      const fail = (job: Job): Promise<void> => done().then(() => failOnce(job))
      await runWorker(queue.source({ until: 'idle' }).pipe(deadLetter({ to: letters }), mergeMap(fail, LANES)), {
        onFailure() {},
      })
      await letters.deadLetters.purgeAll()
    },
    { settings: { maxDeliveries: 1 } },
  ),
  'send-back': consuming(async (queue, done, { millrace: { deadLetter, drain, mergeMap }, queue: letters }) => {
    const refuse = mergeMap((job: Job) => job.deadLetter('the load refuses this job'), LANES)
    await drain(queue.source().pipe(deadLetter({ to: letters as never, all: true }), refuse))
    await queue.deadLetters.requeueAll({ from: letters })
    await drain(queue.source().pipe(mergeMap(done, LANES)))
  }),
  forward: consuming((queue, done, { millrace: { drain, mergeMap }, queue: target }) =>
    drain(queue.source().pipe(mergeMap((job) => job.forward(target, job.payload).then(done), LANES))),
  ),
  'to-queue': consuming((queue, done, { millrace: { toQueue }, queue: target }) =>
    toQueue(queue.source({ until: 'empty' }), target, ({ payload }) => done().then(() => payload)),
  ),
  topic: async ({ millrace: { Topic, drain, mergeMap }, backend, queue: { name } }, lanes, count) => {
    const topic = new Topic<Payload>(`${name}-topic`, { backend })
    const groups = [await topic.group('mail'), await topic.group('billing')]
    return {
      async run() {
        await inLanes(lanes, count, () => topic.publish(PAYLOAD))
        for (const group of groups) assert.equal((await drain(group.source().pipe(mergeMap(work, lanes)))).acked, count)
      },
    }
  },
}

/** Handlers or calls that run at once. */
const BY_LANES: Loads = {
  work: consuming((queue, done, { lanes, count }) => {
    const stop = new AbortController()
    let left = count
    return queue.work(() => done().then(() => --left || stop.abort()), { concurrency: lanes, signal: stop.signal })
  }),
  'busy-worker': worker(),
  progress: worker({}, {}, (job) => job.progress(50)),
  retries: worker({}, { retry: () => 1 }, failOnce),
  'auto-ack': behind(() => rx.identity, AUTO_ACK),
  'auto-ack-take': behind(({ count }) => rx.take(count), AUTO_ACK),
  rxjs: behind(() => rx.pipe(rx.filter(Boolean), rx.tap(rx.noop), rx.map(rx.identity))),
  'rxjs-take': behind(({ count }) => rx.take(count)),
  // The default credit allows only 1,000 calls of `handle` at once.
  'rxjs-handle': pipeline((source, { handle, lanes }, done) => source.pipe(rx.mergeMap(handle(done), lanes)), {
    source: { credit: 10_000 },
  }),
  stages: threeStages,
  route: pipeline((source, { lanes, mergeMap, route }, done) =>
    source.pipe(route(() => 'mail', { mail: mergeMap(done, lanes), pdf: mergeMap(work, LANES) })),
  ),
  'retry-in-place': behind(({ retryInPlace }) => retryInPlace({ times: 2 })),
  'outlast-outages': behind(({ outlastOutages }) => outlastOutages()),
  'circuit-breaker': behind(({ circuitBreaker }) =>
    circuitBreaker({ failures: 5, windowMs: 1_000, halfOpenAfterMs: 1_000 }),
  ),
  merge: consuming((queue, done, { millrace: { merge, mergeMap, runWorker }, queue: empty, lanes }) =>
    runWorker(merge([empty, queue].map((each) => each.source({ until: 'idle' }))).pipe(mergeMap(done, lanes))),
  ),
  broadcast: pipeline((source, { broadcast, lanes, mergeMap }, done) =>
    source.pipe(broadcast([mergeMap(work, lanes), mergeMap(done, lanes)])),
  ),
  enqueue: enqueueing,
  'wait-for-store': ({ millrace, backend, queue: { name } }, lanes, count) => {
    const queue = new millrace.Queue<Payload>(`${name}-in`, { backend, waitForStoreMs: 60_000 })
    const options = { delayMs: 60_000, ttlMs: 600_000 }
    return { prepare: () => queue.purge(), run: () => inLanes(lanes, count, () => queue.enqueue(PAYLOAD, options)) }
  },
  request: ({ queue, signal }, concurrency, count) => {
    void queue.work(() => 'a reply', { concurrency, signal, storeResult: true })
    return { run: () => inLanes(concurrency, count, async () => assert.equal(await queue.request(PAYLOAD), 'a reply')) }
  },
}

/** Each message has its own key. */
const BY_KEYS: Loads = {
  recommended: worker(KEYED, { timeoutMs: 30_000 }, ({ signal }) => signal.throwIfAborted()),
  'key-rate': worker({ ...KEYED, settings: { perKey: {}, rate: { ...WIDE_RATE, perKey: true } } }),
  'ordered-keys': worker({ ...KEYED, settings: { perKey: { concurrency: 1 } } }),
  'one-at-a-time': behind(({ oneAtATime }) => oneAtATime(), KEYED),
  bulkhead: behind(({ bulkhead }) => bulkhead({ concurrency: LANES }), KEYED),
  'batch-by': pipeline(
    (source, { batch, mergeMap }, done) =>
      source.pipe(
        batch({ size: 20, withinMs: 10, by: async ({ key }) => key }),
        mergeMap((jobs) => Promise.all(jobs.map(done)), LANES),
      ),
    KEYED,
  ),
}

/** Each message opens a group of `groupBy`. */
const BY_GROUPS: Loads = {
  'rxjs-groups': pipeline(
    (source, { handle }, done) =>
      source.pipe(
        rx.groupBy(({ key }) => key),
        rx.mergeMap((group) => group.pipe(rx.concatMap(handle(done)))),
      ),
    KEYED,
  ),
  'groups-upstream': behind(
    () =>
      rx.pipe(
        rx.groupBy(({ key }) => key),
        rx.mergeAll(),
      ),
    KEYED,
  ),
  'groups-downstream': pipeline(
    (source, { mergeMap }, done) =>
      source.pipe(
        mergeMap(({ key }) => done().then(() => key), LANES),
        rx.groupBy(rx.identity),
        rx.mergeMap((group) => group.pipe(rx.count())),
      ),
    KEYED,
  ),
  // Under `runWorker`, the reports of 0.14.0 on 10,000 steps leave no time for the work.
  'auto-ack-groups': consuming(
    (queue, done, { millrace: { concatMap, drain }, count }) =>
      drain(
        queue.source({ autoAck: true }).pipe(
          rx.take(count),
          rx.groupBy(({ key }) => key),
          rx.mergeMap((group) => group.pipe(concatMap(done))),
        ),
      ),
    KEYED,
  ),
}

/** Messages in one batch, or parts of one message. */
const BY_BATCH_SIZE: Loads = {
  batch: pipeline((source, { batch, count, mapBatch, mergeMap }, done) =>
    source.pipe(
      batch({ size: count, withinMs: 60_000 }),
      mapBatch(async (payloads) => payloads, { concurrency: 2 }),
      mergeMap(done, LANES),
    ),
  ),
  // The saves outlast the input, so the end of the pipeline waits for acked work.
  'auto-ack-batches': pipeline(
    (source, { batch, count, mergeMap }, done) =>
      source.pipe(
        rx.take(count),
        batch({ size: count, withinMs: 60_000 }),
        mergeMap((jobs) => nextTurn().then(() => Promise.all(jobs.map(done))), LANES),
      ),
    AUTO_ACK,
  ),
  'enqueue-all': ({ millrace, backend, queue: { name } }, _, count) => {
    const queue = new millrace.Queue<Payload>(`${name}-in`, { backend, perKey: {} })
    const entries = numbers(count).map((index) => ({ payload: PAYLOAD, ...keyOf(index) }))
    return { prepare: () => queue.purge(), run: () => queue.enqueueAll(entries) }
  },
  split: splittingWith({}),
  'resumable-split': splittingWith({ resumable: true }),
  parts: ({ millrace: { drain, mapParts, mapPayload, mergeMap }, queue }, concurrency, count) => {
    const parts = mapParts(() => numbers(count), mapPayload(work, { concurrency }))
    return {
      prepare: () => queue.enqueue(PAYLOAD),
      run: async () => assert.equal((await drain(queue.source().pipe(parts, mergeMap(work, concurrency)))).acked, 1),
    }
  },
}

/** Steps of one run. */
const BY_RUN_LENGTH: Loads = {
  'fan-out': fanningOut('step'),
  'fan-out-map': fanningOut('map'),
  'long-run': longRun,
  'child-runs': childRuns,
  sleeps,
  values: postedValues,
}

/** Steps in runs of ten, or schedules, that the store holds. */
const BY_STORED: Loads = {
  closures,
  steps: messageSteps,
  schedules,
}

const DIMENSIONS = {
  backlog: BY_BACKLOG,
  lanes: BY_LANES,
  keys: BY_KEYS,
  groups: BY_GROUPS,
  'batch-size': BY_BATCH_SIZE,
  'run-length': BY_RUN_LENGTH,
  stored: BY_STORED,
}

export interface Feature {
  readonly name: string
  readonly dimension: string
  open(build: Build, size: number): ReturnType<Load>
}

export const FEATURES: readonly Feature[] = Object.entries(DIMENSIONS).flatMap(([dimension, loads]) =>
  Object.entries(loads).map(([name, load]) => ({
    name,
    dimension,
    open: (build, size) => load(build, loads === BY_LANES ? size : LANES, size),
  })),
)
