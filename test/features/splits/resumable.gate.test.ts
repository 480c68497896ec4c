import {
  batch,
  broadcast,
  checkpoint,
  flatMapPayload,
  mapParts,
  mapPayload,
  mergeMap,
  pipe,
  RetryAfter,
  rateLimit,
} from 'millrace'
import { cancelSweep, marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { upTo, wait, worker } from '../../support/pipelines.ts'
import { fileOf, listed, sorted } from '../../support/splits/kit.ts'

const resumable = true
const rows = flatMapPayload(upTo, { resumable })

describe('a stop', () => {
  it('repeats no finished row, although the rows end out of order', () =>
    marbles(async (helpers) => {
      const { deploy, warnings } = await fileOf(helpers, 200)
      const save = worker(1)
      const lookUp = mapPayload((row) => wait(row % 7 === 0 ? 40 : 3).then(() => row), { concurrency: 8 })
      expect(await deploy([rows, lookUp, mergeMap(save, 2)], 50)).toBeGreaterThan(4)
      expect([sorted(save.done), warnings]).toEqual([upTo(200), []])
    }))

  it('with drainMs starts no new row, and repeats no stage', () =>
    marbles(async (helpers) => {
      const { work, deploy } = await fileOf(helpers, 100)
      const [paid, save] = [[], worker(5)]
      const lookUp = mapPayload((row) => paid.push(row) && wait(10).then(() => row), { concurrency: 4, prefetch: 20 })
      const steps = [rows, lookUp, batch({ size: 50, withinMs: 60_000 }), mergeMap(save, 1)]
      await work(steps, 25, { drainMs: 1_000 })
      expect([paid, save.done]).toEqual([upTo(12), upTo(12)])
      await work(steps, 25, { drainMs: 1_000 })
      await deploy(steps, 1_000, { drainMs: 1_000 })
      expect([paid, save.done]).toEqual([upTo(100), upTo(100)])
    }))

  it('does not wait for rows that a rateLimit has not let through', () =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 2)
      const steps = [rows, rateLimit({ limit: 1, perMs: 5_000 }), mergeMap(worker(1), 4)]
      expect(await Promise.race([work(steps, 10, { drainMs: 9_000 }), wait(20)])).toMatchObject({ released: 1 })
    }))

  it('leaves no claim and acks no unfinished file, at any instant', () =>
    cancelSweep({
      arrivals: 'a',
      frames: 6,
      scenario: (source, { doneWhen }) => {
        const save = worker(2)
        doneWhen((id) => save.done.filter((row) => row === id).length === 3)
        const split = flatMapPayload((_, { id }) => [id, id, id], { resumable })
        return pipe(source, split, mergeMap(save, 2))
      },
    }))

  it('keeps counting the progress', () =>
    marbles(async (helpers) => {
      const { files, work } = await fileOf(helpers, 100)
      await work([rows, mergeMap(worker(1_000), 1)], 9_500)
      const working = work([rows, mergeMap(worker(1_000), 1)], 3_000)
      await wait(2_900)
      const explained = await files.explain('file')
      expect([explained.progress, 'cursor' in explained]).toEqual([{ partsDone: 12 }, false])
      await working
    }))
})

