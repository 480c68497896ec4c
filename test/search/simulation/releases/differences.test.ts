import { expect, it } from 'vitest'
import { accepting, differencesOf } from './differences.ts'

const before = { calls: [1, 1], endedAt: 5, faults: [] }
const kind = { changelog: 'an entry', fields: ['endedAt', 'faults'] }

it('a difference names the first value that differs', () => {
  expect(differencesOf(before, { ...before, calls: [1, 3] })).toEqual([
    { field: 'calls', detail: 'calls[1]: 1 before, 3 after' },
  ])
})

it('a kind allows only the fields that it names', () => {
  expect(accepting([kind], differencesOf(before, { ...before, calls: [1], endedAt: 6 }))).toMatchObject([
    { field: 'calls', acceptedBy: undefined },
    { field: 'endedAt', acceptedBy: 'an entry' },
  ])
})

it('no kind allows a new fault', () => {
  expect(accepting([kind], differencesOf(before, { ...before, faults: ['a rule'] }))).toMatchObject([
    { field: 'faults', acceptedBy: undefined },
  ])
})
