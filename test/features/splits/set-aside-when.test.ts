/** If `setAside` has a `when`, only that function decides which errors set a part aside. */
import { batch, deadLetter, filter, flatMapPayload, mergeMap, NonRetryableError } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { upTo } from '../../support/pipelines.ts'
import { fileOf, sorted } from '../../support/splits/kit.ts'

class BadRow extends NonRetryableError {}
class Unauthorized extends Error {}
const when = (error) => error instanceof BadRow
const isUnauthorized = (error) => error instanceof Unauthorized

/** A handler, for single rows or for batches, that throws `error` if it gets one of the `rows`. */
const failing = (rows: number[], error: Error) =>
  mergeMap((value) => {
    if ([value].flat().some(({ payload }) => rows.includes(payload))) throw error
  }, 1)

describe.each([
  ['a NonRetryableError', new NonRetryableError('revoked'), [], []],
  ['a NonRetryableError of a batch', new NonRetryableError('revoked'), [], [batch({ size: 5, withinMs: 10 })]],
  [
    'an error that a deadLetter before the split matches',
    new Unauthorized('revoked'),
    [deadLetter({ when: isUnauthorized })],
    [],
  ],
  [
    'an error that a deadLetter after the split matches',
    new Unauthorized('revoked'),
    [],
    [deadLetter({ when: isUnauthorized })],
  ],
])('%s', (_, error, before, after) => {
  it('fails the message if `when` does not match, and a requeue continues with the failed row', () =>
    marbles(async (helpers) => {
      const { files, badRows, work, setAside, state } = await fileOf(helpers, 20)
      const split = flatMapPayload(upTo, { resumable: true, setAside: { to: badRows, when } })
      await work([...before, split, ...after, failing(upTo(20).slice(12), error)], 100)
      expect(await files.explain('file')).toMatchObject({ state: 'dead', reason: expect.stringMatching(/revoked/) })
      expect(await setAside()).toEqual([])

      const saved: number[] = []
      await files.deadLetters.requeue('file')
      await work([split, mergeMap(({ payload }) => saved.push(payload), 1)], 100)
      expect(sorted(saved)).toEqual(upTo(20).slice(12))
      expect(await state()).toBe('done')
    }))

  it('sets its row aside if `when` matches', () =>
    marbles(async (helpers) => {
      const { badRows, work, setAside, state } = await fileOf(helpers, 20)
      const split = flatMapPayload(upTo, { setAside: { to: badRows, when: (thrown) => thrown === error } })
      await work([...before, split, ...after, failing([12], error)], 100)
      expect([await state(), await setAside()]).toEqual(['done', [12]])
    }))
})

it('`when` is called once for a bad row', () =>
  marbles(async (helpers) => {
    const { badRows, work } = await fileOf(helpers, 3)
    const spy = vi.fn(when)
    await work([flatMapPayload(upTo, { setAside: { to: badRows, when: spy } }), failing([1], new BadRow('bad'))], 100)
    expect(spy).toHaveBeenCalledOnce()
  }))

it('without `when`, a NonRetryableError sets its row aside', () =>
  marbles(async (helpers) => {
    const { badRows, work, setAside, state } = await fileOf(helpers, 3)
    await work([flatMapPayload(upTo, { setAside: { to: badRows } }), failing([1], new NonRetryableError('bad'))], 100)
    expect([await state(), await setAside()]).toEqual(['done', [1]])
  }))

it.each([
  ['filter', [filter(({ payload }) => payload !== 1, { otherwise: 'dead-letter' }), mergeMap(() => {}, 1)]],
  ['part.deadLetter()', [mergeMap((part) => (part.payload === 1 ? part.deadLetter('bad') : undefined), 1)]],
])('%s names one row, and sets that row aside whatever `when` says', (_, steps) =>
  marbles(async (helpers) => {
    const { badRows, work, setAside, state } = await fileOf(helpers, 3)
    await work([flatMapPayload(upTo, { setAside: { to: badRows, when } }), ...steps], 100)
    expect([await state(), await setAside()]).toEqual(['done', [1]])
  }),
)

describe('in nested splits', () => {
  const halves = (row: number) => [row, row + 0.5]

  it('the `when` of the outer split does not disable the setAside of the inner split', () =>
    marbles(async (helpers) => {
      const { badRows, work, setAside, state } = await fileOf(helpers, 3)
      const outer = flatMapPayload(upTo, { setAside: { to: badRows, when } })
      const inner = flatMapPayload(halves, { setAside: { to: badRows } })
      await work([outer, inner, failing([1.5], new NonRetryableError('bad'))], 100)
      expect([await state(), await setAside()]).toEqual(['done', [1.5]])
    }))

  it('an error that only the outer `when` matches sets the outer item aside', () =>
    marbles(async (helpers) => {
      const { badRows, work, setAside, state } = await fileOf(helpers, 3)
      const outer = flatMapPayload(upTo, { setAside: { to: badRows, when } })
      const inner = flatMapPayload(halves, { setAside: { to: badRows, when: isUnauthorized } })
      await work([outer, inner, failing([1.5], new BadRow('bad'))], 100)
      expect([await state(), await setAside()]).toEqual(['done', [1]])
    }))
})

it.each([1, 150])('with max: Infinity, a message is done although all its %i rows are bad', (count) =>
  marbles(async (helpers) => {
    const { badRows, work, state } = await fileOf(helpers, count)
    const split = flatMapPayload(upTo, {
      resumable: true,
      setAside: { to: badRows, when, max: Number.POSITIVE_INFINITY },
    })
    await work([split, failing(upTo(count), new BadRow('bad'))], 5_000)
    expect([await state(), await badRows.size()]).toEqual(['done', count])
  }),
)
