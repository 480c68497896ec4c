import type { Outcomes } from '../reporting/outcomes.js'

/** A stage or a handler, as a claim sees it. */
export interface StepName {
  /** The option `name`. */
  readonly name: string | undefined
  /** The name of the operator, if the step is a stage. */
  readonly stage: string | undefined
  /** Only while the sink wants reports. */
  readonly outcomes?: Outcomes | undefined
}
