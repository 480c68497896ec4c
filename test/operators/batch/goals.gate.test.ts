import { describe } from 'vitest'
import { testGoals } from './goals.ts'

describe('a batch of 1,000 after its source', () => testGoals({ shape: 'after its source', size: 1_000 }))
