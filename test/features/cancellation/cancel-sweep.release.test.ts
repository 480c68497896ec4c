/** The other latencies of the store. `cancel-sweep.long.test.ts` plays the hardest: late requests and late replies together. */
import type { Latencies } from 'millrace/testing'
import { describe } from 'vitest'
import { sweepAll } from './sweeps.ts'

describe.each<[string, Latencies]>([
  ['at once', {}],
  ['late requests', { claim: { request: 2 }, settle: { request: 2 } }],
  ['late replies', { claim: { reply: 2 }, settle: { reply: 2 } }],
])('a cancel at any instant loses nothing when the store answers %s', (_, latencies) => sweepAll(latencies))
