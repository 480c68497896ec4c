/** The picture of a report with made-up figures. */
import { drawReport } from 'millrace'
import { expect, it } from 'vitest'

const SAVE = { name: 'save', kind: 'handler', lanes: 1, perSecond: 0, working: 0, limited: 0, heldUp: 0 }
const COUNTS = { succeeded: 7, failed: 0, refused: 0, repeated: 0, batchSize: 1 }

/** The lines between the legend and the sentence. */
const linesOf = (steps, details = [], step?) =>
  drawReport({ steps, details, bottleneck: { step, sentence: 'Slow.', remedy: '' } })
    .split('\n')
    .slice(1, -1)

it('stacks the shares in the bar, and counts limited time as busy', () => {
  expect(linesOf([{ ...SAVE, working: 0.3, limited: 0.2, heldUp: 0.1 }])).toEqual([
    'save      1         0  ██████▓▓▓▓░░········  50 %',
  ])
})

it.each([
  [9.44, '9.4'],
  [10.44, '10'],
  [1234.5, '1,235'],
])('shows a rate of %d as %s', (perSecond, figure) => {
  expect(linesOf([{ ...SAVE, perSecond }])[0].split(/ +/)[2]).toBe(figure)
})

it.each([0, 1])('marks only step %i of two equal steps', (index) => {
  const steps = [{ ...SAVE }, { ...SAVE }]
  expect(linesOf(steps, undefined, steps[index]).map((line) => line.endsWith('◀'))).toEqual([index === 0, index === 1])
})

it.each([
  ['a step without trouble', 'handler', [COUNTS], []],
  [
    'failures and batches',
    'handler',
    [{ ...COUNTS, failed: 2, batchSize: 3 }],
    ['save: 7 succeeded, 2 failed, batches of 3'],
  ],
  ['a limit without keys', 'limit', [COUNTS], []],
  ['waiting keys', 'limit', [{ waitingKeys: [{ key: 'acme', count: 4 }] }], ['Keys that wait in save: "acme" (4)']],
  ['a report whose steps were filtered', 'handler', [{ ...COUNTS, failed: 2 }, COUNTS], []],
])('adds counts only where they tell more: %s', (_, kind, details, lines) => {
  expect(linesOf([{ ...SAVE, kind }], details).slice(1)).toEqual(lines)
})
