/** The states of a message and the cancels, and one play of a place with one of each. */
import * as m from 'millrace'
import { memoryBackend } from 'millrace/memory'
import * as rx from 'rxjs'
import { TICK_MS as AGE_MS } from '../../../../src/engine/letters/copy-id.ts'
import { pass, stopwatch } from '../../../support/fake-clock.ts'
import { Code, type Form, TICK_MS } from './code.ts'
import type { Place, Tools } from './places.ts'

const BOUNDS = { drainMs: 200, graceMs: 400 }
const LEASE_MS = 300
const CANCEL_AT = 500
const TIMEOUT_MS = 550
const MAX_LEASE_MS = 600
const STOP_MS = BOUNDS.drainMs + BOUNDS.graceMs

interface State {
  readonly is: 'held' | 'settled' | 'lost'
  readonly autoAck?: boolean
  readonly until?: 'idle'
  readonly begin?: (delivery: m.Delivery<unknown>, tools: Tools) => Promise<unknown>
}

export const STATES: Record<string, State> = {
  unsettled: { is: 'held' },
  'in a script': { is: 'held', until: 'idle' },
  acked: { is: 'settled', begin: ({ ack }) => ack() },
  'under autoAck': { is: 'settled', autoAck: true },
  requeued: { is: 'settled', begin: ({ requeue }) => requeue() },
  released: { is: 'settled', begin: ({ release }) => release() },
  forwarded: { is: 'settled', begin: ({ forward }, { other }) => forward(other, 'next') },
  'with a lost lease': { is: 'lost', begin: ({ id }, { queue }) => queue.retry(id) },
}

/** What a cancel can act on. */
interface Running {
  readonly source: m.QueueSource<unknown>
  readonly queue: m.Queue
}

interface Cancel {
  /** Gives the signal of the case to the source, to a `merge`, to the sink, or to RxJS. */
  readonly source?: (signal: AbortSignal) => m.SourceOptions
  readonly input?: (source: m.QueueSource<unknown>, signal: AbortSignal) => m.Flow<m.Delivery<unknown>>
  readonly sink?: (signal: AbortSignal) => m.SinkOptions
  readonly subscribe?: (flow: rx.Observable<unknown>, signal: AbortSignal) => void
  /** Default: aborts the signal of the case. */
  readonly act?: (running: Running) => unknown
  readonly needsSource?: boolean
  readonly kind: 'stop' | 'kill' | 'timeout' | 'maxLease'
}

const QUIETLY = { error() {} }

export const CANCELS: Record<string, Cancel> = {
  unsubscribe: {
    kind: 'stop',
    subscribe(flow, signal) {
      const subscription = flow.subscribe(QUIETLY)
      signal.addEventListener('abort', () => subscription.unsubscribe())
    },
  },
  takeUntil: {
    kind: 'stop',
    subscribe: (flow, signal) => flow.pipe(rx.takeUntil(rx.fromEvent(signal, 'abort'))).subscribe(QUIETLY),
  },
  "the sink's signal": { kind: 'stop', sink: (signal) => ({ signal }) },
  "the sink's killSignal": { kind: 'kill', sink: (killSignal) => ({ killSignal }) },
  "the source's signal": { kind: 'stop', needsSource: true, source: (signal) => ({ signal }) },
  "the source's killSignal": { kind: 'kill', needsSource: true, source: (killSignal) => ({ killSignal }) },
  "a merge's signal": { kind: 'stop', needsSource: true, input: (source, signal) => m.merge([source], { signal }) },
  'source.stop()': { kind: 'stop', needsSource: true, act: ({ source }) => source.stop() },
  'queue.close()': { kind: 'stop', act: ({ queue }) => queue.close() },
  timeoutMs: { kind: 'timeout' },
  maxLeaseMs: { kind: 'maxLease', needsSource: true, source: () => ({ maxLeaseMs: MAX_LEASE_MS }) },
}

/** Leaves out the cases that no program can build. */
export function isPlayed(place: Place, form: Form, state: State, cancel: Cancel): boolean {
  // A hang tests only that the sink ends. For that, one settlement can stand for all.
  if (form === 'a function that hangs' && state !== STATES.unsettled && state !== STATES.acked) return false
  if (form === 'a function that ends quietly' && state.is !== 'held') return false
  if (state.until && place.hasOwnSource) return false
  if (state.autoAck && place.lacksAutoAck) return false
  if (state.is === 'settled' && place.cannotSettle) return false
  if (cancel.kind === 'timeout') return place.hasTimeout === true
  if (cancel.subscribe) return place.steps !== undefined
  return !(cancel.needsSource && place.hasOwnSource) && !(cancel.sink && place.hasNoSinkOptions)
}

/** The earliest and the latest instant at which the code must be told. `undefined` means never. */
type Due = [from: number, until: number] | undefined

