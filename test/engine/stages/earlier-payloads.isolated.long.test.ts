/** A pipeline downloads files, passes them through one operator, and shrinks them. The files must be garbage before their acks. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import * as m from 'millrace'
import { openTelemetry } from 'millrace/otel'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { quiet, upTo, wait } from '../../support/pipelines.ts'
import { gate } from '../../support/wait.ts'

setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc') as () => void

const FILES = 40
/** An operator or a generator may still refer to its last value. */
const LAST_VALUES = 8

interface File {
  readonly id: number
}

const lanes = { concurrency: 2 }
const copy = async ({ id }: File): Promise<File> => ({ id })
const shrink = (options = {}, work = copy) => m.mapPayload(work, { ...lanes, ...options })
const pairs = () => m.batch({ size: 2, withinMs: 1 })
const shrinkAll = () => m.mapBatch((files: File[]) => Promise.all(files.map(copy)), lanes)
const byId = ({ id }: m.Delivery<File>) => id
const refused = Object.assign(new Error('refused'), { code: 'ECONNREFUSED' })
const rate = { limit: 2, perMs: 1 }

/** Throws at the first call for each file. */
function failsOnce(error: Error) {
  const seen = new Set<number>()
  return (file: File) => (seen.has(file.id) || !seen.add(file.id) ? copy(file) : Promise.reject(error))
}

async function* passAll(deliveries: AsyncIterable<m.Delivery<File>>) {
  yield* deliveries
}

/** The `cleanUp` and the `setAside` of a split need their payloads until the parts have ended. */
const STEPS: Record<string, (other: m.Queue<unknown>) => unknown[]> = {
  'a stage': () => [shrink()],
  'a stage with many idle lanes': () => [shrink({ concurrency: FILES })],
  'an ordered stage': () => [shrink({ ordered: true })],
  'a stage with a prefetch': () => [shrink({ prefetch: 4 })],
  'a stage with a changing concurrency': () => [shrink({ concurrency: new rx.BehaviorSubject(2) })],
  'an adaptive stage': () => [shrink({ concurrency: m.adaptive({ max: 2 }) })],
  'a stage with a time limit': () => [shrink({ timeoutMs: 600_000 })],
  'a stage that reads its signal': () => [shrink({ timeoutMs: 600_000 }, (file, { signal }) => signal && copy(file))],
  'a stage that returns an Observable': () => [shrink({}, (file) => rx.from(copy(file)))],
  'a stage with cleanUp': () => [shrink({ cleanUp() {} })],
  'a stage that waits for a RetryAfter': () => [shrink({}, failsOnce(new m.RetryAfter(1, { inPlace: true })))],
  'mapPayload without lanes': () => [m.mapPayload(copy)],
  'mapPayload that waits for a RetryAfter': () => [m.mapPayload(failsOnce(new m.RetryAfter(1, { inPlace: true })))],
  filter: () => [m.filter(async () => true, { otherwise: 'ack' }), shrink()],
  mapBatch: () => [pairs(), shrinkAll()],
  'batch by key': () => [m.batch({ size: 1, withinMs: 1, by: async (each) => byId(each) }), shrinkAll()],
  flatMapPayload: () => [m.flatMapPayload(({ id }: File) => [{ id }])],
  'a resumable flatMapPayload': () => [m.flatMapPayload(({ id }: File) => [{ id }], { resumable: true })],
  'the parts of flatMapPayload': () => [m.flatMapPayload((file: File) => [file]), shrink()],
  mapParts: () => [m.mapParts((file: File) => [file], shrink()), shrink()],
  'a resumable mapParts with cleanUp and setAside': (to) => [
    m.mapParts(
      () => [1],
      m.concatMap(() => {}),
      { resumable: true, cleanUp() {}, setAside: { to, max: 1 } },
    ),
    shrink(),
  ],
  through: () => [m.through(passAll), shrink()],
  route: () => [m.route(() => 'only', { only: shrink() })],
  broadcast: () => [m.broadcast([shrink()])],
  merge: () => [(files) => m.merge([files]), shrink()],
  oneAtATime: () => [m.oneAtATime({ by: byId }), shrink()],
  bulkhead: () => [m.bulkhead({ concurrency: 1, by: byId }), shrink()],
  rateLimit: () => [m.rateLimit(rate), shrink()],
  'rateLimit by key': () => [m.rateLimit({ ...rate, by: () => 'key' }), shrink()],
  'a shared rateLimit': ({ backend }) => [m.rateLimit({ limit: 100, perMs: 100, name: 'api', backend }), shrink()],
  'rateLimit with the cost of a batch': () => [
    pairs(),
    m.rateLimit({ ...rate, cost: ({ length }) => length }),
    shrinkAll(),
  ],
  retryInPlace: () => [m.retryInPlace({ times: 1, baseMs: 1 }), shrink({}, failsOnce(new Error('busy')))],
  'retryLater and deadLetter': () => [m.retryLater({ baseMs: 1 }), m.deadLetter({ when: () => false }), shrink()],
  circuitBreaker: () => [m.circuitBreaker({ failures: 5, windowMs: 1_000, halfOpenAfterMs: 1_000 }), shrink()],
  outlastOutages: () => [m.outlastOutages(), shrink()],
  'outlastOutages in an outage': () => [m.outlastOutages(), shrink({}, failsOnce(refused))],
  'an RxJS operator': () => [rx.tap(() => {}), shrink()],
}

interface SetUp {
  readonly sink: typeof m.run
  readonly middleware?: unknown[]
  /** Without lanes, the first delivery that a middleware sees has the file. */
  readonly downloads?: typeof lanes
}

const SET_UPS: Record<string, SetUp> = {
  run: { sink: m.run, downloads: lanes },
  runWorker: { sink: m.runWorker, downloads: lanes },
  telemetry: { sink: m.run, middleware: [openTelemetry()] },
}

describe.each(Object.entries(SET_UPS))('under %s', (_, { sink, middleware, downloads }) => {
  it.each(Object.entries(STEPS))('%s frees its input before the ack', (_, stepsOf) =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue<number>('', undefined, { middleware })
      await queue.enqueueAll(upTo(FILES).map((id) => ({ payload: id, key: `${id % 2}` })))
      const files: WeakRef<File>[] = []
      const download = (id: number): File => {
        const file = { id }
        files.push(new WeakRef(file))
        return file
      }
      const [allArrived, saved, stop] = [gate(), gate(), new AbortController()]
      let arrived = 0
      const save = () => {
        if (++arrived === FILES) allArrived.open()
        return saved.promise
      }
      const steps = [m.mapPayload(download, downloads), ...stepsOf(testQueue(''))]
      // This stage makes the files wait in each buffer upstream.
      const slow = m.mapPayload(() => wait(1), { concurrency: 1 })
      const running = sink(m.pipe(queue.source(), ...steps, slow, m.mergeMap(save, 4 * FILES)), {
        ...quiet,
        signal: stop.signal,
      })

      await Promise.race([allArrived.promise, running])
      await wait(1)
      collectGarbage()
      const kept = files.filter((file) => file.deref()).length
      const { claimed } = await queue.stats()
      saved.open()
      stop.abort()
      await running

      expect(claimed).toBe(FILES)
      expect(kept).toBeLessThanOrEqual(LAST_VALUES)
    }),
  )
})
