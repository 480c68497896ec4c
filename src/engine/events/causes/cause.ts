import type { WarningCode } from '../../../contract/warning-codes.js'

export interface Cause {
  readonly code: WarningCode
  /** Names facts with few values, such as an operator. The warning for one value does not hide the warning for another. */
  readonly per?: string | readonly string[]
  /** Says what has happened, and what to do. */
  readonly text: (facts: never) => string
}

export type Causes = Readonly<Record<string, Cause>>

export interface OfMessage {
  readonly id: string
}

export interface OfError {
  readonly error: unknown
}
