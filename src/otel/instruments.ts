/**
 * The tracer and the instruments of the providers that are registered now.
 *
 * The API has no proxy for meters: an instrument that is made before its provider records nothing, for ever. So each use
 * compares the provider with the last one.
 */
import { type Attributes, type Counter, type Meter, metrics, type Tracer, trace, ValueType } from '@opentelemetry/api'
import { type Destination, keyOf, labelsOf } from './attributes.ts'

export const SCOPE = 'millrace'

/** The bounds that the conventions advise, in seconds. */
const DURATIONS = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10]
/** A message can wait much longer than a handler works. */
const WAITS = [0.005, 0.025, 0.1, 0.25, 1, 2.5, 10, 30, 60, 300, 900, 3_600, 21_600]

interface Lanes {
  readonly labels: Attributes
  all: number
  busy: number
}

/** An entry stays at 0, because the SDK repeats the last value of a series that has ended. */
const lanesByQueue = new Map<string, Lanes>()

export const tracer: () => Tracer = ofProvider(
  () => trace.getTracerProvider(),
  (provider) => provider.getTracer(SCOPE),
)

export const instruments = ofProvider(
  () => metrics.getMeterProvider(),
  (provider) => instrumentsOf(provider.getMeter(SCOPE)),
)

/** The lanes of this process for a queue. The SDK reads them when it collects. */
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
 * Adds the counts of messages that come together in one call, because the SDK sorts and serialises the labels in each.
 *
 * An observable counter would cost less. But if a view drops a label, the SDK keeps the last of its series, and not their sum.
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
