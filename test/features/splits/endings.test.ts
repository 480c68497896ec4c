/** How the ends of its parts decide the end of a message, its result and the warnings. */
import { batch, broadcast, circuitBreaker, filter, flatMapPayload, json, mapPayload, mergeMap } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { upTo, wait, worker } from '../../support/pipelines.ts'
import { fileOf } from '../../support/splits/kit.ts'
import { failsFirst, never, recorder, untilAborted } from '../../support/stages/calls.ts'

const rows = flatMapPayload(upTo)
const resumableRows = flatMapPayload(upTo, { resumable: true })
const dropAll = filter(() => false, { otherwise: 'ack' })

it.each([
  ['release', 'fail', [1]],
  ['fail', 'release', [0]],
  ['fail', 'fail', [0]],
])('if two parts %s and %s in turn, the first failure counts', (first, second, part) =>
  marbles(async (helpers) => {
    const [{ work }, onFailure] = [await fileOf(helpers, 2), vi.fn()]
    const end = ({ payload, release }) =>
      wait(1 + payload).then(() => ([first, second][payload] === 'fail' ? Promise.reject('bad') : release()))
    expect(await work([rows, mergeMap(end, 2)], 9, { onFailure })).toMatchObject({ requeued: 1, released: 0 })
    expect(onFailure.mock.calls).toMatchObject([[{ part }]])
  }),
)

it('a failure drops the parts that wait in a batch, so the message goes back at once', () =>
  marbles(async (helpers) => {
    const { work, state } = await fileOf(helpers, 2)
    const check = mapPayload(failsFirst(undefined, 'bad'), { concurrency: 1 })
    const soon = wait(3).then(state)
    await work([rows, check, batch({ size: 9, withinMs: 50 }), mergeMap(never, 1)], 9)
    expect(await soon).toBe('delayed')
  }))

it('a row that may have met an outage is named in the failure of its file', () =>
  marbles(async (helpers) => {
    const [{ badRows, work }, onFailure] = [await fileOf(helpers, 2, { maxDeliveries: 1 }), vi.fn()]
    const save = mergeMap(failsFirst(undefined, 'down'), 1, { name: 'save' })
    await work([flatMapPayload(upTo, { setAside: { to: badRows } }), save], 9, { onFailure })
    expect(onFailure.mock.calls).toMatchObject([[{ stage: 'save', part: [1], next: 'dead-letter' }]])
  }))

it('a row that setAside.to has refused does not count towards setAside.max', () =>
  marbles(async (helpers) => {
    const { badRows, work, setAside } = await fileOf(helpers, 2)
    await badRows.configure({ limits: { maxLength: 1 } })
    await badRows.enqueue(9)
    void wait(5).then(() => badRows.purge())
    const fail = ({ payload }) => wait(1 + 9 * payload).then(() => Promise.reject('bad'))
    await work([flatMapPayload(upTo, { setAside: { to: badRows, max: 1, when: () => true } }), mergeMap(fail, 2)], 20)
    expect(await setAside()).toEqual([1])
  }))

it.each([
  ['has a part for the handler closes it', [1], ['2@30', '2@30']],
  ['has no parts leaves it half open', [], ['2@30', '2@35']],
  ['has only filtered parts leaves it half open', [-1], ['2@30', '2@35']],
])('the trial of a circuit that %s', (_, trial, calls) =>
  marbles(async (helpers) => {
    const { files, work } = await fileOf(helpers, [0], { maxDeliveries: 1 })
    const save = recorder(({ payload }) => (payload === 0 ? Promise.reject('down') : wait(5)))
    void wait(20).then(() => files.enqueue(trial))
    void wait(30).then(() => files.enqueueAll([{ payload: [2] }, { payload: [2] }]))
    const circuit = circuitBreaker({ failures: 1, windowMs: 100, halfOpenAfterMs: 10 })
    const wanted = filter(({ payload }) => payload >= 0, { otherwise: 'ack' })
    await work([circuit, flatMapPayload((items) => items), wanted, mergeMap(save, 2)], 50)
    expect(save.calls.slice(-2)).toEqual(calls)
  }),
)

describe('the drain of a resumable split', () => {
  it('drops the rows that have not begun, although the split has ended', () =>
    marbles(async (helpers) => {
      const [{ work }, save] = [await fileOf(helpers, 3), worker(10)]
      const { released } = await work([resumableRows, mergeMap(save, 1, { prefetch: 5 })], 5, { drainMs: 99 })
      expect([released, save.done]).toEqual([1, [0]])
    }))

  it('still counts the failure of a row in flight', () =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 3)
      const fail = mergeMap(() => wait(10).then(() => Promise.reject('bad')), 1)
      expect(await work([resumableRows, fail], 5, { drainMs: 99 })).toMatchObject({ requeued: 1, released: 0 })
    }))

  it('starts no further call after user code has released a row', () =>
    marbles(async (helpers) => {
      const [{ work }, save] = [await fileOf(helpers, 9), recorder(({ release }) => wait(10).then(release))]
      await work([resumableRows, mapPayload((row) => row, { concurrency: 2 }), mergeMap(save, 1)], 5, { drainMs: 99 })
      expect(save.calls).toEqual(['0@0'])
    }))
})

