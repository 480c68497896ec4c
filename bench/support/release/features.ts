/** One small load for each feature. Only types come from `millrace` here, because the build is an argument. */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { Delivery, EnqueueOptions, Queue, QueueOptions, QueueWorkerOptions, SourceOptions } from 'millrace'
import * as rx from 'rxjs'
import { PAYLOAD, type Payload } from '../messages.js'
import { numbers } from '../workflows/flows.js'
import {
  type Build,
  closures,
  enqueueing,
  enqueueingKeys,
  fanningOut,
  KEYS,
  type Load,
  messageSteps,
  splittingWith,
  threeStages,
  through,
  work,
  working,
} from './loads.js'
import { childRuns, longRun, postedValues, schedules, sleeps } from './run-loads.js'

export const LANES = 10

type Job = Delivery<Payload>

/** How the queue and its messages differ from the plain ones. */
interface Variant {
  readonly settings?: Omit<QueueOptions<Payload>, 'backend'>
  readonly source?: SourceOptions
  optionsOf?(index: number): EnqueueOptions
}

/** Works the queue off, and calls `done` once for each message. */
type Consumer = (queue: Queue<Payload>, done: () => Promise<void>, build: Build, count: number) => Promise<unknown>

/** Fills a queue before each round, and checks that `consume` has finished each message. */
function consuming(consume: Consumer, { settings, optionsOf }: Variant = {}): Load {
  return (build, _, count) => {
    const queue = new build.millrace.Queue<Payload>(`${build.queue.name}-in`, { backend: build.backend, ...settings })
    return {
      prepare: () => queue.enqueueAll(numbers(count).map((index) => ({ payload: PAYLOAD, ...optionsOf?.(index) }))),
      async run() {
        let finished = 0
        const done = async (): Promise<void> => {
          finished += 1
        }
        await consume(queue, done, build, count)
        assert.equal(finished, count)
      },
    }
  }
}

/** `queue.runWorker`, with a handler that calls `handle` first. */
function worker(variant?: Variant, options?: QueueWorkerOptions, handle?: (job: Job) => unknown): Load {
  return consuming((queue, done, _, count) => {
    const stop = new AbortController()
    let left = count
    const handler = async (job: Job): Promise<string> => {
      await handle?.(job)
      await done()
      if (--left === 0) stop.abort()
      return 'a receipt'
    }
    return queue.runWorker(handler, { concurrency: LANES, signal: stop.signal, onFailure() {}, ...options })
  }, variant)
}

type FlowOf = (
  source: rx.Observable<Job>,
  build: Build['millrace'] & { readonly count: number },
  done: () => Promise<void>,
) => rx.Observable<unknown>

/** A pipeline under `runWorker`. */
function pipeline(flowOf: FlowOf, variant?: Variant): Load {
  return consuming((queue, done, { millrace }, count) => {
    const source = queue.source({ until: 'idle', ...variant?.source })
    return millrace.runWorker(flowOf(source, { ...millrace, count }, done), { onFailure() {} })
  }, variant)
}

/** A pipeline of one operator and the handler. */
function behind(
  operatorOf: (millrace: Build['millrace']) => rx.MonoTypeOperatorFunction<Job>,
  variant?: Variant,
): Load {
  return pipeline(
    (source, millrace, done) => source.pipe(operatorOf(millrace), millrace.mergeMap(done, LANES)),
    variant,
  )
}

const keyOf = (index: number): EnqueueOptions => ({ key: `key ${index % KEYS}` })
const KEYED: Variant = { settings: { perKey: {} }, optionsOf: keyOf }
/** No load reaches this rate. */
const WIDE_RATE = { limit: 10_000, perMs: 10 }

function failOnce({ attempt }: Job): void {
  if (attempt === 1) throw new Error('the load fails this attempt')
}

const WORKERS = {
  work: working,
  worker: worker(),
  recommended: worker(KEYED, { timeoutMs: 30_000 }, ({ signal }) => signal.throwIfAborted()),
  prefetch: worker({}, { prefetch: 50 }),
  results: worker({}, { storeResult: true }),
  progress: worker({}, {}, (job) => job.progress(50)),
  retries: worker({}, { retry: () => 1 }, failOnce),
  'auto-ack': pipeline((source, { mergeMap }, done) => source.pipe(mergeMap(done, LANES)), {
    source: { autoAck: true },
  }),
  loop: consuming(async (queue, done) => {
    for await (const job of queue.source({ until: 'empty' })) await job.ack().then(done)
  }),
  receive: consuming(async (queue, done, _, count) => {
    for (const _ of numbers(count)) await (await queue.receive())?.ack().then(done)
  }),
}

const SETTINGS = {
  rate: worker({ settings: { rate: WIDE_RATE } }),
  'key-rate': worker({ ...KEYED, settings: { perKey: {}, rate: { ...WIDE_RATE, perKey: true } } }),
  'ordered-keys': worker({ ...KEYED, settings: { perKey: { concurrency: 1 } } }),
  'max-claimed': worker({ settings: { limits: { maxClaimed: LANES / 2 } } }),
  ageing: worker({ settings: { ageing: { stepMs: 1_000 } }, optionsOf: (index) => ({ priority: index % 3 }) }),
  delays: worker({ optionsOf: (index) => ({ delayMs: 1 + (index % 20), ttlMs: 600_000, id: randomUUID() }) }),
  history: worker({ settings: { history: {} } }),
}