function dueOf(place: Place, form: Form, { is }: State, { kind }: Cancel): Due {
  if (is === 'lost') return [0, LEASE_MS]
  if (is === 'settled' && place.isLoop) return undefined
  if (kind === 'maxLease' && place.showsProgress && !form.startsWith('a function that')) return undefined
  if (kind === 'timeout') return exactly(TIMEOUT_MS)
  if (kind === 'kill') return exactly(CANCEL_AT)
  if (kind === 'maxLease')
    return is === 'held' ? [MAX_LEASE_MS, MAX_LEASE_MS + LEASE_MS] : exactly(MAX_LEASE_MS + BOUNDS.graceMs)
  if (is === 'settled') return exactly(CANCEL_AT + STOP_MS)
  if (place.isReleasedAtOnce) return exactly(CANCEL_AT)
  // A loop gives a message back as soon as it asks for the next.
  return [place.isLoop ? CANCEL_AT : CANCEL_AT + BOUNDS.drainMs, CANCEL_AT + BOUNDS.drainMs]
}

function exactly(at: number): [number, number] {
  return [at, at]
}

/** Plays one case on the fake clock, and returns its faults. */
export async function play(place: Place, form: Form, state: State, cancel: Cancel): Promise<string[]> {
  const elapsed = stopwatch()
  const now = () => elapsed() - AGE_MS
  const code = new Code(now, async (delivery) => {
    // A message that goes back must not come again.
    await observer.pause()
    await state.begin?.(delivery, tools)
  })
  const limit = cancel.kind === 'timeout' ? { timeoutMs: TIMEOUT_MS } : {}
  const tools = { code, call: code.forms[form], limit } as Tools
  const options = { backend: memoryBackend(), leaseMs: LEASE_MS, onWarning() {} }
  const queue = new m.Queue('jobs', { ...options, middleware: place.middleware ? [place.middleware(tools)] : [] })
  const [observer, other] = [new m.Queue('jobs', options), new m.Queue('other', options)]
  Object.assign(tools, { queue, other })
  await queue.enqueue('job')
  // The forward of a part would otherwise wait until the millisecond of the enqueue is over.
  await pass(AGE_MS)

  const { sinking, act } = start(place, state, cancel, tools)
  let endedAt: number | undefined
  const onEnded = (): void => {
    endedAt = now()
  }
  let hasResolved = false
  void sinking
    ?.then(
      () => (hasResolved = true),
      () => {},
    )
    .then(onEnded)
  await pass(CANCEL_AT)
  act()
  // A generator may pass one more `yield` after its abort.
  const lateMs = form === 'a generator' ? 2 * TICK_MS : 0
  await pass(STOP_MS + lateMs + 1)

  const due = dueOf(place, form, state, cancel)
  const isStop = cancel.kind === 'stop' || cancel.kind === 'kill'
  const { claimed, ackedTotal, forwardedTotal } = await observer.stats()
  const faults = [
    faultOf(code, due, lateMs),
    isStop && sinking && due && endedAt === undefined && 'the sink has not ended',
    !place.isLoop && code.toldAt > endedAt + lateMs && 'the sink has ended before the code was told',
    isStop && claimed > 0 && 'the message is still claimed',
    state.is === 'held' && !place.followsWork && ackedTotal + forwardedTotal > 0 && 'the unfinished message is acked',
    state.until && hasResolved && cancel !== CANCELS['source.stop()'] && 'the unfinished script has resolved',
  ]
  code.end()
  await Promise.all([queue, observer, other].map((each) => each.close({ graceMs: 0 })))
  await pass(lateMs)
  return faults.filter(Boolean) as string[]
}

/** Starts the flow. Returns the promise of its sink, unless the cancel needs a subscription, and the function that cancels. */
function start(place: Place, { autoAck = false, until }: State, cancel: Cancel, tools: Tools) {
  const { queue } = tools
  const controller = new AbortController()
  const { signal } = controller
  const source = queue.source({ ...BOUNDS, autoAck, until, ...cancel.source?.(signal) })
  const input = cancel.input?.(source, signal) ?? source
  const options = { ...BOUNDS, ...cancel.sink?.(signal) }
  const flow = place.steps && rx.pipe(...(place.steps(tools) as []))(input)
  const act = (): void => void (cancel.act ? cancel.act({ source, queue }) : controller.abort())
  if (cancel.subscribe) return { sinking: void cancel.subscribe(flow, signal), act }
  return { sinking: place.sink?.(input, options, tools) ?? m.run(flow, options), act }
}

function faultOf({ beganAt, toldAt }: Code, due: Due, lateMs: number): string | undefined {
  if (beganAt === undefined) return 'the code has not run'
  if (toldAt === undefined) return due && 'the code was not told'
  const at = Math.round(toldAt)
  if (!due || at < due[0]) return `the code was told too early, at ${at}`
  return at > due[1] + lateMs ? `the code was told too late, at ${at}` : undefined
}
