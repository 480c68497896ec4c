import { expect, it } from 'vitest'
import { FEATURES } from '../../../bench/support/growth/features.ts'
import { SETTINGS } from '../../../src/contract/settings/settings.ts'

/** Names each setting, and each field of a group as in `rate.limit`. */
function fieldsOf(settings: object): string[] {
  return Object.entries(settings).flatMap(([name, value]) =>
    typeof value === 'object' ? [name, ...Object.keys(value).map((field) => `${name}.${field}`)] : name,
  )
}

// The compiler holds `SETTINGS` to the type of the stored settings.
it('the bench of growth sets each field of the stored settings', () => {
  const set = Object.values(FEATURES).flatMap(({ queue = {} }) => fieldsOf(queue))
  expect(fieldsOf(SETTINGS).filter((field) => !set.includes(field))).toEqual([])
})
