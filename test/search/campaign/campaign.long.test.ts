/** One short round on each backend, with each fault once. Together they are about a minute of faults. */
import { expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { HANG_MS } from '../../support/real-time.ts'
import { scaled } from '../../support/scale.ts'
import { PROGRAM, playRound } from './round.ts'

const program = await bundled(PROGRAM)

it.each([
  ['sqlite', 1],
  ['redis', 2],
  ['sentinel', 3],
  ['cluster', 4],
  ['etcd', 5],
  ['postgres', 9],
  ['pooler', 6],
] as const)(
  'processes on %s keep every rule under faults',
  async (backend, seed) => {
    const { violations, counts } = await playRound(backend, seed, program, scaled(1))
    expect(violations).toEqual([])
    expect(counts.claims).toBeGreaterThan(0)
  },
  scaled(4 * HANG_MS),
)
