/**
 * The seam between a flow and the lanes of a step. An admission decides which value gets the next free lane.
 */
import type { BehaviorSubject } from 'rxjs'
import type { Concurrency } from '../../../contract/handler.js'
import type { Reader } from '../../async/reader.js'
import type { BaseFlow } from '../../border/flow.js'
import type { Deliveries } from '../../claim/delivery.js'
import type { StepCooldowns } from '../../failure/cooldowns/step-cooldowns.js'
import type { Meter } from '../../observe/meter.js'
import type { StepLanes } from '../../source/demand.js'
import type { Scope, ScopeOptions } from '../../source/scope.js'
import type { Step } from '../step.js'
import type { LaneWorker } from './dispatcher.js'

export interface LanePlan {
  readonly kind: 'stage' | 'handler'
  readonly operator: string
  readonly name: string | undefined
  /** Default: one lane, unless the admission wants more. */
  readonly concurrency: Concurrency | undefined
  readonly prefetch: number
  readonly isOrdered: boolean
  /** Default: those of a handler. */
  readonly cooldowns?: StepCooldowns
  /** The values are the results of a handler, and have no keys. */
  readonly takesResults?: boolean
}

/** The lanes of one running step, as its admission and its tuner see them. */
export interface Pool {
  readonly step: Step
  readonly meter: Meter | undefined
  readonly lanes: BehaviorSubject<number>
  readonly admission: object | undefined
}

export interface LaneAdmission<V> extends NonNullable<StepLanes['keyGate']> {
  /** How many lanes to run, and how many of them the values so far can use. */
  readonly width: number
  readonly usable: number
  readonly hasWaiting: boolean
  /** The members of each value that has a lane. */
  readonly inLanes: readonly Deliveries[]
  read(flow: BaseFlow<V>, upstream: Scope): Reader<V>
  /** Wraps the worker of the lanes, to see when each value leaves its lane. */
  around(worker: LaneWorker<V>): LaneWorker<V>
  /** A value has left without any work. */
  onDropped(value: V): void
}

export interface LaneOptions extends ScopeOptions {
  /** Without an admission, values start in the order of their arrival. */
  readonly admissionOf?: (<V>(plan: LanePlan, pool: Pool) => LaneAdmission<V> | undefined) | undefined
}