describe('a failure', () => {
  const failingOnceAt = (bad: Set<number>, save) => (row) =>
    bad.delete(row.payload) ? Promise.reject('down') : save(row)

  it.each([
    [{}, 'done'],
    [{ advanceResetsAttempts: false }, 'dead'],
  ])('at each tenth row, with %j, leaves the file %s', (options, expected) =>
    marbles(async (helpers) => {
      const { work, state } = await fileOf(helpers, 100, { ...options, maxDeliveries: 5 })
      const save = worker(1)
      await work([rows, mergeMap(failingOnceAt(new Set(upTo(10).map((n) => 10 * n + 5)), save), 1)])
      expect([await state(), save.done]).toEqual([expected, upTo(expected === 'done' ? 100 : 45)])
    }),
  )

  it('of one row ends the file although later rows finish, and the requeued dead letter resumes', () =>
    marbles(async (helpers) => {
      const { files, work, state } = await fileOf(helpers, 200, { maxDeliveries: 5 })
      const save = worker(2)
      const { requeued } = await work([
        rows,
        mergeMap((row) => (row.payload === 20 ? wait(1).then(() => Promise.reject('bad')) : save(row)), 4),
      ])
      expect([requeued, await state()]).toEqual([4, 'dead'])
      await files.deadLetters.requeue('file')
      await work([rows, mergeMap(save, 4)])
      expect([await state(), sorted(save.done)]).toEqual(['done', upTo(200)])
    }))

  it('of the reader saves the rows that wait in a batch', () =>
    marbles(async (helpers) => {
      const { work, state } = await fileOf(helpers, 1_000)
      const save = worker(1)
      async function* breaksOff(count, { cursor = 0 }) {
        for (const row of upTo(count).slice(cursor, cursor + 250)) yield* [row, checkpoint(row + 1)]
        if (cursor + 250 < count) throw new Error('connection reset')
      }
      await work([flatMapPayload(breaksOff, { resumable }), batch({ size: 500, withinMs: 100 }), mergeMap(save, 1)])
      expect([await state(), save.done]).toEqual(['done', upTo(1_000)])
    }))

  it.each([
    [true, upTo(20)],
    [false, []],
  ])(
    'of a stage, with resumable: %s, lets the earlier rows in a batch finish only if a cursor keeps them',
    (resumable, saved) =>
      marbles(async (helpers) => {
        const { work, state } = await fileOf(helpers, 100, { maxDeliveries: 1 })
        const save = worker(1)
        const check = mapPayload(
          (row) => wait(row === 20 ? 9 : 1).then(() => (row === 20 ? Promise.reject('bad') : row)),
          { concurrency: 4 },
        )
        await work([flatMapPayload(upTo, { resumable }), check, batch({ size: 500, withinMs: 100 }), mergeMap(save, 1)])
        expect([await state(), save.done]).toEqual(['dead', saved])
      }),
  )

  it('of the reader uses up no attempt while its rows wait out a RetryAfter', () =>
    marbles(async (helpers) => {
      const { work, state } = await fileOf(helpers, 0)
      const [save, refusals] = [worker(1), [new RetryAfter(20_000)]]
      function* breaksOff() {
        const count = Math.min(10, save.done.length + 4)
        yield* upTo(count)
        if (count < 10) throw new Error('connection reset')
      }
      const limited = (members) => (refusals.length > 0 ? Promise.reject(refusals.pop()) : save(members))
      await work([flatMapPayload(breaksOff, { resumable }), batch({ size: 20, withinMs: 20 }), mergeMap(limited, 1)])
      expect([await state(), save.done]).toEqual(['done', upTo(10)])
    }))

  it('ends a file whose items change in each attempt', () =>
    marbles(async (helpers) => {
      const { work, state } = await fileOf(helpers, 10, { maxDeliveries: 5 })
      const split = flatMapPayload((count, { fence }) => upTo(count).map((row) => [row, fence]), { resumable })
      await work([split, mergeMap(({ payload }) => (payload[0] === 5 ? Promise.reject('bad') : wait(600)), 1)])
      expect(await state()).toBe('dead')
    }))
})

