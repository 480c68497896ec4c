/** Plays the rows in which a store has a part on each real store. */
import { describe, it } from 'vitest'
import { startStores } from '../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { check } from './kit/index.ts'
import { TABLES } from './tables.ts'

const stores = await startStores({ withPostgres: true })
ignoreStalls()

describe.each(['sqlite', 'redis', 'postgres', 'etcd'] as const)('on %s', (kind) => {
  for (const [name, rows] of Object.entries(TABLES))
    for (const row of rows.filter(({ needsStores }) => needsStores))
      it(`${name}, ${row.title}`, () => check(row, stores.empty(kind).backend()))
})
