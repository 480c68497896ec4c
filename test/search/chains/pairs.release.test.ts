/** Plays all pairs of operators. The gate has only the pairs that begin with `take` or a relative. */
import { expect, it } from 'vitest'
import { faultsIn, pairsOf } from './check.ts'
import { downstreamNames, upstreamNames } from './plan.ts'

it.each([
  ['upstream of the handler', upstreamNames, upstreamNames, 2],
  ['around the handler', upstreamNames, downstreamNames, 1],
  ['downstream of the handler', downstreamNames, downstreamNames, 0],
] as const)('each pair of operators keeps each rule %s', async (_, firsts, seconds, upstreamCount) => {
  expect(await faultsIn(pairsOf(firsts, seconds, upstreamCount))).toEqual([])
})
