import type { Middleware } from '../contract/api/middleware.ts'
import { boolean, checkOptions, type Rules } from '../contract/validation/check-options.ts'
import { TRUSTED, WATCHER, type Watcher } from '../engine/store/hooks.ts'
import { traceClosure } from './closures.ts'
import { lanesOf } from './instruments.ts'
import { onDelivered, onFailed, traceWork } from './processing.ts'
import { traceEnqueue } from './sending.ts'
import { traceStage } from './stages.ts'

export interface OpenTelemetryOptions {
  /**
   * If true, the span that processes a message is a child of the span that enqueued it, so both are in one trace. If
   * false, it starts a new trace. In both cases, it has a span link to the enqueue span. Default true.
   */
  readonly parent?: boolean
}

const RULES = { parent: boolean } satisfies Rules<OpenTelemetryOptions>

/**
 * Creates a middleware that records OpenTelemetry spans and metrics for enqueuing and processing messages. It passes
 * the trace context from producer to consumer in the message's headers.
 *
 * It uses the global providers and the global propagator, even if you register them later. Without an OpenTelemetry
 * SDK, it records nothing.
 *
 * | span | lasts for | its parent |
 * |---|---|---|
 * | `send orders` | an enqueue | the active span. Each message of a schedule begins a new trace |
 * | `process orders` | one call of the handler | `send orders`. The span of a batch has no parent, and links to the `send` span of each message |
 * | `step charge` | one attempt of `run.do('charge', …)` | the `send` span that started the run |
 *
 * **Traces.**
 *
 * - A `traceparent` that is already in a message's headers is kept. If the trace context would make the headers too
 *   large, the message is stored without it.
 * - When a handler forwards a message, the new `send` span is a child of the old message's `process` span.
 * - Each `process` span links to the span that was active when you started the worker.
 * - In a `for await` loop or after `receive()`, the `process` span lasts until you settle the delivery.
 * - Each call of a stage (an operator with its own concurrency before the handler) gets its own span beside the
 *   `process` span, such as `stage embed`, or `stage mapPayload` if the stage has no `name`.
 * - For a split message, each handler call on a part has a `process` span. The whole message has one more, which lasts
 *   until it is settled.
 * - The HTTP server does not read the `traceparent` of a request, and creates no span for a client that consumes over
 *   HTTP.
 *
 * | attribute of a span | value |
 * |---|---|
 * | `messaging.system`, `messaging.operation.name`, `messaging.operation.type` | The library and the operation |
 * | `messaging.destination.name`, `messaging.consumer.group.name` | The queue or topic, and the topic's group |
 * | `messaging.message.id` or `messaging.batch.message_count` | The id of one message, or the size of a batch |
 * | `messaging.millrace.attempt` | The number of the attempt |
 * | `messaging.millrace.step` | The name of the step, with its number if the name repeats: `charge#2` |
 * | `messaging.millrace.stage` | The `name` of the stage or the handler. On the span of a failed message, the stage that has failed |
 * | `messaging.millrace.part` | The index of the part in each split, such as `[7]` |
 * | `error.type` | The name of the error's class, or `_OTHER`. A release is not an error |
 * | `server.address`, `server.port` | The server of the backend, or the first of several nodes |
 *
 * **Metrics.**
 *
 * - Ids, keys and payloads never become labels, and all ephemeral queues share the name `(ephemeral)`.
 * - `millrace.attempts` has the label `messaging.millrace.outcome`, whose value is a `SettledAs`, such as `acked`.
 * - `millrace.wait.duration` excludes a message's `delayMs`, which the producer writes to the header
 *   `millrace-delay-ms`. For a requeued dead letter, it counts from the first enqueue.
 * - The time in a stage counts in `millrace.stage.duration`, and not in `messaging.process.duration`. Both have the
 *   label `messaging.millrace.stage`, but the second has it only for a handler with a `name`.
 *
 * @example
 * ```ts
 * const orders = new Queue('orders', { backend, middleware: [openTelemetry()] })
 * ```
 */
export function openTelemetry(options: OpenTelemetryOptions = {}): Middleware {
  checkOptions(options, 'openTelemetry', RULES)
  const { parent = true } = options
  const middleware: Required<Middleware> & { readonly [WATCHER]: Watcher } = {
    enqueue: traceEnqueue,
    work: ({ deliveries, step }, next) =>
      step === undefined ? traceWork(deliveries, next, parent) : traceClosure(step, deliveries, next),
    stageWork: ({ deliveries, stage = '', name = stage }, next) => traceStage(name, deliveries, next, parent),
    [WATCHER]: {
      onDelivered: (delivery) => onDelivered(delivery, parent),
      onFailed: (delivery, error) => onFailed(delivery, error, parent),
      onLanes(queue, change) {
        lanesOf(queue).all += change
      },
    },
  }
  TRUSTED.add(middleware.enqueue).add(middleware.work).add(middleware.stageWork)
  return middleware
}
