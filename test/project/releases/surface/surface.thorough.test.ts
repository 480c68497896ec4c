import { expect, it } from 'vitest'
import { findBreaks, linesOf, readSnapshot } from '../../../support/releases/surface/entries.js'
import { readSurface } from './current.js'

it('the public names, types, flags and routes have only grown, and the snapshot has them all', async () => {
  const [snapshot, surface] = [readSnapshot(), await readSurface()]
  const recorded = new Set(linesOf(snapshot))
  const additions = linesOf(surface).filter((line) => !recorded.has(line))

  expect(findBreaks(snapshot, surface).join('\n'), 'These changes break programs of a release').toBe('')
  expect(additions.join('\n'), 'Record these additions with `npm run surface`').toBe('')
})
