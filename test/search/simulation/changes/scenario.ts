/** Draws a pipeline whose steps change their rows in place, and the troubles that make Millrace repeat their calls. */
import * as fc from 'fast-check'
import { TARGETS } from './other-code.ts'
import { PLACES } from './rows.ts'

const oneOf = fc.constantFrom

const step = fc.record({
  kind: oneOf('single', 'batch', 'mapPayload without options', 'filter'),
  concurrency: oneOf(1, 3, 8),
  isOrdered: fc.boolean(),
  batchSize: oneOf(3, 20),
  place: oneOf(...(Object.keys(PLACES) as (keyof typeof PLACES)[])),
  changes: oneOf('each row', 'rare rows', 'late rows'),
  /** It begins at a row that the step changes. */
  trouble: oneOf('none', 'outage', 'timeout', '429', 'one error'),
  troubleMs: oneOf(1, 3_000, 20_000),
})

export const CHANGE_SCENARIOS = fc.record({
  seed: fc.nat(),
  source: oneOf('messages', 'a stage', 'a file', 'a resumable file', 'a file with setAside'),
  rows: oneOf(12, 24, 64),
  /** The length of an array in each row. The longest exceeds a small record. */
  padding: oneOf(0, 80, 700),
  /** The last one is the handler. */
  changingSteps: fc.array(step, { minLength: 1, maxLength: 3 }),
  /** Other code writes to this object of each row, during the calls and between them. */
  otherCodeWritesTo: oneOf(undefined, ...(Object.keys(TARGETS) as (keyof typeof TARGETS)[])),
  /** Whether a stage or a split makes its rows as instances of a class. */
  hasInstances: fc.boolean(),
})

export type ChangeScenario = typeof CHANGE_SCENARIOS extends fc.Arbitrary<infer S> ? S : never
export type ChangingStep = ChangeScenario['changingSteps'][number]
