import { expect, it } from 'vitest'
import { linesOf, readSnapshot } from '../../../support/releases/surface/entries.ts'
import { readSurface } from './current.ts'

it('the snapshot has the public names, types, flags and routes', async () => {
  expect(linesOf(await readSurface()), 'Record the change with `npm run surface`').toEqual(linesOf(readSnapshot()))
})
