/** The runs, files and outages that a release has left unfinished go on under today's code. */
import { describe } from 'vitest'
import { startStores } from '../../../support/releases/stores/stores.ts'
import * as versions from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { testAgain } from './again.ts'
import { testClosures } from './closures.ts'
import { testImports } from './imports.ts'
import { testMarks } from './marks.ts'
import { testOutages } from './outages.ts'
import { testTurns } from './turns.ts'

const { runStoresOf } = versions
const PARTS = [
  ['closures', testClosures, runStoresOf(versions.WITH_CLOSURES)],
  ['turns', testTurns, runStoresOf(versions.WITH_TURNS)],
  ['runs that start again', testAgain, runStoresOf(versions.WITH_GENERATIONS)],
  ['imports', testImports, runStoresOf(versions.WITH_SPLITS)],
  ['imports', testImports, versions.WITH_KEY_LIMITS.map((release) => ['etcd', release] as const)],
  ['outages', testOutages, runStoresOf(versions.WITH_OUTAGES)],
] as const

export async function testUnfinishedWork(isChosen: (release: string) => boolean): Promise<void> {
  ignoreStalls()
  const { written } = await startStores({ withPostgres: true })
  for (const [name, test, stores] of PARTS)
    for (const [kind, release] of stores)
      if (isChosen(release))
        describe(`${name} on ${kind}, in a store of ${release}`, () => test(written, kind, release))
  for (const release of versions.WITH_MARKS.filter(isChosen))
    describe(`marks in a store of ${release}`, () => testMarks(written, release))
}
