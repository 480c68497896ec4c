import { describe, it } from 'vitest'
import { inVirtualTime } from '../support/workflow/world.js'
import { CASES } from './cases/index.js'

describe('workflows in virtual time', () => {
  for (const [title, test] of CASES) it(title, () => inVirtualTime(test))
})
