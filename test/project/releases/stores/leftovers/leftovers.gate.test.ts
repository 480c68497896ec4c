import { expect, it } from 'vitest'
import { KINDS, startStores } from '../../../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../../../support/steady-clock.ts'
import { leftoversOn } from './all.ts'
import { sideOf, TODAY } from './leftover.ts'

ignoreStalls()

const { written } = await startStores({ withPostgres: true })

// One test for each backend, because a store takes longer to load than a leftover to check.
it.each([...KINDS, 'postgres'] as const)('on %s, no leftover of an old process does harm', async (kind) => {
  const backend = (await written('leftovers', kind)).backend()
  for (const { name, check } of leftoversOn(kind))
    await check(sideOf(TODAY, backend, name)).catch((error) => expect.soft(error, name).toBeUndefined())
})
