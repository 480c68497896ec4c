/**
 * A pipeline means what it means in RxJS: a drawn chain of operators does the same over a queue and over an array.
 *
 * The long search has each pair of operators at each end, and 5,000 longer chains for each test:
 *
 *     MILLRACE_SCALE=50 npx vitest run test/engine/rxjs/plain-rxjs
 */
import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { scaled } from '../../../support/scale.js'
import { OF_RXJS } from './operators.js'
import { checkChains, checkPairs, enders, upstreamNames } from './plans.js'

const SLOW = { tags: 'slow', timeout: scaled(60_000) }

describe('over a queue, a chain handles the same values as in plain RxJS, and ends', () => {
  it('with each operator after take, takeWhile or takeUntil', SLOW, () => checkPairs(enders, upstreamNames, 2))

  it('with three to five operators', SLOW, () => checkChains(fc.constant({})))
})

describe('a chain ends, acks only finished work, and leaves no claim', () => {
  it('when a message fails once', SLOW, () => checkChains(fc.record({ failing: fc.nat(8) })))

  it('when it is cancelled at any instant', SLOW, () =>
    checkChains(fc.record({ cancelAt: fc.nat(90), failing: fc.option(fc.nat(8), { nil: undefined, freq: 2 }) })),
  )
})

it('the chains have each operator of RxJS that works according to the manual', () => {
  const page = readFileSync(new URL('../../../../docs/manual/rxjs.md', import.meta.url), 'utf8')
  const cells = [...page.matchAll(/^\| (`.*?) \| works \|/gm)].map(([, cell]) => cell)
  const drawn = new Set(Object.keys(OF_RXJS).map((name) => name.split(' ')[0]))
  expect([...drawn]).toEqual(cells.join().match(/\w+/g))
})
