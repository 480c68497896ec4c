/**
 * A step of a running pipeline: the state that all its calls share.
 */

import { RecentMap } from '../async/recent-map.ts'
import type { Deliveries } from '../delivery/delivery.ts'
import type { Outcomes } from '../observe/outcomes.ts'
import { FailedBatches } from '../recovery/batches/failed-batches.ts'
import { StepCooldowns } from '../recovery/cooldowns/step-cooldowns.ts'
import type { Streaks } from '../recovery/cooldowns/streaks.ts'
import { InterruptedRetries } from '../recovery/interrupted-retries.ts'
import type { StepSite } from '../recovery/outages/outages.ts'
import type { CallEnd } from './call-end.ts'

export interface CallObserver {
  /** Returns the function to run at the end of the call. */
  onCall(deliveries: Deliveries): (end: CallEnd) => void
  /** The next call waits for its service. Returns a promise if the lane is lent meanwhile, and the call must await that instead. */
  onWait?(deliveries: Deliveries, waiting: Promise<unknown>): Promise<void> | undefined
}

/** A stage, a handler, or a function without lanes. `Stage` is the name of the operator. A handler has none. */
export class Step<Stage extends string | undefined = string | undefined> {
  /** The option `name`. */
  readonly name: string | undefined
  readonly stage: Stage
  /** Only while the sink wants reports. */
  readonly outcomes?: Outcomes | undefined
  readonly site?: StepSite | undefined
  readonly cooldowns: StepCooldowns
  readonly callObservers: CallObserver[] = []
  readonly failedBatches = new FailedBatches()
  readonly interruptedRetries = new InterruptedRetries()
  readonly lateRefusals = new RecentMap<string, true>()
  /** Made at its first refusal. */
  streaks: Streaks | undefined
  /** Even a message without finished work may wait in its lane. This and the next fields tell `inputs.ts` how much to record. */
  expectsRepeats: boolean
  /** The step has released a message for lack of a record. */
  hasMissedRecord = false
  /** A call has emptied an array that had no record, and the user has asked for its repeat. */
  emptiesArrays = false

  constructor(
    name: string | undefined,
    stage: Stage,
    outcomes?: Outcomes,
    site?: StepSite,
    cooldowns = new StepCooldowns(undefined),
  ) {
    this.name = name
    this.stage = stage
    this.outcomes = outcomes
    this.site = site
    this.cooldowns = cooldowns
    this.expectsRepeats = cooldowns.expectsRepeats
  }

  /** A call that waits lends its lane to other keys. */
  get lendsLanes(): boolean {
    return this.callObservers.some(({ onWait }) => onWait)
  }
}
