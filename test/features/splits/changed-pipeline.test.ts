/** Progress belongs to the split that has stored it, whatever a deploy adds, drops or moves. */
import { mapParts, mergeMap, pipe, route } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../../support/pipelines.ts'
import { fileOf } from '../../support/splits/kit.ts'

/** Plays one pipeline until its first split has done six of ten rows, and another to the end. Letters name the splits. */
async function deploy(helpers, before: string, after: string, splitOf, arrange = (splits) => splits) {
  const { work, warnings, state } = await fileOf(helpers, 10)
  const done = { a: [], b: [], c: [] }
  const handlers = {
    a: ({ payload }) => wait(10).then(() => done.a.push(payload)),
    b: ({ payload }) => wait(10).then(() => done.b.push(payload)),
    c: ({ payload }) => wait(10).then(() => done.c.push(payload)),
    B: ({ payload }) => wait(10).then(() => done.b.push(payload + 0)),
    A: ({ payload }) => wait(10).then(() => done.a.push(payload + 0)),
  }
  const stepsOf = (names) => [
    ...arrange([...names].map((name) => splitOf(handlers[name], name))),
    mergeMap(() => {}, 1),
  ]
  await work(stepsOf(before), 55)
  await work(stepsOf(after))
  expect(await state()).toBe('done')
  return { done, warnings }
}

const rowsOf = () => upTo(10)
const unnamed = (handler) => mapParts(rowsOf, mergeMap(handler, 1), { resumable: true })
const named = (handler, name) => mapParts(rowsOf, mergeMap(handler, 1), { resumable: true, name })
/** All these splits have the same code. */
const alike = (handler) => mapParts(rowsOf, (rows) => pipe(rows, mergeMap(handler, 1)), { resumable: true })
const inBranch = ([first, ...others]) => (others.length > 0 ? [first, route(() => 'all', { all: others[0] })] : [first])

describe.each([
  ['unnamed splits', unnamed],
  ['named splits', named],
])('of %s', (_, splitOf) => {
  it.each([
    ['ab', 'b'],
    ['a', 'ba'],
    ['ab', 'ba'],
    ['ab', 'bc'],
    ['abc', 'cb'],
  ])('b runs all rows when a deploy changes %s to %s', (before, after) =>
    marbles(async (helpers) => {
      expect((await deploy(helpers, before, after, splitOf)).done.b).toEqual(upTo(10))
    }),
  )

  it.each([
    ['ab', 'ab'],
    ['ab', 'a'],
    ['a', 'ab'],
  ])('a repeats no row when a deploy changes %s to %s', (before, after) =>
    marbles(async (helpers) => {
      const { done, warnings } = await deploy(helpers, before, after, splitOf)
      expect([done.a, warnings]).toEqual([upTo(10), []])
    }),
  )
})

it.each([
  ['a', 'A', []],
  ['ab', 'Ab', []],
])('a split whose code is corrected repeats no row: %s to %s', (before, after, warned) =>
  marbles(async (helpers) => {
    const { done, warnings } = await deploy(helpers, before, after, unnamed)
    expect([done.a, warnings]).toEqual([upTo(10), warned])
  }),
)

it('no row is skipped if a deploy swaps two splits and corrects both', () =>
  marbles(async (helpers) => {
    expect((await deploy(helpers, 'ab', 'BA', unnamed)).done.b).toEqual(upTo(10))
  }))

it.each([
  ['have the same code', alike, undefined],
  ['stand on both sides of a route', unnamed, inBranch],
])(
  'if the splits %s and the first is dropped, the second runs all rows, and the process warns',
  (_, splitOf, arrange) =>
    marbles(async (helpers) => {
      const { done, warnings } = await deploy(helpers, 'ab', 'b', splitOf, arrange)
      expect([done.b, warnings]).toEqual([upTo(10), [expect.stringContaining('a name of its own')]])
    }),
)

it('splits that have the same code resume by their positions, and the process warns', () =>
  marbles(async (helpers) => {
    const { done, warnings } = await deploy(helpers, 'ab', 'ab', alike)
    expect([done.a, done.b, warnings]).toEqual([upTo(10), upTo(10), [expect.stringContaining('a name of its own')]])
  }))
