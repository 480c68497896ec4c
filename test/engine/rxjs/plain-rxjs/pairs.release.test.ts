/** Compares all pairs of operators with plain RxJS. The gate has only the pairs that begin with `take` or a relative. */
import { describe, it } from 'vitest'
import { scaled } from '../../../support/scale.js'
import { checkPairs, downstreamNames, upstreamNames } from './plans.js'

describe('over a queue, each pair handles the same values as in plain RxJS', { timeout: scaled(120_000) }, () => {
  it('upstream of the handler', () => checkPairs(upstreamNames, upstreamNames, 2))
  it('around the handler', () => checkPairs(upstreamNames, downstreamNames, 1))
  it('downstream of the handler', () => checkPairs(downstreamNames, downstreamNames, 0))
})
