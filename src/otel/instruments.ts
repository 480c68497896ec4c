/**
 * Provides the tracer and the metric instruments that the other files in this folder record to, taken from the
 * currently registered OpenTelemetry providers.
 *
 * The OpenTelemetry API has no proxy for meters, so an instrument that is created before the application registers its
 * provider never records anything. Each use therefore checks whether the provider has changed, and recreates the
 * instruments if so.
 */
import { type Attributes, type Counter, type Meter, metrics, type Tracer, trace, ValueType } from '@opentelemetry/api'
import { type Destination, keyOf, labelsOf } from './attributes.ts'

export const SCOPE = 'millrace'

/** The histogram bucket boundaries for durations, in seconds, as the semantic conventions recommend. */
const DURATIONS = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10]
/**
 * The bucket boundaries for time spent in the queue, in seconds. A message can wait much longer than a handler runs.
 */
const WAITS = [0.005, 0.025, 0.1, 0.25, 1, 2.5, 10, 30, 60, 300, 900, 3_600, 21_600]

interface Lanes {
  readonly labels: Attributes
  all: number
  busy: number
}

/**
 * The concurrency counters of each queue. An entry is never deleted and stays at 0, because the SDK would keep
 * repeating the last value of a series that disappears.
 */
const lanesByQueue = new Map<string, Lanes>()

export const tracer: () => Tracer = ofProvider(
  () => trace.getTracerProvider(),
  (provider) => provider.getTracer(SCOPE),
)

export const instruments = ofProvider(
  () => metrics.getMeterProvider(),
  (provider) => instrumentsOf(provider.getMeter(SCOPE)),
)

/**
 * Returns the mutable counters of this process's total and busy concurrency slots for a queue. The SDK reads them when
 * it collects.
 */
export function lanesOf(queue: Destination): Lanes {
  instruments()
  const lanes = lanesByQueue.get(keyOf(queue)) ?? { labels: labelsOf(queue), all: 0, busy: 0 }
  lanesByQueue.set(keyOf(queue), lanes)
  return lanes
}

function instrumentsOf(meter: Meter) {
  const seconds = (name: string, description: string, explicitBucketBoundaries = DURATIONS) =>
    meter.createHistogram(name, { description, unit: 's', advice: { explicitBucketBoundaries } })
  const counter = (name: string, description: string, unit = '{message}') =>
    gathering(meter.createCounter(name, { description, unit, valueType: ValueType.INT }))
  const time = (name: string, description: string) => meter.createCounter(name, { description, unit: 's' })
  const observeLanes = (name: string, description: string, field: 'all' | 'busy') =>
    meter
      .createObservableUpDownCounter(name, { description, unit: '{lane}', valueType: ValueType.INT })
      .addCallback((result) => {
        for (const lanes of lanesByQueue.values()) result.observe(lanes[field], lanes.labels)
      })
  observeLanes('millrace.lanes.limit', 'How many messages this process can work on at once', 'all')
  observeLanes('millrace.lanes.busy', 'How many handlers are running in this process', 'busy')
  return {
    sendDuration: seconds('messaging.client.operation.duration', 'How long an enqueue call takes'),
    processDuration: seconds('messaging.process.duration', 'How long the work on a message or a batch takes'),
    stageDuration: seconds('millrace.stage.duration', 'How long one call of a stage takes'),
    waitDuration: seconds('millrace.wait.duration', 'How long a message is ready before its first delivery', WAITS),
    sent: counter(
      'messaging.client.sent.messages',
      'The messages that producers have tried to enqueue, including those of failed calls',
    ),
    consumed: counter('messaging.client.consumed.messages', 'The messages that the application has received'),
    attempts: counter(
      'millrace.attempts',
      'The finished deliveries, labelled by outcome, such as acked or requeued',
      '{attempt}',
    ),
    stepFinished: counter(
      'millrace.step.finished',
      'The messages, or parts of split messages, that a pipeline step has finished',
    ),
    stepOutcomes: counter(
      'millrace.step.outcomes',
      'The messages, or parts of split messages, that a pipeline step has processed, labelled by outcome: succeeded, failed or refused',
    ),
    stepRepeated: counter(
      'millrace.step.repeated',
      'The messages, or parts of split messages, that a pipeline step has processed again, for example in a retry',
    ),
    stepCalls: counter(
      'millrace.step.calls',
      "How often a pipeline step's function was called. A batch counts as one call",
      '{call}',
    ),
    stepTime: time(
      'millrace.step.time',
      "The total time of a pipeline step's concurrency slots, labelled by state: working, waiting, held_up or limited",
    ),
    bottleneckTime: time(
      'millrace.bottleneck.time',
      'The running time of a pipeline, labelled by the kind of bottleneck that limited it during that time',
    ),
  }
}

/**
 * Wraps a counter, so that additions with the same labels are summed and sent in one call per microtask. Each `add`
 * call is expensive, because the SDK sorts and serialises its labels.
 *
 * An observable counter would be cheaper still. But if a view drops one of its labels, the SDK keeps the last of the
 * merged series instead of their sum.
 */
function gathering(counter: Counter): { add(count: number, labels: Attributes): void } {
  const counts = new Map<Attributes, number>()
  const flush = () => {
    for (const [labels, count] of counts) counter.add(count, labels)
    counts.clear()
  }
  return {
    add(count, labels) {
      if (counts.size === 0) void Promise.resolve().then(flush)
      counts.set(labels, (counts.get(labels) ?? 0) + count)
    },
  }
}

function ofProvider<P, T>(current: () => P, make: (provider: P) => T): () => T {
  let last: { readonly provider: P; readonly made: T } | undefined
  return () => {
    const provider = current()
    if (last === undefined || last.provider !== provider) last = { provider, made: make(provider) }
    return last.made
  }
}
