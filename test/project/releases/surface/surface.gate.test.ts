import { expect, it } from 'vitest'
import { linesOf, readSnapshot } from '../../../support/releases/surface/entries.js'
import { readSurface } from './current.js'

it('the snapshot has the public names, types, flags and routes', async () => {
  expect(linesOf(await readSurface()), 'Record the change with `npm run surface`').toEqual(linesOf(readSnapshot()))
})
