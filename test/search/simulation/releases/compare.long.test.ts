/** These tests need the git history. `npm run simulate -- --compare --seed N` shows the program of a seed. */
import { expect, it } from 'vitest'
import { NEWEST, TODAY } from '../../../support/releases/versions.js'
import { scaled } from '../../../support/scale.js'
import { compare } from './compare.js'

it('today serves the first 80 drawn programs as well as the last release', async () => {
  const seeds = Array.from({ length: scaled(80) }, (_, at) => at + 1)
  const all = await compare([NEWEST, TODAY], seeds)
  expect(all.flatMap(({ program, regressions }) => regressions.map((each) => [program.seed, each]))).toEqual([])
  expect(all.filter(({ before }) => before[0].paid === 0 || before[0].crash)).toEqual([])
})
