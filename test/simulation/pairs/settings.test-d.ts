/** The compiler checks only the files that a test of types imports. */
import { expectTypeOf, it } from 'vitest'
import type { SETTINGS } from './settings.js'

it('the pairs have a row for each stored setting, and for each optional field', () => {
  expectTypeOf<'codec' | 'rate.perMs' | 'history.maxBytes'>().toExtend<keyof typeof SETTINGS>()
})
