/** When a failed part runs again, by the rules at the top of `suspects.ts`. */
import { expect, it, vi } from 'vitest'
import { Suspects } from '../../../src/engine/splits/suspects.ts'

const [save, parse] = [{}, {}]
const failure = { part: { index: 7 }, call: { step: save, number: 5 }, isLastAttempt: true }

it.each([
  ['a later call', save, [6], [7]],
  ['a later call, and then an earlier one', save, [6, 4], [7]],
  ['an earlier call', save, [4], []],
  ['the same call', save, [5], []],
  ['a later call of another step', parse, [6], []],
])('only a later call of its step overtakes a failure, whichever ends first: %s', (_, step, numbers, overtaken) => {
  for (const failsFirst of [true, false]) {
    const runAgain = vi.fn()
    const suspects = new Suspects([], runAgain)
    if (failsFirst) suspects.judge(failure)
    for (const number of numbers) suspects.onSuccess({ step, number })
    if (!failsFirst) suspects.judge(failure)
    expect([suspects.overtaken, runAgain.mock.calls.flat()]).toEqual([overtaken, overtaken])
  }
})

it('a finished part is no suspect any more', () => {
  const suspects = new Suspects([3, 7], () => {})
  suspects.onDone(3)
  expect(suspects.overtaken).toEqual([7])
})
