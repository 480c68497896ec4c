/** What a rule is, and what it reports. */
import type { Line } from './file.ts'
import type { Journal } from './journal.ts'
import type { ImportScenario, Split } from './scenario.ts'

export type Rule = (journal: Journal, scenario: ImportScenario) => Iterable<Breach>

export interface Breach {
  readonly detail: string
  /** Without it, no mistake of the user excuses the breach. */
  readonly harm?: Harm
}

/** A wrong result of one split. */
export interface Harm {
  readonly split: Split
  /** `'stale'`: the row was saved or set aside as an earlier version of the file had it. `'changed'`: as no version had it. */
  readonly kind: 'missing' | 'stale' | 'changed' | 'miscounted' | 'dead' | 'endless'
  readonly line?: Line
}
