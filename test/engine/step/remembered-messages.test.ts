/** A step remembers the messages that it has worked on, and the messages and keys that have failed. Each memory has a bound. */
import { describe, expect, it } from 'vitest'
import { Outliers } from '../../../src/engine/adaptive/outliers.ts'
import { RecentMap } from '../../../src/engine/async/recent-map.ts'
import { Outcomes } from '../../../src/engine/observe/outcomes.ts'
import { FailedBatches } from '../../../src/engine/recovery/batches/failed-batches.ts'
import { CANCELLED } from '../../../src/engine/step/call-end.ts'
import { countCall } from '../../../src/engine/step/counted-call.ts'
import { upTo } from '../../support/pipelines.ts'

const members = (ids: Iterable<unknown>, deliveryCount = 1) =>
  [...ids].map((id) => ({ queue: 'orders', id, policies: {}, root: {}, held: { claim: { id, deliveryCount } } }))

describe('the members of failed batches', () => {
  it.each([
    [['abcde'], 'abcde', 'abc de'],
    [['abcd'], 'xyzab', 'xyz ab'],
    [['abcd'], 'xayz', 'xa yz'],
    [['abcdef', 'ab'], 'cadef', 'c a def'],
  ])('%j that come back as %s run in the groups %s', (failed, ids, expected) => {
    const batches = new FailedBatches()
    for (const each of failed) batches.add(members(each))
    const groups = batches.groupsOf(members(ids))
    expect(groups.map((group) => group.map(({ id }) => id).join('')).join(' ')).toBe(expected)
  })

  it('are forgotten beyond the latest 10,000', () => {
    const batches = new FailedBatches()
    batches.add(members(upTo(10_001)))
    expect([0, 1, 10_000].map((id) => batches.hasAny(members([id])))).toEqual([false, true, true])
  })
})

describe('a report', () => {
  /** Returns the number of repeats in each call of one step. */
  function repeatsOf(...calls) {
    const timer = { meter: { outcomes: new Outcomes() }, beginCall() {} }
    return calls.map((deliveries) => {
      countCall(timer, deliveries, undefined, false)(CANCELLED)
      return timer.meter.outcomes.read(0).repeated
    })
  }

  it('counts no repeat for a new message that has the id of an old one', () => {
    expect(repeatsOf(...[1, 2, 1, 2].map((count) => members('a', count)))).toEqual([0, 1, 0, 1])
  })

  it('counts a redelivery after any number of acked messages as a repeat', () => {
    const acked = members(upTo(20_000)).map((member) => ({ ...member, root: { endedAs: 'acked' } }))
    expect(repeatsOf(members('a'), acked, members('a', 2))).toEqual([0, 0, 1])
  })

  it.each([
    [10_000, 1],
    [20_000, 0],
  ])('counts a redelivery after %i other messages as %i repeats', (others, repeats) => {
    expect(repeatsOf(members('a'), members(upTo(others)), members('a', 2))).toEqual([0, 0, repeats])
  })
})

it('an outage keeps the records of the 10,000 messages that have failed last', () => {
  const records = new RecentMap()
  for (const id of [...upTo(10_000), 0, 10_000]) records.set(id, {})
  expect([records.size, records.has(0), records.has(1)]).toEqual([10_000, true, false])
})

it.each([
  [1_000, true],
  [3_000, false],
])('after %i calls of others, adaptive still knows a key that has failed: %s', (calls, isKnown) => {
  const keys = new Outliers()
  keys.addCall('anna', 10, true)
  for (const _ of upTo(calls)) keys.addCall('ben', 10, false)
  expect(keys.has('anna')).toBe(isKnown)
})
