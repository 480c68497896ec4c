/**
 * The two kinds of state inside a `Scope`. Each position in a flow has its own `Path`, which describes what lies
 * downstream of that position. All positions share one `Shared` object, which tracks the consumers and their shutdown.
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
  /** Reads the deliveries of the branch that this part of the flow is in. */
  readonly inlet?: (scope: Scope) => Reader<unknown>
  /**
   * Call it before passing an error to RxJS operators, to learn whether they catch it. Absent if only a sink or a loop
   * is downstream.
   */
  readonly askIfUncaught?: (verdict: Verdict) => void
  /** Collects the Observables that the steps will read. See `open`. */
  readonly inputs?: { subscribeNow(): void }[]
  /** The meter of the next step, if the sink wants reports. */
  readonly meter?: Meter | Fork | undefined
  /**
   * Returns the resumable `mapParts` steps downstream. It is a function, because a branch may be read later than its
   * source.
   */
  readonly splits?: () => readonly SplitCode[]
  /** The next `oneAtATime` downstream, and whether a `mapPayload` without lanes stands before it. */
  readonly order?: { readonly keys: KeyOrder; readonly isMapped: boolean } | undefined
}

/** The name of a split, and a hash of its code. See `../splits/owner.ts`. */
export interface SplitCode {
  readonly name: string
  readonly code: number
}

/** The state that all parts of a scope share. */
export interface Shared {
  /** The serial number of this scope in the process. An older scope has a lower number. */
  readonly number: number
  readonly consumers: Members
  readonly goals: Goals
  readonly tails: Set<Tail>
  /**
   * One promise for the end of each stray: a flow that feeds this scope without being part of it. See
   * `../border/rxjs/strays.ts`.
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
   * Remembers that a stage has rejected `autoAck`. Otherwise each resubscription by `retry` would ack and lose one more
   * message before the stage rejects it again.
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
