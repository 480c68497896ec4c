/** The operators from which a chain is drawn. Each comes with its twin for plain RxJS, where a delivery is just `{ payload }`. */
import * as millrace from 'millrace'
import * as rx from 'rxjs'
import { wait } from '../../support/pipelines.ts'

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
  /** The operator refuses a source with `autoAck`. */
  readonly isStage?: true
  /** Values may leave in another order than over an array. */
  readonly reorders?: true
  /** The operator keeps its source subscribed after its readers have left, or passes a delivery to several branches. */
  readonly shares?: true
  /** The operator contains a stage, which the source cannot see at its start. So `autoAck` is refused at the first message. */
  readonly hidesStage?: true
  /** The operator merges a stream that outlasts the chain's work. */
  readonly isEndless?: true
  /** The operator emits one value for each result, after this time. So a slow loop downstream slows the handler down. */
  readonly lagMs?: number
}

const later = async <T>(value: T) => wait(4).then(() => value)
export const parity = ({ payload }: { payload: number }) => `${payload % 2}`
const ours = (of: (n: number) => unknown): Entry => ({ of: of as Entry['of'], plain: () => rx.identity })
const stage = (of: (n: number) => unknown): Entry => ({ ...ours(of), isStage: true })
const after = (ms: number) => rx.timer(ms).pipe(rx.ignoreElements())
const endless: Entry = { of: () => rx.mergeWith(after(600_000)), isEndless: true }

/** The operators of RxJS that work upstream of a handler. A name begins with the name in the table of `rxjs.md`. */
export const OF_RXJS: Record<string, Entry> = {
  tap: { of: () => rx.tap(rx.noop) },
  delay: { of: () => rx.delay(10) },
  observeOn: { of: () => rx.observeOn(rx.asyncScheduler) },
  finalize: { of: () => rx.finalize(rx.noop) },
  take: { of: (n) => rx.take(n), endsEarly: true },
  takeWhile: { of: (n) => rx.takeWhile((_, index) => index !== n, n % 2 === 0), endsEarly: true },
  takeUntil: {
    of: (n) => rx.takeUntil(rx.timer(n * n)),
    plain: (_, passed) => rx.take(passed),
    endsEarly: true,
  },
  merge: { of: () => (source) => rx.merge(after(15), source) },
  mergeWith: { of: () => rx.mergeWith(after(150)) },
  'mergeWith an endless stream': endless,
  groupBy: { of: () => rx.pipe(rx.groupBy(parity), rx.mergeAll()) },
  'groupBy with delays': { of: () => rx.pipe(rx.groupBy(parity), rx.mergeMap(rx.delay(10))) },
  'delay for longer than the grace': { of: () => rx.delay(15_000) },
  'groupBy with expiry': {
    of: () => rx.pipe(rx.groupBy(parity, { duration: rx.debounceTime(30) }), rx.mergeMap(rx.delay(10))),
    shares: true,
  },
  'groupBy with our mapPayload': ours(() => rx.pipe(rx.groupBy(parity), rx.mergeMap(millrace.mapPayload(later)))),
}

/** These pass each delivery on, so they work too. The table warns of them, because most functions return another value. */
const ASYNC: Record<string, Entry> = {
  'async concatMap': { of: () => rx.concatMap(later) },
  'async mergeMap': { of: (n) => rx.mergeMap(later, n) },
  'groups with lookups': {
    of: () => rx.pipe(rx.groupBy(parity), rx.mergeMap(rx.concatMap(later))),
    reorders: true,
  },
}

const settings = () => rx.concat(rx.of('a'), rx.timer(7))
const first = rx.map(([delivery]) => delivery)
const isOdd = ({ payload }: { payload: number }) => payload % 2 === 1
const inTwoBranches = (shared: rx.Observable<{ payload: number }>) => {
  const [odd, even] = rx.partition(shared, isOdd)
  return rx.merge(odd.pipe(rx.delay(10)), even)
}

/** The manual promises less for these operators of RxJS, but they too pass each delivery on. */
const RARE: Record<string, Entry> = {
  windowCount: { of: (n) => rx.pipe(rx.windowCount(n), rx.mergeAll()) },
  windowTime: { of: () => rx.pipe(rx.windowTime(5_000), rx.mergeAll()) },
  bufferTime: { of: () => rx.pipe(rx.bufferTime(500), rx.mergeAll()) },
  share: { of: () => rx.share(), shares: true },
  connect: { of: () => rx.connect(inTwoBranches), reorders: true, shares: true },
  withLatestFrom: { of: () => rx.pipe(rx.withLatestFrom(settings()), rx.delay(10), first) },
  zip: { of: () => rx.pipe(rx.zipWith(rx.interval(500)), first) },
  race: { of: () => rx.raceWith(rx.NEVER) },
  timeout: { of: () => rx.timeout(3_000_000) },
  retry: { of: () => rx.retry(2) },
  catchError: { of: () => rx.catchError(() => rx.EMPTY) },
  delayWhen: { of: () => rx.delayWhen(({ payload }) => rx.timer(10 + payload)) },
  'paced concatMap': { of: () => rx.concatMap((delivery) => rx.of(delivery).pipe(rx.delay(10))) },
  subscribeOn: { of: () => rx.subscribeOn(rx.asyncScheduler) },
  defer: { of: () => (source) => rx.defer(() => source) },
}

