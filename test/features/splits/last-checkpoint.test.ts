/** The step after `mapParts` receives the last checkpoint of the split as `payload.cursor`. */
import { checkpoint, mapParts, mergeMap } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { wait } from '../../support/pipelines.ts'
import { fileOf } from '../../support/splits/kit.ts'

/** Yields pages of two rows. The cursor is the next row. */
function* pages(count: number, { cursor = 0 }) {
  for (let row = cursor; row < count; row += 2) yield* [row, row + 1, checkpoint(row + 2)]
}
const save = mergeMap(() => wait(10), 1)
const collect = (payloads: unknown[]) => mergeMap(({ payload }) => payloads.push(payload), 1)

describe.each([true, false])('with resumable: %s', (resumable) => {
  it.each([
    ['the last checkpoint', [1, checkpoint('a'), 2, checkpoint({ token: 'b' })], { token: 'b' }],
    ['a checkpoint without any row', [checkpoint('a')], 'a'],
    ['a checkpoint of 0', [checkpoint(5), 1, checkpoint(0)], 0],
    ['the last checkpoint that is not empty', [1, checkpoint('a'), 2, ...['', null, undefined].map(checkpoint)], 'a'],
  ])('the cursor is %s', (_, items, cursor) =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 0)
      const payloads: object[] = []
      await work([mapParts(() => items, save, { resumable }), collect(payloads)], 100)
      expect(payloads).toEqual([{ whole: 0, parts: [], indexes: [], cursor }])
    }),
  )

  it('a split without checkpoints adds no field', () =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 0)
      const payloads: object[] = []
      await work([mapParts(() => [1], save, { resumable }), collect(payloads)], 100)
      expect(payloads.map(Object.keys)).toEqual([['whole', 'parts', 'indexes']])
    }))
})

it('the cursor arrives once, after all rows, however often the worker is replaced', () =>
  marbles(async (helpers) => {
    const { deploy } = await fileOf(helpers, 10)
    const payloads: object[] = []
    expect(await deploy([mapParts(pages, save, { resumable: true }), collect(payloads)], 35)).toBeGreaterThan(2)
    expect(payloads).toMatchObject([{ cursor: 10 }])
  }))

it('a retry of the last step gets the checkpoint of the earlier attempt, although its split yields nothing', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 4)
    const cursors: unknown[] = []
    const store = mergeMap(({ payload }) => {
      if (cursors.push(payload.cursor) === 1) throw new Error('deadlock')
    }, 1)
    await work([mapParts(pages, save, { resumable: true }), store])
    expect(cursors).toEqual([4, 4])
  }))

it('a resumable split passes its checkpoint on as it was stored, also if the split changes that object later', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    const payloads: object[] = []
    function* reusing() {
      const position = { token: 'a' }
      yield checkpoint(position)
      position.token = ''
    }
    await work([mapParts(reusing, save, { resumable: true }), collect(payloads)], 100)
    expect(payloads).toMatchObject([{ cursor: { token: 'a' } }])
  }))
