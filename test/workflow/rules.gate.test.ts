import { describe } from 'vitest'
import { itSlowIf } from '../support/slow.js'
import { inVirtualTime } from '../support/workflow/world.js'
import { CASES } from './cases/index.js'

const it = itSlowIf(/2,500|large/)

describe('workflows in virtual time', () => {
  for (const [title, test] of CASES) it(title, () => inVirtualTime(test))
})
