/** The sources, handlers, sinks and cancels from which a chain is drawn. `operators.ts` has what stands between them. */
import * as m from 'millrace'
import * as rx from 'rxjs'
import { quiet } from '../../support/pipelines.ts'
import { parity, type Step } from './operators.ts'

type Input = rx.Observable<unknown>

interface Source {
  readonly of: (...sources: Input[]) => Input
  readonly queues?: 2
  /** It unsubscribes from the queue, and subscribes again. */
  readonly resubscribes?: true
}

export const SOURCES: Record<string, Source> = {
  one: { of: rx.identity },
  defer: { of: (source) => rx.defer(() => source) },
  'rx.merge': { queues: 2, of: (one, other) => rx.merge(one, other) },
  'our merge': { queues: 2, of: (one, other) => m.merge([one, other]) },
  concat: { queues: 2, of: (one, other) => rx.concat(one, other) },
  'in rounds': { resubscribes: true, of: (source) => source.pipe(rx.take(2), rx.repeat(6)) },
  'for each setting': { resubscribes: true, of: (source) => inTurn(6, [source, source, source]) },
  'with a pause': { resubscribes: true, of: (source) => inTurn(8, [source, rx.EMPTY, source]) },
}

function inTurn(everyMs: number, inputs: rx.ObservableInput<unknown>[]): Input {
  return rx.timer(0, everyMs).pipe(
    rx.take(inputs.length),
    rx.switchMap((turn) => inputs[turn]),
  )
}

export type Work = (deliveries: readonly m.Delivery<number>[]) => unknown

interface Handler {
  readonly of: (work: Work, lanes: number) => Step
  /** The most messages in calls at once. Default: one for each lane. */
  readonly width?: (lanes: number) => number
  readonly isHandle?: true
  /** The handler is inside an operator of RxJS, so Millrace knows it only from its first call on. */
  readonly isHidden?: true
  /** The results come in another order or shape than those of RxJS's `mergeMap`. */
  readonly regroups?: true
}

const BATCH_SIZE = 3
const single = (work: Work) => (delivery: m.Delivery<number>) => work([delivery])
const inGroups = (inner: Step): Step => rx.pipe(rx.groupBy(parity), rx.mergeMap(inner))

/** Without a handler, the body of a loop does the work, and no operator is downstream of that work. */
export const HANDLERS: Record<string, Handler | undefined> = {
  mergeMap: { of: (work, lanes) => m.mergeMap(single(work), lanes) },
  'mergeMap with changing lanes': {
    of: (work, lanes) => m.mergeMap(single(work), inTurn(9, [[lanes], [1], [lanes]])),
    regroups: true,
  },
  handle: { of: (work, lanes) => rx.mergeMap(m.handle(single(work)), lanes), isHandle: true, isHidden: true },
  'concatMap in groups': {
    of: (work) => inGroups(m.concatMap(single(work))),
    width: () => 2,
    isHidden: true,
    regroups: true,
  },
  'handle in groups': {
    of: (work) => inGroups(rx.concatMap(m.handle(single(work)))),
    width: () => 2,
    isHandle: true,
    isHidden: true,
    regroups: true,
  },
  batch: {
    of: (work, lanes) => rx.pipe(m.batch({ size: BATCH_SIZE, withinMs: 5 }), m.mergeMap(work, lanes)),
    width: (lanes) => lanes * BATCH_SIZE,
    regroups: true,
  },
  none: undefined,
}

export interface Signals {
  /** The sink's own way to stop: its `signal`, or an unsubscribe. */
  readonly signal: AbortSignal
  readonly killSignal: AbortSignal
}

type Sink = (flow: Input, each: (value: never) => unknown, signals: Signals) => Promise<unknown>

export const SINKS = {
  runWorker: (flow, each, signals) => m.runWorker(tapped(flow, each), { ...quiet, ...signals, handleSignals: false }),
  run: (flow, each, signals) => m.run(tapped(flow, each), signals),
  subscribe: (flow, next, { signal }) =>
    new Promise((resolve, error) => {
      const subscription = flow.subscribe({ next, error, complete: () => resolve(undefined) })
      signal.onabort = () => resolve(subscription.unsubscribe())
    }),
  forEach: (flow, each, signals) => m.forEach(flow, each, signals),
  async loop(flow, each) {
    for await (const value of m.pipe(flow, rx.identity) as AsyncIterable<never>) await each(value)
  },
} satisfies Record<string, Sink>

function tapped(flow: Input, each: (value: never) => unknown): Input {
  return each === rx.noop ? flow : flow.pipe(rx.tap(each))
}

export type SinkName = keyof typeof SINKS

/** The sinks that wait for their function before they read the next value. */
export const LOOPS: readonly SinkName[] = ['loop', 'forEach']
/** The sinks that resolve only when the messages are back in their queue. */
const WITH_SIGNALS: readonly SinkName[] = ['runWorker', 'run', 'forEach']

/** Each cancel, with the sinks that have it. `play.ts` carries them out. */
export const CANCELS = {
  "the sink's signal": WITH_SIGNALS,
  "the sink's killSignal": WITH_SIGNALS,
  unsubscribe: ['subscribe'],
  "the source's signal": undefined,
  "the source's killSignal": undefined,
  "a merge's signal": undefined,
  'source.stop()': undefined,
  'queue.close()': undefined,
} satisfies Record<string, readonly SinkName[] | undefined>

export type CancelName = keyof typeof CANCELS
