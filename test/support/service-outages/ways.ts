/** Each way to run a flow, without an option but its lanes. The simulator and real processes share them. */
import {
  consume,
  type Delivery,
  forEach,
  mergeMap,
  pipe,
  type Queue,
  run,
  runWorker,
  type SourceOptions,
} from 'millrace'
import { lastValueFrom } from 'rxjs'
import { upTo } from '../pipelines.ts'

export const LANES = 4

type Handler = (delivery: Delivery<number>) => Promise<unknown>

interface Terms extends Pick<SourceOptions, 'until'> {
  readonly signal: AbortSignal
}

/** Fulfils when `signal` or `until` has ended the worker. */
type Way = (queue: Queue<number>, handler: Handler, terms: Terms) => Promise<unknown>

const flowOf = (queue: Queue<number>, handler: Handler, options: SourceOptions) =>
  pipe(queue.source(options), mergeMap(handler, LANES))

const settling = (handler: Handler) => (delivery: Delivery<number>) =>
  handler(delivery).then(() => delivery.ack(), delivery.fail)

/** The signal of a source ends a loop and a subscription with an error. */
const untilAbort = (working: Promise<unknown>, { signal }: Terms) =>
  working.catch((error) => signal.aborted || Promise.reject(error))

const inEachLane = (loop: () => Promise<unknown>) => Promise.all(upTo(LANES).map(loop))

export const WAYS = {
  runWorker: (queue, handler, { signal, ...until }) =>
    runWorker(flowOf(queue, handler, until), { signal, handleSignals: false }),
  run: (queue, handler, { signal, ...until }) => run(flowOf(queue, handler, until), { signal }),
  work: (queue, handler, { signal, until }) =>
    until
      ? consume(queue.source({ until }), handler, { concurrency: LANES, signal })
      : queue.work(handler, { concurrency: LANES, signal }),
  forEach: (queue, handler, { signal, ...until }) =>
    inEachLane(() => forEach(queue.source(until), settling(handler), { signal })),
  subscription: (queue, handler, terms) =>
    untilAbort(lastValueFrom(flowOf(queue, handler, terms), { defaultValue: undefined }), terms),
  loop: (queue, handler, terms) =>
    inEachLane(async () => {
      const loop = async () => {
        for await (const delivery of queue.source(terms)) await settling(handler)(delivery)
      }
      await untilAbort(loop(), terms)
    }),
} satisfies Record<string, Way>

export type WayName = keyof typeof WAYS
export const WAY_NAMES = Object.keys(WAYS) as WayName[]
