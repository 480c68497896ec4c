/** The promise that what a release has stored opens, whole, in every later one. Its runs, files and outages go on under today's code. */
import { describe } from 'vitest'
import { KINDS, type Kind, WORKFLOW_KINDS, type Written } from '../../../support/releases/stores/stores.ts'
import * as versions from '../../../support/releases/versions.ts'
import { testAgain } from './again.ts'
import { testClosures } from './closures.ts'
import { testCodecs } from './codecs.ts'
import { testDeadlines } from './deadlines.ts'
import { testDueRetries } from './due-retries.ts'
import { testImports } from './imports.ts'
import { testLetters } from './letters.ts'
import { testMarks } from './marks.ts'
import { testOutages } from './outages.ts'
import { testOverrides } from './overrides.ts'
import { testPlans } from './plans.ts'
import { testBounds, testHistory, testMessages, testRetrier } from './queues.ts'
import { testRates } from './rates.ts'
import { testRetryMarks } from './retry-marks.ts'
import { testTurns } from './turns.ts'
import { testRound } from './urgent-keys.ts'

type Test = (written: Written, kind: Kind, release: string) => void

const ALL_KINDS: readonly Kind[] = [...KINDS, 'postgres']

/** Each part of a store, with the backends and the releases that have it. */
const PARTS: readonly (readonly [name: string, test: Test, kinds: readonly Kind[], releases: readonly string[]])[] = [
  ['messages', testMessages, KINDS, versions.SAME_FORMAT],
  ['messages', testMessages, ['postgres'], versions.WITH_CLOSURES],
  ['history', testHistory, WORKFLOW_KINDS, versions.WITH_CLOSURES],
  ['closures', testClosures, WORKFLOW_KINDS, versions.WITH_CLOSURES],
  ['bounds', testBounds, WORKFLOW_KINDS, versions.WITH_TURNS],
  ['turns', testTurns, WORKFLOW_KINDS, versions.WITH_TURNS],
  ['runs that start again', testAgain, WORKFLOW_KINDS, versions.WITH_GENERATIONS],
  ['imports', testImports, WORKFLOW_KINDS, versions.WITH_SPLITS],
  ['imports', testImports, ['etcd'], versions.WITH_KEY_LIMITS],
  ['outages', testOutages, WORKFLOW_KINDS, versions.WITH_OUTAGES],
  ['marks', testMarks, ALL_KINDS, versions.WITH_MARKS],
  ['limits of keys', testPlans, ALL_KINDS, versions.WITH_KEY_LIMITS],
  ['routed letters', testLetters, ALL_KINDS, versions.WITH_RECEIPTS],
  ['a round of keys', testRound, ALL_KINDS, versions.WITH_ROUNDS],
  ['codecs of letters', testCodecs, ALL_KINDS, versions.WITH_LETTER_FORMATS],
  ['rates', testRates, WORKFLOW_KINDS, versions.WITH_RATES_IN_SQL],
  ['a retrier', testRetrier, ['postgres'], versions.WITH_RETRIER],
  ['overrides', testOverrides, ALL_KINDS, versions.WITH_OVERRIDES],
  ['deadlines', testDeadlines, ALL_KINDS, versions.WITH_DEADLINES],
  ['due retries', testDueRetries, ALL_KINDS, versions.WITH_DUE_RETRIES],
  ['retry marks and bounded maps', testRetryMarks, ALL_KINDS, versions.WITH_RETRY_MARKS],
]

interface Row {
  readonly name: string
  readonly kind: Kind
  readonly release: string
}

/** The newest release, or the oldest one of that backend. PostgreSQL came with a later release than the others. */
export const isAtAnEnd = ({ kind, release }: Row): boolean =>
  release === versions.NEWEST || release === (kind === 'postgres' ? versions.WITH_CLOSURES : versions.SAME_FORMAT)[0]

/** The gate opens each backend's messages. It reads the other parts on Redis alone, as it plays the engine's scenarios there. */
export const isInGate = (row: Row): boolean => isAtAnEnd(row) && (row.name === 'messages' || row.kind === 'redis')

export function testParts(written: Written, isChosen: (row: Row) => boolean): void {
  for (const [name, test, kinds, releases] of PARTS)
    for (const release of releases)
      for (const kind of kinds.filter((each) => isChosen({ name, kind: each, release })))
        describe(`${name} on ${kind}, in a store of ${release}`, () => test(written, kind, release))
}
