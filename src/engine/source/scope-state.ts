/**
 * Defines the state inside a `Scope`, the context that a sink passes upstream to each operator and source when it runs
 * a flow. There are two kinds. Each position in the flow has its own `Path`, which describes what lies downstream of
 * that position. All positions share one `Shared` object, which tracks the flow's queue consumers and their shutdown.
 */

import type { PipelineError } from '../../contract/errors/errors.ts'
import type { Reader } from '../async/reader.ts'
import type { Policies } from '../delivery/failure/policies.ts'
import type { Fork, Meter } from '../observe/meter.ts'
import type { Border, Verdict } from './border.ts'
import type { Demand, KeyOrder } from './demand.ts'
import { Drain } from './drain.ts'
import { Goals } from './goals.ts'
import type { Interruption } from './interruption.ts'
import { Members } from './members.ts'
import type { Scope } from './scope.ts'
import type { ScopeOptions } from './scope-options.ts'
import { SplitTurns } from './split-turns.ts'
import type { Tail } from './tail.ts'

/** What lies between one position in a flow and its sink. Each operator extends the path with `Scope.with`. */
export interface Path {
  readonly demand: Demand
  /** The failure policies on the way. The one nearest to the source comes first. */
  readonly policies: readonly ((before: Policies) => Policies)[]
  readonly border: Border
  /** The signals of the `merge` operators downstream. */
  readonly signals?: readonly AbortSignal[]
  /** Inside a branch of a `route` or `broadcast`: opens the stream of deliveries that are sent to that branch. */
  readonly inlet?: (scope: Scope) => Reader<unknown>
  /**
   * Call it before passing an error to RxJS operators, to learn whether they catch it. Absent if only a sink or a loop
   * is downstream.
   */
  readonly askIfUncaught?: (verdict: Verdict) => void
  /**
   * Collects the RxJS Observables that the flow's operators will read, so that they can be subscribed to early. See
   * `Scope.open`.
   */
  readonly inputs?: { subscribeNow(): void }[]
  /** Measures the next downstream operator, if performance reports are enabled. */
  readonly meter?: Meter | Fork | undefined
  /**
   * Returns the downstream `mapParts` operators that have the option `resumable`. It is a function, because the
   * branches of a `route` start later than their source, and are not known before that.
   */
  readonly splits?: () => readonly SplitCode[]
  /**
   * The next `oneAtATime` downstream. `isMapped` is `true` if a `mapPayload` without its own concurrency comes before
   * it.
   */
  readonly order?: { readonly keys: KeyOrder; readonly isMapped: boolean } | undefined
}

/**
 * Identifies a resumable `mapParts` operator by its name and a hash of its code, so that it can find the progress that
 * it has stored with a message. See `../splits/owner.ts`.
 */
export interface SplitCode {
  readonly name: string
  readonly code: number
}

/** The state that all operators and sources of one running flow share. */
export interface Shared {
  /** The serial number of this scope in the process. An older scope has a lower number. */
  readonly number: number
  readonly consumers: Members
  readonly goals: Goals
  readonly tails: Set<Tail>
  /**
   * One promise for the end of each flow that turned out to feed this sink through a hand-written RxJS operator, but
   * was not registered with it. See `../border/rxjs/strays.ts`.
   */
  readonly strays: Set<Promise<unknown>>
  readonly splitTurns: SplitTurns
  readonly drain: Drain | undefined
  /** Whether the sink has stopped all consumers. */
  isStopped: boolean
  /** `true` if a part of the flow has ended with the error of an aborted signal or a closed source. */
  wasAborted: boolean
  interruption?: Interruption
  /** Whether some part of the flow has a `oneAtATime`. */
  keepsOrder?: boolean
  /** Whether some part of the flow has a `rateLimit` with `by`. */
  hasKeyRates?: boolean
  /** Whether some part of the flow gathers messages in batches. */
  hasBatches?: boolean
  /**
   * The error with which an operator such as `mapPayload` has rejected a source with `autoAck`. It is remembered,
   * because each resubscription by `retry` would otherwise ack and lose one more message before the operator rejects it
   * again.
   */
  autoAckRefusal?: PipelineError
}

let lastNumber = 0

/** Creates the shared state of a new scope. */
export function createShared(options: ScopeOptions): Shared {
  return {
    number: ++lastNumber,
    consumers: new Members(),
    goals: new Goals(),
    tails: new Set(),
    strays: new Set(),
    splitTurns: new SplitTurns(),
    drain: options.untilEmpty ? new Drain() : undefined,
    isStopped: false,
    wasAborted: false,
  }
}