describe('the result of a split message', () => {
  it.each([
    ['without parts is an empty list', 0, []],
    ['whose parts have no result is absent', 2, undefined],
  ])('%s', (_, count, result) =>
    marbles(async (helpers) => {
      const { files, work } = await fileOf(helpers, 0)
      const working = work([rows, dropAll, mergeMap(never, 1)], 50)
      expect(await files.request(count, { timeoutMs: 40 })).toEqual(result)
      await working
    }),
  )

  it('is not stored if nobody waits for it', () =>
    marbles(async (helpers) => {
      const { files, work } = await fileOf(helpers, 0)
      await work([rows, mergeMap(never, 1)], 5)
      const { state, result } = await files.outcome('file')
      expect([state, result]).toEqual(['done', undefined])
    }))

  it('is given up with the first part beyond 16 MiB, and the message is still acked', () =>
    marbles(async (helpers) => {
      const [{ work, state }, onFailure, bytes] = [await fileOf(helpers, 20), vi.fn(), new Uint8Array(2 ** 20)]
      await work([rows, mergeMap(async () => bytes, 1, { storeResult: true })], 5, { onFailure })
      expect(onFailure.mock.calls).toMatchObject([[{ error: { limit: 'maxResultBytes', value: 17 * 2 ** 20 } }]])
      expect(await state()).toBe('done')
    }))

  it('may exceed 16 MiB if the resultCodec shrinks it', () =>
    marbles(async (helpers) => {
      const encode = (results) => json().encode(results.map(({ length }) => length))
      const { files, work } = await fileOf(helpers, 17, {
        resultCodec: { name: 'sizes', encode, decode: json().decode },
      })
      const bytes = new Uint8Array(2 ** 20)
      await work([rows, mergeMap(async () => bytes, 1, { storeResult: true })], 5)
      expect((await files.outcome('file')).result).toEqual(Array(17).fill(2 ** 20))
    }))
})

describe('the warning of a stop', () => {
  const hangAt = (last: number) => mergeMap((row) => row.payload === last && untilAborted(row), 1)

  it('counts only the innermost finished parts', () =>
    marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, 3)
      await work([rows, flatMapPayload((row) => [row, row]), hangAt(2)], 5_000)
      expect(warnings).toEqual([expect.stringContaining('Its 4 finished parts will run again')])
    }))

  const inner = [flatMapPayload((count) => [count], { resumable: true }), rows]

  it.each([
    [
      'comes for 1,000 inner parts',
      1_000,
      inner,
      [expect.stringContaining('many finished inner parts will run again')],
    ],
    ['does not come for 999', 999, inner, []],
    ['does not come for parts that the cursor keeps', 1_000, [resumableRows], []],
  ])('%s', (_, count, splits, expected) =>
    marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, count)
      await work([...splits, hangAt(count - 2)], 5)
      expect(warnings).toEqual(expected)
    }),
  )

  it('does not come for inner parts that the drain finishes', () =>
    marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, 1_000)
      const { acked } = await work([...inner, mergeMap(({ payload }) => payload === 0 && wait(9), 1)], 5, {
        drainMs: 99,
      })
      expect([acked, warnings]).toEqual([1, []])
    }))

  it.each([
    ['comes after 3 s of skipping', [0], 3_000, 1],
    ['does not come sooner', [0], 2_999, 0],
    ['does not come if nothing was skipped', [], 3_000, 0],
    ['does not come if a new row is done', [0, 1], 3_000, 0],
    ['does not come if a new row is in flight', [0, 4_000], 3_000, 0],
  ])('about checkpoints %s', (_, durations, stopMs, count) =>
    marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, 0)
      const stepsOf = (items) => [
        flatMapPayload(
          async function* (_, file) {
            yield* items
            await untilAborted(file)
          },
          { resumable: true },
        ),
        mergeMap(({ payload }) => wait(payload), 1),
      ]
      await work(stepsOf([0]), 50)
      await work(stepsOf(durations), stopMs)
      expect(warnings).toEqual(Array(count).fill(expect.stringContaining('has only skipped finished items')))
    }),
  )
})

describe('broadcast', () => {
  const branches = [mergeMap(never, 1), mergeMap(never, 1)]

  it('names no part in the failure of a branch', () =>
    marbles(async (helpers) => {
      const [{ work }, onFailure] = [await fileOf(helpers, 0), vi.fn()]
      await work([broadcast([mergeMap(failsFirst('bad'), 1)])], 5, { onFailure })
      expect(onFailure.mock.calls.map(([{ error, part }]) => [error, part])).toEqual([['bad', undefined]])
    }))

  it('cannot resume the parts of a split, and releases their message at once', () =>
    marbles(async (helpers) => {
      const { work, state } = await fileOf(helpers, 1)
      await expect(work([rows, broadcast(branches, { resumable: ['a', 'b'] })])).rejects.toThrow(
        'broadcast() gets parts',
      )
      expect([await state(), helpers.scheduler.now()]).toEqual(['ready', 0])
    }))

  it.each([
    ['ab', 'broadcast.resumable'],
    [['a', 'b', 'c'], 'broadcast.resumable'],
    [['a', 7], 'broadcast.resumable[1]'],
  ])('refuses %j as the names of two branches', (resumable, field) => {
    expect(() => broadcast(branches, { resumable })).toThrow(expect.objectContaining({ field }))
  })
})