describe('a split that returns other items than before', () => {
  class Row {
    kind = 'row'
    #id
    constructor(id) {
      this.#id = id
    }
    get id() {
      return this.#id
    }
  }
  const [large, otherLarge] = [upTo(5_000), upTo(5_000).with(4_999, 0)]

  it.each([
    ['a new first row', [1, 2, 3, 4], [0, 1, 2, 3, 4]],
    ['another order', [1, 2, 3, 4], [4, 3, 2, 1]],
    ['fewer rows', [1, 2, 3, 4], [9]],
    ['other Maps', [new Map([[1, 1]]), 2, 3], [new Map([[1, 2]]), 2, 3]],
    ['other Sets and BigInts', [{ ids: new Set([1n]) }, 2, 3], [{ ids: new Set([2n]) }, 2, 3]],
    ['other Dates', [new Date(1), 2, 3], [new Date(2), 2, 3]],
    ['other bytes', [Buffer.from('a'), 2, 3], [Buffer.from('b'), 2, 3]],
    ['other private fields', [new Row(1), new Row(2), 3], [new Row(2), new Row(1), 3]],
    ['another large object', [{ large }, 2, 3], [{ large: otherLarge }, 2, 3]],
    ['another long text', [{ text: `${large}` }, 2, 3], [{ text: `${otherLarge}` }, 2, 3]],
    ['a moved border between fields', [['ab', 'c'], 2, 3], [['a', 'bc'], 2, 3]],
  ])('loses no row with %s, and warns', (_, before, after) =>
    marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, 0)
      await work([flatMapPayload(() => before, { resumable }), mergeMap(worker(10), 1)], 15)
      const save = worker(10)
      const { acked, requeued } = await work([flatMapPayload(() => after, { resumable }), mergeMap(save, 1)])
      expect([save.done, acked, requeued]).toEqual([after, 1, 0])
      expect(warnings).toEqual([expect.stringContaining('has returned different items this time')])
    }),
  )

  it('resumes if `by` finds the same ids', () =>
    marbles(async (helpers) => {
      const { deploy } = await fileOf(helpers, 10)
      const save = worker(10)
      const stamped = (count, { fence }) => upTo(count).map((id) => ({ id, fence }))
      await deploy([flatMapPayload(stamped, { resumable: { by: ({ id }) => id } }), mergeMap(save, 1)], 25)
      expect(save.done.map(({ id }) => id)).toEqual(upTo(10))
    }))

  it.each([Number.NaN, null, ''])('loses no row if `by` returns %j for each', (id) =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 0)
      const [save, options] = [worker(10), { resumable: { by: () => id } }]
      await work([flatMapPayload(() => [1, 2, 3], options), mergeMap(worker(10), 1)], 15)
      await work([flatMapPayload(() => [3, 2, 1], options), mergeMap(save, 1)])
      expect(save.done).toEqual([3, 2, 1])
    }),
  )

  it.each([
    ['rows', (row) => row],
    ['arrays of rows', (row) => [row]],
  ])('warns of %s that show no difference', (_, itemOf) =>
    marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, 0)
      class Model {
        kind = 'row'
        #id = Symbol()
        idOf = () => this.#id
      }
      await work([flatMapPayload(() => [new Model(), new Model()].map(itemOf), { resumable }), mergeMap(worker(1), 1)])
      expect(warnings).toEqual([expect.stringContaining('look equal')])
    }),
  )

  it('reads a large object that its items share only a few times', () =>
    marbles(async (helpers) => {
      const { work, state } = await fileOf(helpers, 500)
      let reads = 0
      const document = Object.defineProperty({}, 'pages', { enumerable: true, get: () => ++reads && large })
      await work([
        flatMapPayload((count) => upTo(count).map((row) => ({ row, document })), { resumable }),
        mergeMap(() => {}, 1),
      ])
      expect([await state(), reads]).toEqual(['done', 2])
    }))

  const circle = { next: {} }
  circle.next = circle
  it.each([
    [() => 1, true, 'cannot compare a function'],
    [new WeakMap(), true, 'which shows no fields'],
    [circle, true, 'contains itself'],
    [{ id: 1 }, { by: ({ ID }) => ID }, "resumable.by must return the item's id"],
  ])('fails if it could not tell: %#', (item, resumable, reason) =>
    marbles(async (helpers) => {
      const { files, work } = await fileOf(helpers, 0, { maxDeliveries: 1 })
      await work([flatMapPayload(() => [item], { resumable }), mergeMap(worker(1), 1)])
      expect((await listed(files.deadLetters))[0].reason).toContain(reason)
    }),
  )
})

