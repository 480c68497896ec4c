/** The compiler checks only the files that a test of types imports. */
import { expectTypeOf, it } from 'vitest'
import type { OPTIONS } from './producers/options.ts'
import type { ROOMY } from './roomy.ts'
import type { SETTINGS } from './settings.ts'

it('the pairs have a row for each stored setting, and for each optional field', () => {
  expectTypeOf<'codec' | 'rate.perMs' | 'history.maxBytes'>().toExtend<keyof typeof SETTINGS>()
})

it('the pairs have a roomy value for each limit, and a row for each option of a producer', () => {
  expectTypeOf<keyof typeof ROOMY>().toEqualTypeOf<keyof typeof SETTINGS>()
  expectTypeOf<'ttlMs' | 'waitForRoom'>().toExtend<keyof (typeof OPTIONS)['enqueue']>()
  expectTypeOf<'timeoutMs'>().toExtend<keyof (typeof OPTIONS)['request']>()
})
