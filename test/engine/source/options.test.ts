import { InvalidOptionError, mergeMap, type SourceOptions } from 'millrace'
import { expect, it } from 'vitest'
import { memoryQueue } from '../../support/queues.ts'

it.each([0, Number.NaN, Number.POSITIVE_INFINITY, -1, 1.5])(
  'a concurrency of %s throws an error that names the option',
  (n) => {
    expect(() => mergeMap(() => 1, n)).toThrow(InvalidOptionError)
    expect(() => mergeMap(() => 1, n)).toThrow(`mergeMap.n must be a whole number of 1 or more, not ${n}`)
  },
)

it.each([
  ['credit', 0],
  ['graceMs', -1],
  ['drainMs', Number.NaN],
  ['leaseMs', 49],
  ['until', 'never'],
  ['lanes', 4],
])('the source option %s = %s throws and names itself', (field, value) => {
  const { queue } = memoryQueue()
  expect(() => queue.source({ [field]: value } as SourceOptions)).toThrow(`source.${field}`)
})
