import { describe, it } from 'vitest'
import { inVirtualTime } from '../support/workflow/world.ts'
import { CASES } from './cases/index.ts'

describe('workflows in virtual time', () => {
  for (const [title, test] of CASES) it(title, () => inVirtualTime(test))
})
