/**
 * The public type of the stream that `queue.source()` returns, and the options of its `stop()` method. `engine/source`
 * implements it.
 */
import type { Observable } from 'rxjs'
import type { Released, SourceEvent } from '../monitoring/events.ts'
import type { Delivery } from './delivery.ts'
import type { Flow } from './flow.ts'

/** The options of `source.stop()`: how long each phase of the shutdown may take, in milliseconds. */
export interface StopBounds {
  /**
   * How long running handlers may continue before each handler's `delivery.signal` aborts. Default: the source's
   * `drainMs`.
   */
  readonly drainMs?: number
  /**
   * How long handlers have to settle their messages after their signals have aborted. Default: the source's `graceMs`.
   */
  readonly graceMs?: number
}

/**
 * The deliveries of a queue, as an Observable and as an AsyncIterable. A source that you declare with `await using` stops at
 * the end of its scope.
 */
export interface QueueSource<T> extends Flow<Delivery<T>>, AsyncDisposable {
  /** A stream of this source's events, such as claims, failures and lost connections, for logs and metrics. */
  readonly events: Observable<SourceEvent>
  /**
   * Permanently shuts down every consumer of this source. Subscriptions complete, and loops end.
   *
   * Resolves when every message that these consumers have claimed is settled or back in the queue. That includes the
   * messages of consumers that had already ended. It takes at most `drainMs` + `graceMs` + 5 s.
   *
   * Rejects only for an invalid option. If the store does not confirm the ack or release of a message in time, that
   * message is counted in the result's `abandoned` field.
   *
   * @example
   * ```ts
   * const { released, abandoned } = await source.stop({ drainMs: 5_000 })
   * ```
   */
  stop(bounds?: StopBounds): Promise<Released>
}
