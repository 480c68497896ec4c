/**
 * A pipeline means what it means in RxJS, and no end or cancel loses a message in silence. A seed draws a chain of
 * operators around a handler, with early acks, long jobs, two sources, resubscriptions, slow loops and cancels.
 *
 *   operators.ts, parts.ts   the pieces
 *   plan.ts                  draws a chain
 *   play.ts                  plays it over queues, and over an array
 *   rules.ts                 judges the outcome
 *
 * The long search plays 20,000 chains:
 *
 *     MILLRACE_SCALE=50 npx vitest run test/search/chains/chains
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { upTo } from '../../support/pipelines.ts'
import { scaled } from '../../support/scale.ts'
import { faultsIn, pairsOf } from './check.ts'
import { NESTED, OF_RXJS } from './operators.ts'
import { enders, type Plan, planOf, upstreamNames } from './plan.ts'

const SCALED = { timeout: scaled(60_000) }

it('a drawn chain keeps each rule', SCALED, async () => {
  expect(await faultsIn(upTo(scaled(400)).map((index) => planOf(index + 1)))).toEqual([])
})

it('each operator keeps each rule after take, takeWhile or takeUntil', SCALED, async () => {
  expect(await faultsIn(pairsOf(enders, upstreamNames, 2))).toEqual([])
})

it('each operator keeps each rule with a map and a slow loop downstream of the handler', SCALED, async () => {
  const slowLoop = { handler: 'mergeMap', sink: 'forEach', lanes: 1, messages: 12, readMs: 1_000 } as const
  expect(await faultsIn(pairsOf(upstreamNames, ['map'], 1).map((plan) => ({ ...plan, ...slowLoop })))).toEqual([])
})

it('each step in a group or a window keeps each rule', SCALED, async () => {
  const readers = [
    { handler: 'none', sink: 'loop' },
    { handler: 'mergeMap', sink: 'run' },
  ] as const
  const plans = pairsOf(Object.keys(NESTED), ['map'], 1).flatMap((plan) =>
    upTo(7).flatMap((index) =>
      readers.map(
        (reader): Plan => ({ ...plan, ...reader, upstream: [[plan.upstream[0][0], index + 1]], downstream: [] }),
      ),
    ),
  )
  expect(await faultsIn(plans)).toEqual([])
})

it('the chains have each operator of RxJS that works according to the manual', () => {
  const page = readFileSync(new URL('../../../docs/manual/rxjs.md', import.meta.url), 'utf8')
  const cells = [...page.matchAll(/^\| (`.*?) \| works \|/gm)].map(([, cell]) => cell)
  const drawn = new Set(Object.keys(OF_RXJS).map((name) => name.split(' ')[0]))
  expect([...drawn]).toEqual(cells.join().match(/\w+/g))
})
