/** The entry that a resumable split leaves in the cursor of its message, as `docs/formats.md` describes it. */
import { runInNewContext } from 'node:vm'
import { checkpoint, flatMapPayload, mergeMap } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { Fingerprints, fingerprintOf } from '../../../src/engine/splits/fingerprint.ts'
import { splitsIn } from '../../../src/engine/store/stored-cursor.ts'
import { upTo, wait } from '../../support/pipelines.ts'
import { fileOf } from '../../support/splits/kit.ts'
import { failsFirst, recorder, untilAborted } from '../../support/stages/calls.ts'

const split = (items, options = {}) => flatMapPayload(() => items, { resumable: true, ...options })
const hangAt = (...rows) => mergeMap((row) => rows.includes(row.payload) && untilAborted(row), 9)
const sumOf = (rows: number[]) => rows.reduce((sum, row) => (sum + fingerprintOf(row, row)) % 2 ** 48, 0)

/** Claims the file, and reads the entry that the store hands out with it. */
async function entryOf({ work }) {
  let cursor: Uint8Array | undefined
  const read = ({ held }) => {
    cursor = held.claim.cursor
  }
  await work([mergeMap(read, 1)], 3_000)
  return splitsIn(cursor)[0]
}

it.each([
  [[0], [0, 1, 5]],
  [[5], [5]],
  [[3, 4, 5], [3]],
  [
    [1, 2, 3],
    [1, 3, 2],
  ],
  [
    [0, 1, 3, 5],
    [0, 2, 1, 1, 1],
  ],
])('with the unfinished rows %j of six, the runs are %j', (open, runs) =>
  marbles(async (helpers) => {
    const file = await fileOf(helpers, 0)
    await file.work([split(upTo(6)), hangAt(...open)], 5)
    const sum = sumOf(upTo(6).filter((row) => !open.includes(row)))
    expect(await entryOf(file)).toEqual({ name: 'flatMapPayload', first: 0, runs, sum, formula: 2, furthest: open[0] })
  }),
)

describe('the entry begins at the last checkpoint before the first unfinished row', () => {
  const items = [0, 1, checkpoint('b'), 2, 3, checkpoint('c'), 4, checkpoint(null), 5]

  it.each([
    [1, { first: 0, runs: [1, 1, 4], sum: sumOf([0, 2, 3, 4, 5]) }],
    [2, { from: 'b', first: 2, runs: [0, 1, 3], sum: sumOf([3, 4, 5]) }],
    [3, { from: 'b', first: 2, runs: [1, 1, 2], sum: sumOf([2, 4, 5]) }],
    [5, { from: 'c', first: 4, runs: [1], sum: sumOf([4]) }],
  ])('which is row %i', (open, entry) =>
    marbles(async (helpers) => {
      const file = await fileOf(helpers, 0)
      await file.work([split(items, { name: 'rows' }), hangAt(open)], 5)
      const seek = entry.from && { firstItem: sumOf([entry.first]), head: sumOf([0]) }
      expect(await entryOf(file)).toEqual({ name: 'rows', formula: 2, furthest: open, ...entry, ...seek })
    }),
  )

  it.each([
    [999, 3],
    [1_000, 2],
  ])('but each second one is dropped once 1,000 pile up: of %i, it keeps number %i', (count, from) =>
    marbles(async (helpers) => {
      const file = await fileOf(helpers, 0)
      const checkpoints = upTo(count).map((index) => checkpoint(index + 1))
      await file.work([split(checkpoints.toSpliced(3, 0, 'row')), hangAt('row')], 5)
      expect((await entryOf(file)).from).toBe(from)
    }),
  )
})

it('changed items clear the runs, but not the furthest row', () =>
  marbles(async (helpers) => {
    const file = await fileOf(helpers, 0)
    await file.work([split(upTo(5)), hangAt(2, 4)], 5)
    await file.work([split([...'abcde']), hangAt(...'abde')], 5)
    expect(await entryOf(file)).toMatchObject({ first: 0, runs: [0, 2, 1], sum: fingerprintOf(2, 'c'), furthest: 2 })
  }))

