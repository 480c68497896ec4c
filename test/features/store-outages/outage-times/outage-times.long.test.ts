/** Under `waitForStoreMs`, an outage changes only the time at which a producer's messages run. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { scaled } from '../../../support/scale.ts'
import { breachesIn } from './checks.ts'
import { play } from './play.ts'
import { type Program, programs } from './programs.ts'

async function keepsItsPromises(program: Program): Promise<void> {
  const { outage } = program
  const [calm, played] = [await play(program), await play(program, outage)]
  expect(breachesIn({ program, calm, outage: undefined, played: calm }), 'without the outage').toEqual([])
  expect(breachesIn({ program, calm, outage, played }), JSON.stringify(played)).toEqual([])
}

it('an outage makes no message early, and none more than 10 s late', { timeout: scaled(60_000) }, () =>
  fc.assert(fc.property(programs, keepsItsPromises), {
    seed: 1,
    numRuns: scaled(300),
  }),
)
