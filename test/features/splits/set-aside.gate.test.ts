import {
  batch,
  checkpoint,
  deadLetter,
  filter,
  flatMapPayload,
  mapParts,
  mapPayload,
  mergeMap,
  pipe,
  retryInPlace,
  route,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { upTo, wait, worker } from '../../support/pipelines.ts'
import { fileOf, listed, sorted } from '../../support/splits/kit.ts'

const when = (error) => error instanceof SyntaxError
const except = (bad: number[], count: number) => upTo(count).filter((row) => !bad.includes(row))

function parse(bad: number[], row: number): number {
  if (bad.includes(row)) throw new SyntaxError(`row ${row} has no region`)
  return row
}
const parsing = (bad: number[]) => mapPayload((row) => parse(bad, row), { concurrency: 4, name: 'parse' })

it('a bad row keeps its file, its position, its reason and its form before the stages', () =>
  marbles(async (helpers) => {
    const { files, badRows, work } = await fileOf(helpers, 0)
    await files.enqueue(3, { id: 'cities', key: 'acme', priority: 2, headers: { user: 'ada' } })
    const failures: unknown[] = []
    const split = flatMapPayload(upTo, { setAside: { to: badRows, when } })
    const steps = [
      retryInPlace({ times: 3 }),
      split,
      mapPayload((row) => 10 * row),
      parsing([10]),
      mergeMap(worker(1), 1),
    ]
    const { acked, requeued } = await work(steps, 100, { onFailure: (failure) => failures.push(failure) })
    const headers = {
      user: 'ada',
      'millrace-queue': files.name,
      'millrace-id': 'cities',
      'millrace-part': '1',
      'millrace-reason': 'in "parse", part 1: SyntaxError: row 10 has no region',
    }
    expect([acked, requeued]).toEqual([2, 0])
    expect(await listed(badRows.peek())).toMatchObject([{ payload: 1, key: 'acme', priority: 2, headers }])
    expect(failures).toMatchObject([{ id: 'cities', part: [1], stage: 'parse', setAsideTo: badRows.name }])
  }))

it.each([
  ['deadLetter({ when })', [deadLetter({ when }), parsing([3, 9])]],
  ['filter', [filter(({ payload }) => payload % 6 !== 3, { otherwise: 'dead-letter' })]],
  ['deadLetter()', [mapPayload((row, part) => (row % 6 === 3 ? part.deadLetter('bad') : row), { concurrency: 2 })]],
])('%s sets a row aside at once, and the process warns', (_, steps) =>
  marbles(async (helpers) => {
    const { badRows, work, setAside, warnings } = await fileOf(helpers, 10)
    const save = worker(1)
    await work([flatMapPayload(upTo, { setAside: { to: badRows } }), ...steps, mergeMap(save, 1)], 100, {
      onFailure: undefined,
    })
    expect([await setAside(), save.done]).toEqual([[3, 9], except([3, 9], 10)])
    expect(warnings).toEqual([expect.stringContaining('has moved this part of the message to queue')])
  }),
)

it('a bad row is stored once, however often its file runs', () =>
  marbles(async (helpers) => {
    const { files, badRows, work, setAside, state } = await fileOf(helpers, 10)
    const split = flatMapPayload(upTo, { setAside: { to: badRows, when } })
    await work([split, parsing([2]), mergeMap(({ payload }) => payload === 9 && Promise.reject('down'), 1)])
    await files.deadLetters.requeue('file')
    await work([split, parsing([2]), mergeMap(worker(1), 1)])
    expect([await setAside(), await state()]).toEqual([[2], 'done'])
  }))

describe.each([true, false])('with resumable: %s, and without `when`', (resumable) => {
  const places = {
    'a stage': (check, save) => [mapPayload(check, { concurrency: 8 }), mergeMap(save, 2)],
    'a function without lanes': (check, save) => [mapPayload(check), mergeMap(save, 8)],
    'a batch': (check, save) => [
      batch({ size: 20, withinMs: 5 }),
      mergeMap((rows) => rows.map(({ payload }) => check(payload)) && save(rows), 2),
    ],
    'an inner split': (check, save) => [
      flatMapPayload((row) => [row]),
      mapPayload(check, { concurrency: 8 }),
      mergeMap(save, 2),
    ],
  }

  describe.each(Object.entries(places))('in %s', (_, stepsOf) => {
    it.each([
      [3, [1]],
      [100, [0, 40, 41, 42, 98]],
    ])('of %i rows, %j fail and are set aside', (count, bad) =>
      marbles(async (helpers) => {
        const { badRows, work, setAside, state } = await fileOf(helpers, count)
        const save = worker(1)
        await work([
          flatMapPayload(upTo, { resumable, setAside: { to: badRows } }),
          ...stepsOf((row) => parse(bad, row), save),
        ])
        const saved = sorted(resumable ? save.done : [...new Set(save.done)])
        expect([await state(), await setAside(), saved]).toEqual(['done', bad, except(bad, count)])
      }),
    )

    it.each([
      ['short', 45, 'done'],
      ['lasting', Number.POSITIVE_INFINITY, 'dead'],
    ])('a %s outage in the last attempt sets no row aside', (_, lastFailure, expected) =>
      marbles(async (helpers) => {
        const { badRows, work, setAside, state } = await fileOf(helpers, 500, { maxDeliveries: 1 })
        let calls = 0
        const check = (row) => parse(++calls > 20 && calls <= lastFailure ? [row] : [], row)
        const save = worker(1)
        const evenRows = filter(({ payload }) => payload % 2 === 0, { otherwise: 'ack' })
        await work([flatMapPayload(upTo, { resumable, setAside: { to: badRows } }), evenRows, ...stepsOf(check, save)])
        expect([await state(), await setAside()]).toEqual([expected, []])
        if (expected === 'done') expect(save.done).toHaveLength(250)
        else expect(calls).toBeLessThan(150)
      }),
    )
  })

  it('a row near the end gets all its tries', () =>
    marbles(async (helpers) => {
      const { badRows, work, setAside, state } = await fileOf(helpers, 2, { maxDeliveries: 1 })
      let tries = 0
      const flaky = mergeMap(({ payload }) => payload === 0 && ++tries < 5 && Promise.reject('a deadlock'), 1)
      await work([flatMapPayload(upTo, { resumable, setAside: { to: badRows } }), flaky])
      expect([await state(), await setAside(), tries]).toEqual(['done', [], 5])
    }))

  const down = () => Promise.reject('down')
  it.each([
    ['a handler', mergeMap(down, 1)],
    ['a function without lanes', (rows) => pipe(rows, mapPayload(down), mergeMap(worker(1), 1))],
  ])('the outage of %s in one branch sets no row aside, and the process names the option', (_, rare) =>
    marbles(async (helpers) => {
      const { badRows, work, setAside, state, warnings } = await fileOf(helpers, 50)
      const branches = { rare, usual: mergeMap(worker(1), 1) }
      const split = flatMapPayload(upTo, { resumable, setAside: { to: badRows } })
      await work([split, route(({ payload }) => (payload % 10 === 5 ? 'rare' : 'usual'), branches)])
      expect([await state(), await setAside()]).toEqual(['dead', []])
      expect(warnings).toContainEqual(expect.stringContaining('pass setAside.when'))
    }),
  )

  it('a stop loses no row that waits for its next try', () =>
    marbles(async (helpers) => {
      const { badRows, work, setAside, state } = await fileOf(helpers, 3, { maxDeliveries: 1 })
      const split = flatMapPayload(upTo, { resumable, setAside: { to: badRows } })
      await work([split, mergeMap(({ payload }) => wait(10 + parse([0], payload)), 3)], 5)
      const save = worker(1)
      await work([split, mergeMap(save, 1)])
      expect([await state(), await setAside(), save.done[0]]).toEqual(['done', [], 0])
    }))
})

it('with `when`, no other error sets a row aside', () =>
  marbles(async (helpers) => {
    const { badRows, work, setAside, state } = await fileOf(helpers, 20, { maxDeliveries: 5 })
    const split = flatMapPayload(upTo, { setAside: { to: badRows, when } })
    await work([split, mergeMap(({ payload }) => payload === 3 && Promise.reject('down'), 2)])
    expect([await state(), await setAside()]).toEqual(['dead', []])
  }))

it.each([
  [40, [5, 15, 25], 'done', undefined],
  [40, [5, 15, 25, 35], 'dead', expect.stringMatching(/setAside.max is 3, but more.*row 35/)],
  [3, [0, 1, 2], 'dead', expect.stringMatching(/each part was set aside, 3 in all.*row 2/)],
])('with max: 3, a file of %i rows with the bad rows %j is %s, across stops', (count, bad, state, reason) =>
  marbles(async (helpers) => {
    const { files, badRows, deploy, setAside } = await fileOf(helpers, count)
    const split = flatMapPayload(upTo, { resumable: true, setAside: { to: badRows, when, max: 3 } })
    await deploy([split, parsing(bad), mergeMap(worker(10), 1)], 45)
    const explained = await files.explain('file')
    expect([explained.state, explained.reason, await setAside()]).toEqual([state, reason, bad.slice(0, 3)])
  }),
)

it.each([
  ['by position', upTo],
  [
    'with checkpoints',
    (count, { cursor = 0 }) =>
      upTo(count)
        .slice(cursor)
        .flatMap((row) => [row, checkpoint(row + 1)]),
  ],
])('each requeue of a file whose rows were all set aside runs those rows again: %s', (_, rowsOf) =>
  marbles(async (helpers) => {
    const { files, badRows, work, state, setAside } = await fileOf(helpers, 3)
    const split = flatMapPayload(rowsOf, { resumable: true, setAside: { to: badRows, when } })
    const [save, states] = [worker(1), []]
    for (const bad of [upTo(3), upTo(3), [1]]) {
      await files.deadLetters.requeue('file')
      await work([split, parsing(bad), mergeMap(save, 1)])
      states.push(await state())
    }
    expect([states, save.done, await setAside()]).toEqual([['dead', 'dead', 'done'], [0, 2], upTo(3)])
  }),
)

it('a file that has died at max may set as many rows aside after its requeue', () =>
  marbles(async (helpers) => {
    const { files, badRows, deploy, setAside } = await fileOf(helpers, 20)
    const split = flatMapPayload(upTo, { resumable: true, setAside: { to: badRows, when, max: 2 } })
    const states: unknown[] = []
    for (const _ of upTo(3)) {
      await files.deadLetters.requeue('file')
      await deploy([split, parsing([1, 4, 7, 10, 13]), mergeMap(worker(10), 1)], 25)
      states.push([(await files.explain('file')).state, (await setAside()).length])
    }
    expect(states).toEqual([
      ['dead', 2],
      ['dead', 4],
      ['done', 5],
    ])
  }))

it('max holds although the reader has failed first', () =>
  marbles(async (helpers) => {
    const { badRows, work, state, setAside } = await fileOf(helpers, 0)
    function* breaksOffOnce(_, { attempt }) {
      yield* upTo(3)
      if (attempt === 1) throw new Error('connection reset')
    }
    const split = flatMapPayload(breaksOffOnce, { resumable: true, setAside: { to: badRows, when, max: 1 } })
    await work([split, mergeMap(({ payload }) => wait(5 + payload).then(() => parse([1, 2], payload)), 4)])
    expect([await state(), await setAside()]).toEqual(['dead', [1]])
  }))

it('a file that dies at max goes to the queue of deadLetter({ to })', () =>
  marbles(async (helpers) => {
    const { badRows, work, state } = await fileOf(helpers, 9)
    const to = helpers.testQueue('')
    const split = flatMapPayload(upTo, { setAside: { to: badRows, when, max: 1 } })
    await work([deadLetter({ to }), split, parsing([1, 2]), mergeMap(worker(1), 1)])
    expect([await state(), await to.size()]).toEqual(['dead-elsewhere', 1])
  }))

describe('a bad row that the codec refuses is converted', () => {
  class Price {
    #cents = 5
    get cents() {
      return this.#cents
    }
  }
  const circle = { name: 'a' }
  circle.self = circle

  it.each([
    [{ at: new Date(0), n: 1 }, { at: '1970-01-01T00:00:00.000Z', n: 1 }, 'payload.at: Date'],
    [[new Date(Number.NaN), Number.NaN], ['Invalid Date', 'NaN'], 'payload[0]: Date, payload[1]: NaN'],
    [{ photo: Buffer.from('ab'), id: 7n }, { photo: 'YWI=', id: '7' }, 'payload.photo: Buffer, payload.id: bigint'],
    [new Map([['a', new Set([1])]]), [['a', [1]]], 'payload: Map, payload[0][1]: Set'],
    [{ isPaid: false, id: 7n }, { isPaid: false, id: '7' }, 'payload.id: bigint'],
    [new Price(), { cents: 5 }, 'payload: Price'],
    [
      [undefined, () => {}, /a/],
      [null, null, '/a/'],
      'payload[0]: undefined, payload[1]: function, payload[2]: RegExp',
    ],
    [circle, { name: 'a', self: null }, 'payload.self: cycle'],
  ])('%o', (row, payload, converted) =>
    marbles(async (helpers) => {
      const { badRows, work, state } = await fileOf(helpers, 0)
      const split = flatMapPayload(() => [row, 'good'], { setAside: { to: badRows } })
      await work([split, mergeMap((part) => part.payload === 'good' || part.deadLetter('bad'), 1)])
      const [stored] = await listed(badRows.peek())
      expect([await state(), stored.payload, stored.headers['millrace-converted']]).toEqual([
        'done',
        payload,
        converted,
      ])
    }),
  )
})

it('a full queue for bad rows costs the file an attempt, and no row', () =>
  marbles(async (helpers) => {
    const { files, badRows, work, setAside, state } = await fileOf(helpers, 10)
    await badRows.configure({ limits: { maxLength: 1 } })
    const split = flatMapPayload(upTo, { resumable: true, setAside: { to: badRows, when } })
    const working = work([split, parsing([2, 7]), mergeMap(worker(1), 1)])
    await wait(500)
    expect((await files.explain('file')).lastError).toContain('setAside.to has refused part 7')
    await badRows.configure({ limits: { maxLength: 2 } })
    await working
    expect([await state(), await setAside()]).toEqual(['done', [2, 7]])
  }))

it('mapParts goes on without any result of a bad item', () =>
  marbles(async (helpers) => {
    const { badRows, work, setAside } = await fileOf(helpers, 3)
    const halves = (pages) =>
      pipe(
        pages,
        flatMapPayload((page) => [page, page + 0.5]),
        mapPayload((half) => wait(1).then(() => parse([1.5], half)), { concurrency: 1 }),
      )
    const save = worker(1)
    await work([mapParts(upTo, halves, { setAside: { to: badRows, when } }), mergeMap(save, 1)])
    expect([save.done, await setAside()]).toEqual([[{ whole: 3, parts: [0, 0.5, 2, 2.5], indexes: [0, 0, 2, 2] }], [1]])
  }))

it('an inner split that a failed part has cut short does not show that its service is up', () =>
  marbles(async (helpers) => {
    const { badRows, work, setAside, state } = await fileOf(helpers, 10, { maxDeliveries: 1 })
    async function* cellsOf(row: number) {
      if (row > 0) yield* upTo(9)
      throw new Error('down')
    }
    const split = flatMapPayload(upTo, { setAside: { to: badRows } })
    await work([split, flatMapPayload(cellsOf), mergeMap(() => Promise.reject('down'), 1)])
    expect([await state(), await setAside()]).toEqual(['dead', []])
  }))

it('an inner split may set all its rows aside', () =>
  marbles(async (helpers) => {
    const { badRows, work, state, setAside } = await fileOf(helpers, 2)
    await work(
      [
        flatMapPayload(upTo),
        flatMapPayload((row) => [row], { setAside: { to: badRows, when } }),
        parsing([0]),
        mergeMap(worker(1), 1),
      ],
      50,
    )
    expect([await state(), await setAside()]).toEqual(['done', [0]])
  }))

it('a row that keeps failing while later rows succeed is set aside after five calls', () =>
  marbles(async (helpers) => {
    const { badRows, work, setAside } = await fileOf(helpers, 20, { maxDeliveries: 1 })
    const fail = vi.fn(() => Promise.reject('bad'))
    await work(
      [
        flatMapPayload(upTo, { setAside: { to: badRows } }),
        mergeMap(({ payload }) => (payload === 1 ? fail() : wait(1)), 1),
      ],
      99,
    )
    expect([await setAside(), fail.mock.calls.length]).toEqual([[1], 5])
  }))

it('the error of setAside.max counts the row that is too many', () =>
  marbles(async (helpers) => {
    const [{ badRows, work }, onFailure] = [await fileOf(helpers, 9), vi.fn()]
    const split = flatMapPayload(upTo, { setAside: { to: badRows, max: 2, when: () => true } })
    await work([split, mergeMap(() => Promise.reject('bad'), 1)], 99, { onFailure })
    expect(onFailure.mock.lastCall[0].error).toMatchObject({ limit: 'setAside.max', maximum: 2, value: 3 })
  }))

it('an outage in the last attempt ends when more than 100 rows have failed', () =>
  marbles(async (helpers) => {
    const { badRows, work, state } = await fileOf(helpers, 110, { maxDeliveries: 1 })
    const fail = vi.fn(() => Promise.reject('down'))
    await work([flatMapPayload(upTo, { setAside: { to: badRows } }), mergeMap(fail, 1)], 99)
    expect([fail.mock.calls.length, await state()]).toEqual([101, 'dead'])
  }))
