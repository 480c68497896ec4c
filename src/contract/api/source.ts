/**
 * A source of deliveries.
 */
import type { Observable } from 'rxjs'
import type { Released, SourceEvent } from '../monitoring/events.ts'
import type { Delivery } from './delivery.ts'
import type { Flow } from './flow.ts'

/** How long each phase of a stop may take, in milliseconds. */
export interface StopBounds {
  /** How long handlers continue undisturbed. Default: the source's. */
  readonly drainMs?: number
  /** How long handlers may still settle after their signals have aborted. Default: the source's. */
  readonly graceMs?: number
}

/**
 * The deliveries of a queue, as an Observable and as an AsyncIterable. A source that you declare with `await using` stops at
 * the end of its scope.
 */
export interface QueueSource<T> extends Flow<Delivery<T>>, AsyncDisposable {
  /** What happens to the messages and to the backend, for logs and metrics. */
  readonly events: Observable<SourceEvent>
  /**
   * Stops every consumer of this source for good. Subscriptions complete, and loops end.
   *
   * Resolves when every message that they claimed is settled or back in the queue, also for consumers that have ended
   * before. Rejects only for a bad option: `abandoned` counts the messages whose settlement the backend did not confirm. Takes
   * `drainMs`, then `graceMs`, then 5 s at most.
   *
   * @example
   * ```ts
   * const { released, abandoned } = await source.stop({ drainMs: 5_000 })
   * ```
   */
  stop(bounds?: StopBounds): Promise<Released>
}