it('a split whose later items have changed starts again at its old checkpoint', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    await work([split([0, checkpoint('old'), 1, 2, 3]), hangAt(3)], 5)
    const cursors: unknown[] = []
    const seek = (_, { cursor }) => cursors.push(cursor) && [1, checkpoint('new'), ...'bc']
    await work([flatMapPayload(seek, { resumable: true }), hangAt()], 5)
    expect(cursors).toEqual(['old', 'old'])
  }))

it.each([
  ['keeps counting a row that was set aside', ['bad', 'good', 'slow'], 1],
  ['forgets that row when the items change', ['mended', 'good', 'slow'], undefined],
])('the next delivery %s', (_, items, count) =>
  marbles(async (helpers) => {
    const file = await fileOf(helpers, 0)
    const options = { setAside: { to: file.badRows } }
    const save = (row) => (row.payload === 'bad' ? row.deadLetter('bad') : row.payload === 'slow' && untilAborted(row))
    for (const rows of [['bad', 'slow'], items]) await file.work([split(rows, options), mergeMap(save, 1)], 5)
    expect((await entryOf(file)).setAside).toBe(count)
  }),
)

it.each([
  ['stays a suspect while it is unfinished', [0], [0]],
  ['is no suspect once it is done', [2], undefined],
])('a row that has failed while a later one succeeded %s', (_, open, suspects) =>
  marbles(async (helpers) => {
    const file = await fileOf(helpers, 0)
    const options = { setAside: { to: file.badRows } }
    await file.work([split([0, 1], options), mergeMap(failsFirst('down'), 2)], 5)
    await file.work([split([0, 1, 2], options), hangAt(...open)], 1_500)
    expect((await entryOf(file)).suspects).toEqual(suspects)
  }),
)

it('a finished row resets the attempts before any renewal has stored it', () =>
  marbles(async (helpers) => {
    const { work, state } = await fileOf(helpers, 0, { maxDeliveries: 2 })
    const save = recorder(failsFirst('down', undefined, 'down'))
    await work([split([0, 1]), mergeMap(save, 1)], 5_000)
    expect([save.calls, await state()]).toEqual([['0@0', '0@901', '1@902', '1@1803'], 'done'])
  }))

it('the cursor keeps an outer row when all its inner parts are done', () =>
  marbles(async (helpers) => {
    const file = await fileOf(helpers, 0)
    const halves = flatMapPayload((row) => wait(1).then(() => [row, row + 0.5]))
    await file.work([split(upTo(3)), halves, hangAt(1.5)], 9)
    expect([(await entryOf(file)).runs, file.warnings]).toEqual([[1, 1, 1], []])
  }))

describe('a fingerprint', () => {
  it('keeps its formulas', () => {
    const item = { id: 7, name: 'Köln', tags: [null, true, 2n], at: new Date(0), more: new Map([[1.5, Buffer.of(1)]]) }
    const large = { item, page: upTo(5_000), text: 'a'.repeat(5_000) }
    expect([fingerprintOf(3, item), new Fingerprints(2).of(3, item)]).toEqual([131999736236976, 131999736236976])
    expect(new Fingerprints(2).of(3, large)).toMatchInlineSnapshot(`217426423077759`)
  })

  const nested = (depth: number) => upTo(depth).reduce((inner) => [inner], 0)
  const otherNaN = new Float64Array(BigUint64Array.of(0xfff8000000000001n).buffer)[0]

  it.each([
    ['each bit pattern of NaN', Number.NaN, otherNaN],
    ['an empty object of another realm', {}, runInNewContext('({})')],
  ])('is the same for %s', (_, one, other) => {
    expect(fingerprintOf(0, one)).toBe(fingerprintOf(0, other))
  })

  it('sees the fields of a plain object that its toJSON hides', () => {
    const toJSON = () => 'row'
    expect(fingerprintOf(0, { id: 1, toJSON })).not.toBe(fingerprintOf(0, { id: 2, toJSON }))
  })

  it('reads 200 levels, and takes more for a cycle', () => {
    expect(fingerprintOf(0, nested(200))).not.toBe(fingerprintOf(0, nested(199)))
    expect(() => fingerprintOf(0, nested(201))).toThrow('contains itself')
  })
})