const PIPELINES = {
  rxjs: pipeline((source, { mergeMap }, done) =>
    source.pipe(rx.filter(Boolean), rx.tap(rx.noop), rx.map(rx.identity), mergeMap(done, LANES)),
  ),
  'rxjs-take': pipeline((source, { count, mergeMap }, done) => source.pipe(rx.take(count), mergeMap(done, LANES))),
  'rxjs-wait': behind(() => rx.concatMap(async (job) => job)),
  // 0.13.0 loses the last messages of `take(count), delay(1)`, so this load takes them after the delay.
  'rxjs-delay': pipeline((source, { count, mergeMap }, done) =>
    source.pipe(rx.delay(1), rx.take(count), mergeMap(done, LANES)),
  ),
  'rxjs-groups': pipeline(
    (source, { handle }, done) =>
      source.pipe(
        rx.groupBy(({ key }) => key),
        rx.mergeMap((group) => group.pipe(rx.concatMap(handle(done)))),
      ),
    KEYED,
  ),
  'rxjs-handle': pipeline((source, { handle }, done) => source.pipe(rx.mergeMap(handle(done), LANES))),
  stages: threeStages,
  'plain-stages': behind(({ filter, mapPayload }) =>
    rx.pipe(
      filter<Payload>(async () => true, { otherwise: 'ack' }),
      mapPayload(async (payload: Payload) => payload),
    ),
  ),
  batch: pipeline((source, { batch, mapBatch, mergeMap }, done) =>
    source.pipe(
      batch({ size: 20, withinMs: 10 }),
      mapBatch(async (payloads) => payloads, { concurrency: 2 }),
      mergeMap(done, LANES),
    ),
  ),
  'batch-by': pipeline(
    (source, { batch, mergeMap }, done) =>
      source.pipe(
        batch({ size: 20, withinMs: 10, by: async ({ key }) => key }),
        mergeMap((jobs) => Promise.all(jobs.map(done)), LANES),
      ),
    KEYED,
  ),
  generator: behind(({ through }) =>
    through(async function* (jobs: AsyncIterable<Job>) {
      yield* jobs
    }),
  ),
  route: pipeline((source, { mergeMap, route }, done) =>
    source.pipe(route(() => 'mail', { mail: mergeMap(done, LANES), pdf: mergeMap(work, LANES) })),
  ),
  'retry-in-place': behind(({ retryInPlace }) => retryInPlace({ times: 2 })),
  'outlast-outages': behind(({ outlastOutages }) => outlastOutages()),
  adaptive: pipeline((source, { adaptive, mergeMap }, done) => source.pipe(mergeMap(done, adaptive({ max: LANES })))),
  split: splittingWith({}),
  'resumable-split': splittingWith({ resumable: true }),
  parts: pipeline((source, { mapParts, mapPayload, mergeMap }, done) =>
    source.pipe(
      mapParts(() => numbers(3), mapPayload(work, { concurrency: LANES })),
      mergeMap(done, LANES),
    ),
  ),
  merge: consuming((queue, done, { millrace: { merge, mergeMap, runWorker }, queue: empty }) =>
    runWorker(merge([empty, queue].map((each) => each.source({ until: 'idle' }))).pipe(mergeMap(done, LANES))),
  ),
  broadcast: pipeline((source, { broadcast, mergeMap }, done) =>
    source.pipe(broadcast([mergeMap(work, LANES), mergeMap(done, LANES)])),
  ),
  'rate-limit': behind(({ rateLimit }) => rateLimit({ ...WIDE_RATE, burst: WIDE_RATE.limit })),
  'one-at-a-time': behind(({ oneAtATime }) => oneAtATime(), KEYED),
  bulkhead: through('bulkhead'),
  'circuit-breaker': behind(({ circuitBreaker }) =>
    circuitBreaker({ failures: 5, windowMs: 1_000, halfOpenAfterMs: 1_000 }),
  ),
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
}

/** Calls `send` for each operation, in `LANES` lanes. */
async function inLanes(count: number, send: () => Promise<unknown>): Promise<void> {
  let left = count
  const lanes = numbers(LANES).map(async () => {
    while (left-- > 0) await send()
  })
  await Promise.all(lanes)
}

const PRODUCERS = {
  enqueue: enqueueing,
  'enqueue-all': enqueueingKeys({ perKey: {} }),
  'wait-for-store': ({ millrace, backend, queue: { name } }, _, count) => {
    const queue = new millrace.Queue<Payload>(`${name}-in`, { backend, waitForStoreMs: 60_000 })
    const options = { delayMs: 60_000, ttlMs: 600_000 }
    return { prepare: () => queue.purge(), run: () => inLanes(count, () => queue.enqueue(PAYLOAD, options)) }
  },
  request: ({ queue, signal }, concurrency, count) => {
    void queue.work(() => 'a reply', { concurrency, signal, storeResult: true })
    return { run: () => inLanes(count, async () => assert.equal(await queue.request(PAYLOAD), 'a reply')) }
  },
  topic: async ({ millrace: { Topic, drain, mergeMap }, backend, queue: { name } }, lanes, count) => {
    const topic = new Topic<Payload>(`${name}-topic`, { backend })
    const groups = [await topic.group('mail'), await topic.group('billing')]
    return {
      async run() {
        await inLanes(count, () => topic.publish(PAYLOAD))
        for (const group of groups) assert.equal((await drain(group.source().pipe(mergeMap(work, lanes)))).acked, count)
      },
    }
  },
} satisfies Record<string, Load>

const WORKFLOWS = {
  closures,
  steps: messageSteps,
  'fan-out': fanningOut('step'),
  'fan-out-map': fanningOut('map'),
  'long-run': longRun,
  'child-runs': childRuns,
  sleeps,
  values: postedValues,
  schedules,
}

export const FEATURES = { ...WORKERS, ...SETTINGS, ...PIPELINES, ...PRODUCERS, ...WORKFLOWS }

export type Feature = keyof typeof FEATURES
