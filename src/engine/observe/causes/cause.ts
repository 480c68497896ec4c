import type { WarningCode } from '../../../contract/monitoring/warning-codes.ts'

export interface Cause {
  readonly code: WarningCode
  /** Names facts with few values, such as an operator. The warning for one value does not hide the warning for another. */
  readonly per?: string | readonly string[]
  /** Names a fact that counts something. A warning gives its sum over all events since the last warning. */
  readonly sums?: string
  /** The problem meets all queues of a backend at once. So the queue objects that share an `onWarning` warn of it together. */
  readonly isOfStore?: true
  /** Says what has happened, and what to do. */
  readonly text: (facts: never) => string
  /** Sentences of general advice. A queue object appends each sentence only to the first warning that has it. */
  readonly advice?: (facts: never) => readonly string[]
}

export type Causes = Readonly<Record<string, Cause>>

export interface OfMessage {
  readonly id: string
}

export interface OfError {
  readonly error: unknown
}
