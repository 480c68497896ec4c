import type { Middleware } from '../contract/middleware.js'
import { boolean, checkOptions, type Rules } from '../contract/options.js'
import { TRUSTED, WATCHER, type Watcher } from '../engine/store/hooks.js'
import { traceClosure } from './closures.js'
import { lanesOf } from './instruments.js'
import { onDelivered, onFailed, traceWork } from './processing.js'
import { traceEnqueue } from './sending.js'

export interface OpenTelemetryOptions {
  /**
   * Whether the span that processes one message is a child of the span that has sent it. With false it begins a trace of its own.
   * It links to that span either way. Default true.
   */
  readonly parent?: boolean
}

const RULES = { parent: boolean } satisfies Rules<OpenTelemetryOptions>

/**
 * Makes a middleware that records spans and metrics, and carries the context of a trace in the headers of messages.
 *
 * It uses the global providers and the global propagator, also if you register them later. Without an SDK it records nothing.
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
    [WATCHER]: {
      onDelivered: (delivery) => onDelivered(delivery, parent),
      onFailed: (delivery, error) => onFailed(delivery, error, parent),
      onLanes(queue, change) {
        lanesOf(queue).all += change
      },
    },
  }
  TRUSTED.add(middleware.enqueue).add(middleware.work)
  return middleware
}