describe('a checkpoint', () => {
  function pages(fetched: number[], options = {}) {
    return flatMapPayload(
      async function* (count, { cursor = { page: 0 } }) {
        while (cursor.page < count) {
          await wait(1_000)
          fetched.push(cursor.page)
          yield* upTo(5).map((row) => 5 * cursor.page + row)
          cursor.page += 1
          yield checkpoint(cursor)
        }
      },
      { resumable, ...options },
    )
  }

  it('lets a slow split seek', () =>
    marbles(async (helpers) => {
      const { deploy, warnings } = await fileOf(helpers, 20)
      const [fetched, save] = [[], worker(100)]
      const workers = await deploy([pages(fetched), mergeMap(save, 1)], 3_950)
      expect([save.done, warnings]).toEqual([upTo(100), []])
      expect(fetched.length).toBeLessThan(20 + workers)
    }))

  it('does not pass an unfinished row, however many checkpoints follow', () =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 1_200)
      const [starts, saved] = [[], []]
      const seek = (count, { cursor = 0 }) =>
        starts.push(cursor) &&
        upTo(count)
          .slice(cursor)
          .flatMap((row) => [row, checkpoint(row + 1)])
      const hangAt4 = ({ payload }) =>
        payload === 4 && starts.length === 1 ? new Promise(() => {}) : saved.push(payload)
      for (const _ of upTo(2)) await work([flatMapPayload(seek, { resumable }), mergeMap(hangAt4, 2)], 100)
      expect([starts, sorted(saved)]).toEqual([[0, 4], upTo(1_200)])
    }))

  it.each([{ name: 'another' }, { resumable: false }])('does not reach a split with %j', (options) =>
    marbles(async (helpers) => {
      const { work } = await fileOf(helpers, 4)
      await work([pages([]), mergeMap(worker(1), 1)], 2_500)
      const save = worker(1)
      await work([pages([], options), mergeMap(save, 1)])
      expect(save.done).toEqual(upTo(20))
    }),
  )
})

describe('the process warns at a stop', () => {
  const plain = flatMapPayload(upTo)
  it.each([
    ['many rows', [plain, mergeMap(worker(1), 100)], 12, 'pass { resumable: true } to the operator'],
    ['slow rows', [plain, mergeMap(worker(1_000), 1)], 7_000, 'pass { resumable: true } to the operator'],
    [
      'rows with results',
      [rows, mergeMap(() => wait(1_000), 1, { storeResult: true })],
      7_000,
      'do not use storeResult',
    ],
    [
      'inner rows',
      [flatMapPayload((file) => [file], { resumable }), plain, mergeMap(worker(1), 100)],
      12,
      'outer operator',
    ],
  ])('that loses %s', (_, steps, ms, text) =>
    marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, 2_000)
      await work(steps, 2)
      expect(warnings).toEqual([])
      await work(steps, ms)
      expect(warnings).toEqual([expect.stringContaining(text)])
    }),
  )

  it('that comes before a slow split has skipped its finished rows', () =>
    marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, 100)
      async function* slowRows(count) {
        for (const row of upTo(count)) yield wait(1_000).then(() => row)
      }
      for (const _ of upTo(2)) await work([flatMapPayload(slowRows, { resumable }), mergeMap(worker(1), 1)], 5_500)
      expect(warnings).toEqual([expect.stringContaining('yield checkpoint(cursor)')])
    }))
})

it('the process warns of a file that keeps returning without a finished part', () =>
  marbles(async (helpers) => {
    const { work, warnings } = await fileOf(helpers, 1)
    const split = flatMapPayload(() => [checkpoint(0), 'row'], { resumable })
    await work([split, mergeMap(({ release }) => wait(10).then(release), 1)], 200)
    expect(warnings).toEqual([expect.stringContaining('this delivery has saved no new progress')])
  }))

