/** Which parts a long `RetryAfter` leaves to the next delivery, and how their message goes back. */
import { broadcast, filter, flatMapPayload, mapPayload, mergeMap, pipe, RetryAfter } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { RELEASE } from '../../../src/engine/claim/commands.ts'
import { Cut } from '../../../src/engine/splits/cut.ts'
import { upTo, wait } from '../../support/pipelines.ts'
import { fileOf } from '../../support/splits/kit.ts'
import { claimedAt, failsFirst, recorder } from '../../support/stages/calls.ts'

describe('a cut', () => {
  const part = (index: number, callsPassed: number, isItem = true) => ({ index, callsPassed, isItem })

  it.each([
    ['keeps an earlier part', [part(5, 2)], {}, part(4, 1), false],
    ['leaves out a later part that has passed fewer calls', [part(5, 2)], {}, part(6, 1), true],
    ['leaves out a later part that has passed as many calls', [part(5, 2)], {}, part(6, 2), true],
    ['keeps a later part that has come further', [part(5, 2)], {}, part(6, 3), false],
    ['in an ordered stage leaves that part out too', [part(5, 2)], { keepsOrder: true }, part(6, 3), true],
    ['stays at the earlier of two refused parts', [part(3, 2), part(5, 2)], {}, part(4, 2), true],
    ['moves to the earlier of two refused parts', [part(5, 2), part(3, 2)], {}, part(4, 2), true],
    ['at a branch keeps the later branches', [part(0, 1, false)], {}, part(1, 1, false), false],
  ])('%s', (_, refused, refusal, other, isLeftOut) => {
    const cut = new Cut()
    for (const each of refused) cut.add(each, refusal)
    expect([refused.every((each) => cut.leavesOut(each)), cut.leavesOut(other)]).toEqual([true, isLeftOut])
  })

  const resting = (restMs: number) => ({ kind: 'release', delivered: true, isRefused: true, restMs })

  it.each([
    [[undefined], RELEASE],
    [[150.2], resting(51)],
    [[90], resting(0)],
    [[300, 200], resting(200)],
    [[200, 300, undefined], resting(200)],
  ])('at 100 ms, after cooldowns until %j, settles with %j', (ends, command) => {
    const [cut, settle] = [new Cut(), vi.fn()]
    for (const until of ends) cut.add(part(0, 1), { until })
    void cut.verdict.settle({ settle, queue: { clock: { now: () => 100 } } })
    expect(settle.mock.calls).toEqual([[command]])
  })
})

const rows = flatMapPayload(upTo, { resumable: true })
const refusesFirst = () => failsFirst(new RetryAfter(9_000))

it.each([
  ['a stage', (call) => mapPayload((_, row) => call(row), { concurrency: 2 })],
  ['an async filter', (call) => filter(call, { otherwise: 'ack' })],
])('a later row that is in a call of %s keeps the claim until that call ends', (_, stepOf) =>
  marbles(async (helpers) => {
    const { files, work } = await fileOf(helpers, 2)
    const step = stepOf(({ payload }) => wait(payload === 0 ? 1 : 20).then(() => true))
    const claimed = claimedAt(files, 19, 23)
    await work([rows, step, mergeMap(refusesFirst(), 2)], 50)
    expect(await claimed).toEqual([1, 0])
  }),
)

it('a later branch of a broadcast goes on after the refusal of an earlier one', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    const save = recorder()
    const after = (ms, call) => (all) =>
      pipe(
        all,
        mapPayload(() => wait(ms), { concurrency: 1 }),
        mergeMap(call, 1),
      )
    await work([broadcast([after(1, refusesFirst()), after(5, save)], { resumable: ['a', 'b'] })], 50)
    expect(save.calls).toEqual(['0@5'])
  }))

it.each([
  [true, ['0@0', '1@10']],
  [false, ['0@0']],
])('with resumable: %s, a RetryAfter of the split itself leaves the calls %j', (resumable, calls) =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    async function* pages() {
      yield* [0, 1]
      await refusesFirst()()
    }
    const save = recorder(10)
    await work(
      [flatMapPayload(pages, { resumable }), mapPayload((row) => row, { concurrency: 4 }), mergeMap(save, 1)],
      50,
    )
    expect(save.calls).toEqual(calls)
  }),
)

async function* generator() {
  yield 'row'
}

it.each([
  ['an array', 0, () => ['row']],
  ['a promise', 1, async () => ['row']],
  ['an async generator', 1, generator],
  ['a Web Stream', 1, () => ReadableStream.from(['row'])],
])(
  'only an async split may have cost quota: after a refusal of the first row of %s, %i claims stay',
  (_, claims, items) =>
    marbles(async (helpers) => {
      const { files, work } = await fileOf(helpers, 0)
      const claimed = claimedAt(files, 5)
      await work([flatMapPayload(items), mergeMap(refusesFirst(), 1)], 9)
      expect(await claimed).toEqual([claims])
    }),
)
