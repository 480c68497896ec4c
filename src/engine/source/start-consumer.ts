/**
 * Starts the queue consumer for one source of a flow. It validates and combines the source's options, the sink's
 * options and the requirements of the operators in between. It then registers the consumer with the flow's `Scope`, so
 * that the sink's shutdown reaches it. `Scope.start` calls this.
 */

import type { SourceOptions } from '../../contract/api/queue.ts'
import { isBroker } from '../../contract/driver/features.ts'
import { InvalidOptionError } from '../../contract/errors/errors.ts'
import { onAbort } from '../async/signals.ts'
import { consumerOptions, OF_SERVICE, type ServiceMark } from '../claim/context.ts'
import { refuseExposure } from '../letters/exposure.ts'
import type { EventSink } from '../observe/events.ts'
import { reportLanes } from '../store/hooks.ts'
import type { OpenQueue } from '../store/open-queue.ts'
import { Consumer } from './consumer.ts'
import { drainMsOf } from './default-drain.ts'
import { isPausedNow } from './demand.ts'
import type { Scope } from './scope.ts'
import type { ScopeOptions } from './scope-options.ts'
import type { Path, Shared } from './scope-state.ts'

/** The scope at the position of the source, with its private state. */
interface Position {
  readonly scope: Scope
  readonly path: Path
  readonly shared: Shared
}

export function startConsumer<T>(
  { scope, path, shared }: Position,
  queue: OpenQueue<T>,
  source: SourceOptions,
  events: EventSink,
): Consumer<T> {
  const { lanes = 1, loop, handler, stage } = scope.demand
  // If an operator such as `flatMapPayload` comes first, the handler's prefetch may count rows instead of whole
  // messages. So use only the handler's concurrency then.
  const capacity = stage ? handler?.concurrency : handler?.capacity
  const concurrency = handler?.concurrency
  const refusal = scope.refuseAutoAck(source)
  if (refusal) throw refusal

  const { allTo, deadLetterTo, deadLetters = [], outages, limits } = scope.policies
  refuseExposure(queue, [deadLetterTo, allTo, ...deadLetters.map(({ to }) => to)], scope.demand.asideTo ?? [])
  const to = allTo ?? deadLetterTo
  const deadLetterRoute = to && { to, all: allTo !== undefined }
  const throttles = loop ? [loop.throttleFor(source.credit), ...scope.demand.throttles] : scope.demand.throttles
  const { until, onFailure, isolateKeys } = scope.options
  if (until === 'idle' && isBroker(queue))
    throw new InvalidOptionError('drain.until', until, "'empty' for a broker's source")

  const { consumers, goals, drain, isStopped } = shared
  const options = consumerOptions(queue, mergeOptions(scope.options, source))
  scope.options.onSource?.(queue, { consumer: options.label, isolateKeys: !!isolateKeys, outlastOutages: !!outages })
  const ofPath = {
    deadLetterRoute,
    retryLimits: limits,
    isolateKeys,
    keepsOrder: () => shared.keepsOrder === true,
    hasBatches: () => shared.hasBatches === true,
    isPaused: () => isPausedNow(scope.demand),
    lanes: typeof capacity === 'number' ? Math.max(lanes, capacity) : undefined,
  }

  const meter = scope.addMeter({ name: queue.name, kind: 'source' })
  const consumer = new Consumer(queue, { ...options, ...ofPath }, events, {
    throttles,
    lanes,
    onFailure,
    drain,
    isStopped,
    meter,
    lacksOutagePolicy: !outages,
    hasHandlers: () => consumers.open.some(({ context }) => context.workload.hasHandlers),
  })

  // A `handle()` inside an RxJS operator is not known in advance. Its first call sets `origin` on the tracker of those
  // operators, so check that too.
  consumer.stalls.feedsHandler = () => handler !== undefined || [...scope.tails].some(({ origin }) => origin)
  consumers.add(consumer)
  if (options.until && !isStopped) goals.follow(queue.name, consumer)
  for (const signal of path.signals ?? [])
    void consumer.closed.then(onAbort(signal, () => void consumer.stop({ reason: signal.reason })))
  if (concurrency !== undefined) reportLanes(queue, concurrency, consumer.closed)
  return consumer
}

/**
 * Merges the options of a source with those of the sink. The sink's options win, except that the default `drainMs` of
 * `gracefulShutdown()` does not shorten the source's.
 */
export function mergeOptions(sink: ScopeOptions, source: SourceOptions): SourceOptions & ServiceMark {
  const { untilEmpty, until, graceMs } = sink
  const drainMs = drainMsOf(sink, source)
  return {
    ...source,
    ...(untilEmpty && { until: until ?? source.until ?? 'empty' }),
    ...(drainMs !== undefined && { drainMs }),
    ...(graceMs !== undefined && { graceMs }),
    ...(sink[OF_SERVICE] && { [OF_SERVICE]: true }),
  }
}
