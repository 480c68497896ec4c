/** A generator throws while it holds several rows of a split with `setAside`. */
import { batch, type Delivery, drain, flatMapPayload, mergeMap, pipe, RetryAfter, through } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, quiet, upTo, wait, worker } from '../../support/pipelines.ts'
import { fileOf, sorted } from '../../support/splits/kit.ts'

type Row = Delivery<number>
class BadRow extends Error {}

const splitOf = ({ badRows }, rowsOf = upTo) =>
  flatMapPayload(rowsOf, { resumable: true, setAside: { to: badRows, when: (error) => error instanceof BadRow } })
const without = (count: number, bad: number[]) => upTo(count).filter((row) => !bad.includes(row))

function refuse(isBad: boolean): void {
  if (isBad) throw new BadRow('refused')
}

/** Yields groups of 25, and calls `check` for each row that it receives. */
const grouping = (check: (row: Row, kept: Row[]) => unknown) =>
  through(async function* (values: AsyncIterable<Row | Row[]>) {
    const kept: Row[] = []
    for await (const value of values) {
      for (const row of [value].flat()) {
        if ((await check(row, kept)) !== 'skip') kept.push(row)
      }
      if (kept.length >= 25) yield kept.splice(0)
    }
    yield kept
  })

const BAD = [19, 20, 44, 59]
const checkRow = ({ payload }: Row) => refuse(BAD.includes(payload))

it.each([
  ['keeps groups', grouping(checkRow)],
  ['takes batches', rx.pipe(batch({ size: 8, withinMs: 5 }), grouping(checkRow))],
  [
    'yields an earlier row before its check',
    through(async function* (rows: AsyncIterable<Row>) {
      const window: Row[] = []
      for await (const row of rows) {
        if (window.push(row) > 3) yield window.shift() as Row
        checkRow(row)
      }
      yield* window
    }),
  ],
])('only the bad rows are set aside, and the others keep their order, if the generator %s', (_, generator) =>
  marbles(async (helpers) => {
    const file = await fileOf(helpers, 60)
    const save = worker<number>(1)
    await drain(pipe(file.files.source(), splitOf(file), generator, mergeMap(save, 1)), quiet)
    expect([await file.state(), await file.setAside(), save.done]).toEqual(['done', BAD, without(60, BAD)])
  }),
)

it('a bad row of an inner split costs only its own part of the outer split', () =>
  marbles(async (helpers) => {
    const file = await fileOf(helpers, 30)
    const save = worker<number>(1)
    const inner = flatMapPayload((row: number) => [row])
    await drain(pipe(file.files.source(), splitOf(file), inner, grouping(checkRow), mergeMap(save, 1)), quiet)
    expect([await file.setAside(), save.done]).toEqual([[19, 20], without(30, BAD)])
  }))

const sumOf = (rows: Row[]) => rows.reduce((sum, { payload }) => sum + payload, 0)

it.each<[string, (row: Row, kept: Row[]) => unknown]>([
  ['has its size', (_, kept) => refuse(kept.length === 19 && kept[0].payload === 0)],
  ['ends with a marked row', (row, kept) => refuse(row.payload === 19 && sumOf([...kept, row]) !== 0)],
  [
    'names its size in the error',
    ({ payload }, kept) => payload === 19 && Promise.reject(new BadRow(`${kept.length} rows`)),
  ],
])('all rows of a bad group are set aside, if the group %s', (_, check) =>
  marbles(async (helpers) => {
    const file = await fileOf(helpers, 30)
    const save = worker<number>(1)
    await drain(pipe(file.files.source(), splitOf(file), grouping(check), mergeMap(save, 1)), quiet)
    expect([await file.setAside(), save.done]).toEqual([upTo(20), upTo(30).slice(20)])
  }),
)

it.each(['before', 'after'])(
  'no row is acked as a duplicate of itself, if the check stands %s the search for duplicates',
  (place) =>
    marbles(async (helpers) => {
      const file = await fileOf(helpers, 21)
      const seen = new Set<number>()
      const dropRepeats = grouping((row) => {
        if (place === 'before') checkRow(row)
        if (seen.has(row.payload)) return row.ack().then(() => 'skip')
        seen.add(row.payload)
        return checkRow(row)
      })
      await drain(
        pipe(
          file.files.source(),
          splitOf(file, () => [...upTo(20), 21]),
          dropRepeats,
          mergeMap(worker(1), 1),
        ),
        quiet,
      )
      expect(await file.setAside()).toEqual(upTo(20))
    }),
)

it('whole messages all fail, and the generator sees none of them on trial', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 20, { maxDeliveries: 1 })
    const seen: number[] = []
    const check = (row: Row) => seen.push(row.payload) && checkRow(row)
    await drain(pipe(queue.source(), grouping(check), mergeMap(worker(1), 1)), quiet)
    expect([queue.inspect().stats.dead, seen]).toEqual([20, upTo(20)])
  }))

it.each([
  ['an outage', new Error('down'), 2],
  ['a RetryAfter', new RetryAfter(60_000), 0],
])('%s sets no row aside, and repeats few calls', (_, error, repeats) =>
  marbles(async (helpers) => {
    const file = await fileOf(helpers, 60, { maxDeliveries: 1 })
    const called: number[] = []
    const call = ({ payload }: Row) => called.push(payload) >= 20 && Promise.reject(error)
    await file.work([splitOf(file), grouping(call), mergeMap(worker(1), 1)], 1_000)
    expect([await file.setAside(), called.length - new Set(called).size]).toEqual([[], repeats])
  }),
)

it.each([0, 100])(
  'a stop at any instant loses no row, and sets no good row aside, with a drainMs of %d',
  async (drainMs) => {
    for (let stopMs = 15; stopMs < 70; stopMs += 1)
      await marbles(async (helpers) => {
        const file = await fileOf(helpers, 30)
        const save = worker<number>(1)
        const operators = [splitOf(file), grouping((row) => wait(1).then(() => checkRow(row))), mergeMap(save, 1)]
        await file.work(operators, stopMs, { drainMs })
        expect(file.files.inspect().stats.claimed).toBe(0)
        await drain(pipe(file.files.source(), ...operators), quiet)
        expect([await file.setAside(), sorted([...new Set(save.done)])]).toEqual([[19, 20], without(30, BAD)])
      })
  },
)