/** The operators of Millrace that pass each message on. */
const OF_MILLRACE: Record<string, Entry> = {
  mapPayload: ours(() => millrace.mapPayload(rx.identity)),
  'async mapPayload': ours(() => millrace.mapPayload(later)),
  'mapPayload with lanes': stage((concurrency) => millrace.mapPayload(later, { concurrency })),
  filter: ours(() => millrace.filter(() => true, { otherwise: 'ack' })),
  'async filter': ours(() => millrace.filter(() => later(true), { otherwise: 'ack' })),
  flatMapPayload: { ...stage(() => millrace.flatMapPayload((payload) => [payload])), splits: true },
  mapBatch: stage((size) =>
    rx.pipe(millrace.batch({ size, withinMs: 5 }), millrace.mapBatch(later, { concurrency: 1 })),
  ),
  mapParts: stage(() =>
    rx.pipe(
      millrace.mapParts((payload) => [payload], millrace.mapPayload(later)),
      millrace.mapPayload(({ whole }) => whole),
    ),
  ),
  through: stage(() =>
    millrace.through(async function* (deliveries) {
      yield* deliveries
    }),
  ),
  'our merge': ours(() => (source) => millrace.merge([source])),
  route: stage(() => millrace.route(() => 'all', { all: millrace.mapPayload(rx.identity) })),
  broadcast: stage(() => millrace.broadcast([millrace.mapPayload(rx.identity)])),
  rateLimit: ours((limit) => millrace.rateLimit({ limit, perMs: 20 })),
  'rateLimit for each key': stage((limit) => millrace.rateLimit({ limit, perMs: 20, by: () => 'all' })),
  bulkhead: stage((concurrency) => millrace.bulkhead({ concurrency, by: () => 'all' })),
  oneAtATime: stage(() => millrace.oneAtATime({ by: () => 'all' })),
  circuitBreaker: ours(() => millrace.circuitBreaker({ failures: 5, windowMs: 1_000, halfOpenAfterMs: 100 })),
  retryInPlace: ours(() => millrace.retryInPlace({ times: 1, baseMs: 5 })),
  retryLater: ours(() => millrace.retryLater({ baseMs: 20 })),
  deadLetter: ours(() => millrace.deadLetter({ when: () => false })),
  outlastOutages: ours(() => millrace.outlastOutages()),
}

const STEPS = ['rateLimit', 'our merge', 'circuitBreaker', 'async filter', 'filter', 'retryLater', 'outlastOutages']
const STAGES = [
  'through',
  'mapPayload with lanes',
  'mapBatch',
  'route',
  'oneAtATime',
  'bulkhead',
  'rateLimit for each key',
]

/** Each group or window gets the step that `n` chooses. It emits its first message as soon as it begins. */
const within = (divide: Step, names: string[]): Entry => ({
  ...ours((n) => rx.pipe(divide, rx.mergeMap(OF_MILLRACE[names[n - 1]].of(n)))),
  reorders: true,
})

export const NESTED: Record<string, Entry> = {
  'our step in groups': within(rx.groupBy(parity), STEPS),
  'our step in windows': within(rx.windowCount(3), STEPS),
  'our stage in groups': { ...within(rx.groupBy(parity), STAGES), hidesStage: true },
  'our stage in windows': { ...within(rx.windowCount(3), STAGES), hidesStage: true },
}

export const UPSTREAM = { ...OF_RXJS, ...ASYNC, ...RARE, ...OF_MILLRACE, ...NESTED }

/** Downstream of the handler, the values are results, and every operator of RxJS works. */
export const DOWNSTREAM: Record<string, Entry> = {
  map: { of: () => rx.map((result) => [result]), lagMs: 0 },
  scan: { of: () => rx.scan((all, result) => [...all, result], []), lagMs: 0 },
  filter: { of: () => rx.filter((_, index) => index % 2 === 0) },
  skip: { of: (n) => rx.skip(n) },
  startWith: { of: () => rx.startWith('first'), lagMs: 0 },
  concatWith: { of: () => rx.concatWith(rx.timer(5)) },
  delay: { of: () => rx.delay(10), lagMs: 10 },
  observeOn: { of: () => rx.observeOn(rx.asyncScheduler), lagMs: 1 },
  concatMap: { of: () => rx.concatMap(later), lagMs: 4 },
  'slow concatMap': { of: () => rx.concatMap((result) => rx.of(result).pipe(rx.delay(25))), lagMs: 25 },
  'async mergeMap': { of: (n) => rx.mergeMap(later, n), lagMs: 4 },
  'an endless stream': { ...endless, lagMs: 0 },
  'a distant takeUntil': { of: () => rx.takeUntil(rx.timer(3_000_000)), lagMs: 0 },
  bufferCount: { of: (n) => rx.bufferCount(n) },
  toArray: { of: () => rx.toArray() },
  takeLast: { of: (n) => rx.takeLast(n) },
  share: { of: () => rx.share() },
  retry: { of: () => rx.retry(2), lagMs: 0 },
  catchError: { of: () => rx.catchError(() => rx.EMPTY), lagMs: 0 },
  timeout: { of: () => rx.timeout(3_000_000), lagMs: 0 },
  bufferTime: { of: () => rx.bufferTime(700), isTimed: true },
  debounceTime: { of: (n) => rx.debounceTime(n), isTimed: true },
  switchMap: { of: () => rx.switchMap(later), isTimed: true },
  mergeWith: { of: (n) => rx.mergeWith(rx.timer(n * n)), isTimed: true },
  take: { of: (n) => rx.take(n), endsEarly: true },
  takeUntil: { of: (n) => rx.takeUntil(rx.timer(n * n)), endsEarly: true, isTimed: true },
}
