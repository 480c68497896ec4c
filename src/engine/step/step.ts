/**
 * Defines `Step`: the state of one operator that calls a user's function, such as a `mergeMap` or a `mapPayload`. All
 * calls of that operator share this state while its pipeline runs, for example the `RetryAfter` cooldowns and the
 * memory of failed batches. The state for a single message is in `work.ts`.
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
  /**
   * Called when a call must wait for its service. If the observer lends the call's lane to another key meanwhile, it
   * returns a promise that the call must await instead of `waiting`.
   */
  onWait?(deliveries: Deliveries, waiting: Promise<unknown>): Promise<void> | undefined
}

/**
 * A stage, a handler, or a function without lanes, such as a `filter`. `Stage` is the operator's name, or `undefined`
 * for a handler.
 */
export class Step<Stage extends string | undefined = string | undefined> {
  /** The option `name`. */
  readonly name: string | undefined
  readonly stage: Stage
  /** Counts the outcomes of calls. Present only while the sink collects reports. */
  readonly outcomes?: Outcomes | undefined
  readonly site?: StepSite | undefined
  readonly cooldowns: StepCooldowns
  readonly callObservers: CallObserver[] = []
  readonly failedBatches = new FailedBatches()
  readonly interruptedRetries = new InterruptedRetries()
  readonly lateRefusals = new RecentMap<string, true>()
  /** Tracks consecutive `RetryAfter` errors. Created when the step gets its first one. */
  streaks: Streaks | undefined
  /**
   * `true` if calls may be repeated in place, even for a message without finished work. This and the next two fields
   * tell `payloads/inputs.ts` how much of each payload to record.
   */
  expectsRepeats: boolean
  /** `true` once the step has had to release a message because its payload was not recorded. */
  hasMissedRecord = false
  /** `true` once a call has emptied an array payload that was not recorded, before a repeat that the user asked for. */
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

  /** Whether a waiting call lends its lane to other keys. */
  get lendsLanes(): boolean {
    return this.callObservers.some(({ onWait }) => onWait)
  }
}
