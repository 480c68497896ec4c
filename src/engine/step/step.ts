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
  /** Called when a call of the user's function begins. Returns the function to run when that call ends. */
  onCall(deliveries: Deliveries): (end: CallEnd) => void
  /**
   * Called when a call must wait out a cooldown or an outage. The observer may lend the call's concurrency slot to
   * another key meanwhile. It then returns a promise that the call must await instead of `waiting`.
   */
  onWait?(deliveries: Deliveries, waiting: Promise<unknown>): Promise<void> | undefined
}

/**
 * The shared state of one operator that calls a user's function, such as `mergeMap`, `mapPayload` or `filter`. The type
 * `Stage` is the operator's name, or `undefined` for a handler.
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
   * `true` if this operator may repeat a failed call instead of requeuing its message, even if no earlier work would be
   * lost. A repeat needs a snapshot of the payload, so this and the next two fields tell `payloads/inputs.ts` how large
   * a snapshot to take.
   */
  expectsRepeats: boolean
  /**
   * `true` once this operator has had to release a message instead of repeating its call, because it had no snapshot of
   * the payload.
   */
  hasMissedRecord = false
  /**
   * `true` once a failed call has emptied an array payload that had no snapshot, so that a repeat such as
   * `retryInPlace` could not get the elements back.
   */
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

  /** Whether a call that waits out a cooldown or an outage lends its concurrency slot to other keys. */
  get lendsLanes(): boolean {
    return this.callObservers.some(({ onWait }) => onWait)
  }
}
