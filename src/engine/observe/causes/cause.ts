/** The type of an entry in the table of warning causes (`index.ts`), and the facts that many entries share. */

import type { WarningCode } from '../../../contract/monitoring/warning-codes.ts'

export interface Cause {
  readonly code: WarningCode
  /**
   * Throttles the warning separately for each value of these facts, such as for each operator. They must have few
   * values.
   */
  readonly per?: string | readonly string[]
  /** The name of a numeric fact that is summed while the warning is throttled. The next warning reports the total. */
  readonly sums?: string
  /** The problem affects all queues of a backend at once, so queues with the same `onWarning` share one throttle. */
  readonly isOfStore?: true
  /** Builds the message, which says what has happened, what it costs, and what to do. */
  readonly text: (facts: never) => string
  /**
   * Sentences of general advice. Each `Queue` object appends a given sentence only once, to the first warning that has
   * it.
   */
  readonly advice?: (facts: never) => readonly string[]
}

export type Causes = Readonly<Record<string, Cause>>

export interface OfMessage {
  readonly id: string
}

export interface OfError {
  readonly error: unknown
}
