/** Draws the plans that `play.ts` checks. */
import fc from 'fast-check'
import { upTo } from '../../../support/pipelines.js'
import { scaled } from '../../../support/scale.js'
import { DOWNSTREAM, UPSTREAM } from './operators.js'
import { check, ENDS, type Plan } from './play.js'

const MOST_OPERATORS = 5
const ends = Object.keys(ENDS) as Plan['end'][]

export const upstreamNames = Object.keys(UPSTREAM)
export const downstreamNames = Object.keys(DOWNSTREAM)
export const enders = upstreamNames.filter((name) => UPSTREAM[name].endsEarly)

const number = fc.integer({ min: 1, max: 7 })
const operatorOf = (names: string[]) => fc.tuple(fc.constantFrom(...names), number)
const settings = fc.record({
  end: fc.constantFrom(...ends),
  lanes: fc.constantFrom(1, 2, 3, 8),
  credit: fc.oneof({ arbitrary: fc.constant(undefined), weight: 4 }, fc.integer({ min: 1, max: 9 })),
  workMs: fc.constantFrom(0, 3, 20),
  latency: fc.constantFrom('r', '-r', '-s-r'),
})

/** A chain that ends early is the hard case, so each fourth operator upstream is one that ends it. */
const upstream = fc.oneof({ arbitrary: operatorOf(upstreamNames), weight: 3 }, operatorOf(enders))
const chains = fc
  .record({
    upstream: fc.array(upstream, { maxLength: MOST_OPERATORS }),
    downstream: fc.array(operatorOf(downstreamNames), { maxLength: 3 }),
  })
  .filter(({ upstream, downstream }) => {
    const length = upstream.length + downstream.length
    return length > 2 && length <= MOST_OPERATORS
  })

/** Checks chains of three to five operators. */
export function checkChains(trouble: fc.Arbitrary<Pick<Plan, 'failing' | 'cancelAt'>>): Promise<void> {
  const plans = fc.tuple(chains, settings, trouble).map((parts): Plan => Object.assign({}, ...parts))
  const runs = { seed: 1, numRuns: scaled(100), unbiased: true, includeErrorInReport: true }
  return fc.assert(fc.asyncProperty(plans, check), runs)
}

/**
 * Checks each pair of a first and a second operator, of which `upstreamCount` stand upstream of the handler. The pairs take the ends
 * in turn. From a scale of 7 on, each pair has each end.
 */
export async function checkPairs(firsts: string[], seconds: string[], upstreamCount: 0 | 1 | 2): Promise<void> {
  const turns = upTo(Math.min(scaled(1), ends.length))
  const pairs = firsts.flatMap((first) => seconds.flatMap((second) => turns.map(() => [first, second])))
  const draws = fc.sample(fc.tuple(settings, number, number), { seed: 1, numRuns: pairs.length, unbiased: true })
  for (const [index, [drawn, ...numbers]] of draws.entries()) {
    const pair = pairs[index].map((name, place) => [name, numbers[place]] as const)
    const chain = { upstream: pair.slice(0, upstreamCount), downstream: pair.slice(upstreamCount) }
    const plan = { ...drawn, ...chain, end: ends[index % ends.length] }
    await check(plan).catch((cause) => Promise.reject(new Error(JSON.stringify(plan), { cause })))
  }
}