it('a stored result has the results of all parts, also after a stop', () =>
  marbles(async (helpers) => {
    const { files, work } = await fileOf(helpers, 4)
    const double = mergeMap(({ payload }) => wait(10).then(() => 2 * payload), 1, { storeResult: true })
    for (const ms of [15, 100]) await work([rows, double], ms)
    expect(await files.outcome('file')).toMatchObject({ result: [0, 2, 4, 6] })
  }))

it('two mapParts and a job share one cursor', () =>
  marbles(async (helpers) => {
    const { deploy } = await fileOf(helpers, 5)
    const [first, second, steps] = [worker(10), worker(10), []]
    async function* job({ cursor = 0 }) {
      for (const step of upTo(5).slice(cursor)) yield wait(10).then(() => steps.push(step))
    }
    const splits = [first, second].map((save) => mapParts(() => upTo(5), mergeMap(save, 1), { resumable }))
    await deploy([...splits, mergeMap(job, 1, { resumable })], 15)
    expect([first.done, second.done, steps]).toEqual([upTo(5), upTo(5), upTo(5)])
  }))

it('a later split keeps its progress while an earlier one stores its own', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 5)
    const save = worker(10)
    const saving = flatMapPayload(upTo, { resumable })
    const checking = (count) => mapParts(() => upTo(count), mergeMap(worker(10), 1), { resumable })
    const stepsOf = (count) => [checking(count), mapPayload(({ whole }) => whole), saving, mergeMap(save, 1)]
    await work(stepsOf(1), 45)
    await work(stepsOf(9), 25)
    await work(stepsOf(9))
    expect(save.done).toEqual(upTo(5))
  }))

describe('broadcast', () => {
  it.each([
    [['mail', 'index'], 1],
    [['invoice', 'index'], 2],
  ])('skips a finished branch only under its old name: %j', (names, mails) =>
    marbles(async (helpers) => {
      const { work, state } = await fileOf(helpers, 1)
      const [mail, index] = [worker(1), worker(1)]
      const down = mergeMap(() => Promise.reject('down'), 1)
      await work([broadcast([mergeMap(mail, 1), down], { resumable: ['mail', 'index'] })], 4_000)
      await work([broadcast([mergeMap(mail, 1), mergeMap(index, 1)], { resumable: names })])
      expect([mail.done.length, index.done.length, await state()]).toEqual([mails, 1, 'done'])
    }),
  )
})

it.each([
  [[flatMapPayload(upTo), rows], 'Make the earlier operator resumable'],
  [[mapParts(upTo, (parts) => parts, { resumable })], 'End its inner pipeline with a handler'],
])('a flow that can keep no cursor fails, and its file keeps its attempt: %#', (steps, text) =>
  marbles(async (helpers) => {
    const { files, work } = await fileOf(helpers, 3)
    await expect(work([...steps, mergeMap(worker(1), 1)])).rejects.toThrow(text)
    expect(await files.explain('file')).toMatchObject({ state: 'ready', attempt: 1 })
  }),
)

it.each([
  [() => flatMapPayload(upTo, { resumable: 'yes' }), 'flatMapPayload.resumable'],
  [() => flatMapPayload(upTo, { resumable: {} }), 'flatMapPayload.resumable.by'],
  [() => flatMapPayload(upTo, { resumable: { by: async () => 1 } }), 'flatMapPayload.resumable.by'],
  [() => mapParts(upTo, rows, { setAside: { max: 1 } }), 'mapParts.setAside.to'],
  [() => broadcast([rows, rows], { resumable: true }), 'broadcast.resumable'],
  [() => broadcast([rows, rows], { resumable: ['a', 'a'] }), 'broadcast.resumable'],
])('a wrong option is refused: %#', (make, field) => {
  expect(make).toThrow(expect.objectContaining({ name: 'InvalidOptionError', field }))
})
