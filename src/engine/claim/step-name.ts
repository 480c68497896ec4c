import type { Outcomes } from '../observe/outcomes.js'

/** A stage or a handler, as a claim sees it. */
export interface StepName {
  /** The option `name`. */
  readonly name: string | undefined
  /** The name of the operator, if the step is a stage. */
  readonly stage: string | undefined
  /** Only while the sink wants reports. */
  readonly outcomes?: Outcomes | undefined
}

/** A stage, a handler, or a function without lanes. */
export interface CallingStep extends StepName {
  readonly site?: StepSite | undefined
  /** A call that waits lends its lane to other keys. */
  readonly lendsLanes?: boolean
}

export interface StepSite {
  /** The name of the operator that has the lanes. */
  readonly operator?: string
  readonly lanes: () => number
  /** Only some messages of its queue may reach the step. */
  readonly isInBranch: boolean
}
