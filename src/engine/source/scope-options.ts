/**
 * The options with which a sink (such as `runWorker`), a `for await` loop or an RxJS subscription runs its flow. They
 * are stored in the flow's `Scope`, and apply to every queue consumer that the flow starts.
 */

import type { Observable } from 'rxjs'
import type { SinkOptions } from '../../contract/api/flow.ts'
import type { SourceOptions } from '../../contract/api/queue.ts'
import type { StopBounds } from '../../contract/api/source.ts'
import type { Failure } from '../../contract/monitoring/events.ts'
import type { Reader } from '../async/reader.ts'
import type { ServiceMark } from '../claim/context.ts'
import type { shareLanes } from '../lanes/shares/shared-lanes.ts'
import type { FlowMeters } from '../reports/flow-meters.ts'
import type { SourceFacts, SourceQueue } from '../reports/report-publisher.ts'
import type { OpenQueue } from '../store/open-queue.ts'
import type { Scope } from './scope.ts'

export interface ScopeOptions
  extends StopBounds,
    ServiceMark,
    Pick<SinkOptions, 'signal' | 'killSignal' | 'whenStopped' | 'isolateKeys'> {
  /** Whether a sink such as `run` owns the scope. False for a loop and for a subscription. */
  readonly isSink?: boolean
  /** Whether the sink hands its values to user code, as `forEach` and `collect` do. */
  readonly hasLoop?: boolean
  /** Makes the sink stop its other sources. Resolves when the sink has stopped reading its flow. */
  readonly leave?: () => Promise<void>
  /** Resolves when the sink has stopped reading its flow. */
  readonly left?: Promise<void>
  /** Stops all consumers when all their queues are empty. */
  readonly untilEmpty?: boolean
  /** The `until` option that the user passed to `drain`. */
  readonly until?: SourceOptions['until']
  readonly onFailure?: ((failure: Failure) => void) | undefined
  readonly meters?: FlowMeters | undefined
  /**
   * `true` if the user did not set `isolateKeys` explicitly. Keys are then isolated only if the queue has `perKey`, or
   * the flow has a `rateLimit` with `by`.
   */
  readonly needsPerKey?: boolean
  /**
   * Creates the object that shares an operator's concurrency fairly among keys. If absent, messages start in their
   * order of arrival.
   */
  readonly shareLanes?: typeof shareLanes | undefined
  /** Lets the sink put operators directly downstream of each source. */
  readonly readSource?: <V>(source: Observable<V>, scope: Scope, origin: SourceOrigin) => Reader<V>
  /** Called before a source starts. It may throw, to refuse the queue. */
  readonly onSource?: ((queue: SourceQueue, facts: SourceFacts) => void) | undefined
}

/** The queue and the options from which a source was made. */
export interface SourceOrigin {
  readonly queue: Pick<OpenQueue<unknown>, 'warnings'>
  readonly options: SourceOptions
}
