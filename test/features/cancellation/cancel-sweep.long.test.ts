import { describe } from 'vitest'
import { sweepAll } from './sweeps.ts'

describe('a cancel at any instant loses nothing when the store answers late both ways', () =>
  sweepAll({ claim: { request: 1, reply: 2 }, settle: { request: 2, reply: 1 } }))
