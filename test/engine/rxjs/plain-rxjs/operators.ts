/** The operators from which a chain is drawn. Each comes with its twin for plain RxJS, where a delivery is just `{ payload }`. */
import * as millrace from 'millrace'
import * as rx from 'rxjs'
import { wait } from '../../../support/pipelines.js'

export type Step = rx.OperatorFunction<unknown, unknown>

export interface Entry {
  /** Makes the operator. `n` is a drawn number from 1 to 7. */
  readonly of: (n: number) => Step
  /** The same operator over an array. Default: `of`. `passed` is how many values have passed the operator over the queue. */
  readonly plain?: (n: number, passed: number) => Step
  /** The operator may complete before its input does. */
  readonly endsEarly?: true
  /** The output depends on when the values come, and an array has no backpressure. */
  readonly isTimed?: true
  /** The handler gets a part. A cancel may release the message before the split knows that it has no other part. */
  readonly splits?: true
}

const later = async <T>(value: T) => wait(4).then(() => value)
const parity = ({ payload }: { payload: number }) => `${payload % 2}`
const ours = (of: (n: number) => unknown): Entry => ({ of: of as Entry['of'], plain: () => rx.identity })
const after = (ms: number) => rx.timer(ms).pipe(rx.ignoreElements())

/** The operators of RxJS that work upstream of a handler. A name begins with the name in the table of `rxjs.md`. */
export const OF_RXJS: Record<string, Entry> = {
  tap: { of: () => rx.tap(rx.noop) },
  delay: { of: () => rx.delay(10) },
  observeOn: { of: () => rx.observeOn(rx.asyncScheduler) },
  finalize: { of: () => rx.finalize(rx.noop) },
  take: { of: (n) => rx.take(n), endsEarly: true },
  takeWhile: { of: (n) => rx.takeWhile(({ payload }) => payload !== n, n % 2 === 0), endsEarly: true },
  takeUntil: { of: (n) => rx.takeUntil(rx.timer(n * n)), plain: (_, passed) => rx.take(passed), endsEarly: true },
  merge: { of: () => (source) => rx.merge(after(15), source) },
  mergeWith: { of: () => rx.mergeWith(after(150)) },
  groupBy: { of: () => rx.pipe(rx.groupBy(parity), rx.mergeAll()) },
  'groupBy with delays': { of: () => rx.pipe(rx.groupBy(parity), rx.mergeMap(rx.delay(10))) },
}

/** These pass each delivery on, so they work too. The table warns of them, because most functions return another value. */
export const ASYNC: Record<string, Entry> = {
  'async concatMap': { of: () => rx.concatMap(later) },
  'async mergeMap': { of: (n) => rx.mergeMap(later, n) },
}

/** The operators of Millrace that pass each message on. */
const OF_MILLRACE: Record<string, Entry> = {
  mapPayload: ours(() => millrace.mapPayload(rx.identity)),
  'async mapPayload': ours(() => millrace.mapPayload(later)),
  'mapPayload with lanes': ours((concurrency) => millrace.mapPayload(later, { concurrency })),
  filter: ours(() => millrace.filter(() => true, { otherwise: 'ack' })),
  'async filter': ours(() => millrace.filter(() => later(true), { otherwise: 'ack' })),
  flatMapPayload: { ...ours(() => millrace.flatMapPayload((payload) => [payload])), splits: true },
  mapBatch: ours((size) =>
    rx.pipe(millrace.batch({ size, withinMs: 5 }), millrace.mapBatch(later, { concurrency: 1 })),
  ),
  mapParts: ours(() =>
    rx.pipe(
      millrace.mapParts((payload) => [payload], millrace.mapPayload(later)),
      millrace.mapPayload(({ whole }) => whole),
    ),
  ),
  through: ours(() =>
    millrace.through(async function* (deliveries) {
      yield* deliveries
    }),
  ),
  'our merge': ours(() => (source) => millrace.merge([source])),
  route: ours(() => millrace.route(() => 'all', { all: millrace.mapPayload(rx.identity) })),
  broadcast: ours(() => millrace.broadcast([millrace.mapPayload(rx.identity)])),
  rateLimit: ours((limit) => millrace.rateLimit({ limit, perMs: 20 })),
  bulkhead: ours((concurrency) => millrace.bulkhead({ concurrency, by: () => 'all' })),
  oneAtATime: ours(() => millrace.oneAtATime({ by: () => 'all' })),
  circuitBreaker: ours(() => millrace.circuitBreaker({ failures: 5, windowMs: 1_000, halfOpenAfterMs: 100 })),
  retryInPlace: ours(() => millrace.retryInPlace({ times: 1, baseMs: 5 })),
  retryLater: ours(() => millrace.retryLater({ baseMs: 20 })),
  deadLetter: ours(() => millrace.deadLetter({ when: () => false })),
  outlastOutages: ours(() => millrace.outlastOutages()),
}

export const UPSTREAM = { ...OF_RXJS, ...ASYNC, ...OF_MILLRACE }

/** Downstream of the handler, the values are results, and every operator of RxJS works. */
export const DOWNSTREAM: Record<string, Entry> = {
  map: { of: () => rx.map((result) => [result]) },
  scan: { of: () => rx.scan((all, result) => [...all, result], []) },
  filter: { of: () => rx.filter((_, index) => index % 2 === 0) },
  skip: { of: (n) => rx.skip(n) },
  startWith: { of: () => rx.startWith('first') },
  concatWith: { of: () => rx.concatWith(rx.timer(5)) },
  delay: { of: () => rx.delay(10) },
  observeOn: { of: () => rx.observeOn(rx.asyncScheduler) },
  concatMap: { of: () => rx.concatMap(later) },
  bufferCount: { of: (n) => rx.bufferCount(n) },
  toArray: { of: () => rx.toArray() },
  takeLast: { of: (n) => rx.takeLast(n) },
  share: { of: () => rx.share() },
  retry: { of: () => rx.retry(2) },
  catchError: { of: () => rx.catchError(() => rx.EMPTY) },
  timeout: { of: () => rx.timeout(20_000) },
  bufferTime: { of: () => rx.bufferTime(70), isTimed: true },
  debounceTime: { of: (n) => rx.debounceTime(n), isTimed: true },
  switchMap: { of: () => rx.switchMap(later), isTimed: true },
  mergeWith: { of: (n) => rx.mergeWith(rx.timer(n * n)), isTimed: true },
  take: { of: (n) => rx.take(n), endsEarly: true },
  takeUntil: { of: (n) => rx.takeUntil(rx.timer(n * n)), endsEarly: true, isTimed: true },
}
