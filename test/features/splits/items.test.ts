/** Which items a resumable split recognises in the next delivery. */
import { checkpoint, flatMapPayload, mapPayload, mergeMap, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it, vi } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { fileOf } from '../../support/splits/kit.ts'
import { never, untilAborted } from '../../support/stages/calls.ts'

class Row {
  readonly id: number

  constructor(id: number) {
    this.id = id
  }
}

it.each([
  ['an instance of a class', (id) => new Row(id)],
  ['an instance with a field toJSON', (id) => Object.assign(new Row(id), { toJSON: 1 })],
  ['an ArrayBuffer', (id) => Uint8Array.of(id).buffer],
  ['an object with a method', (id) => ({ id, save() {} })],
  ['an empty object without a prototype', (id) => [id, Object.create(null)]],
  ['a row that holds an Error', (id) => ({ error: new RangeError(`row ${id}`) })],
  ['a row that holds a DOMException', (id) => ({ error: new DOMException(`row ${id}`) })],
  ['a row that holds a RegExp', (id) => ({ pattern: new RegExp(`${id}`) })],
  ['a row that holds URLSearchParams', (id) => ({ query: new URLSearchParams({ id }) })],
  ['the name of a field', (id) => ({ [id]: true })],
])('the split skips an equal item, and repeats a changed one: %s', (_, itemOf) =>
  marbles(async (helpers) => {
    for (const [id, calls] of [
      [1, 1],
      [2, 2],
    ]) {
      const { work } = await fileOf(helpers, 0)
      const split = (id) => flatMapPayload(() => [itemOf(id), 'last'], { resumable: true })
      const save = worker(1)
      await work([split(1), mergeMap(worker(10), 1)], 5)
      await work([split(id), mergeMap(save, 1)], 50)
      expect(save.done).toHaveLength(calls)
    }
  }),
)

it('a drain begins no resumable split', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const split = vi.fn(() => [1])
    const flow = queue.source().pipe(
      mapPayload(() => wait(10), { concurrency: 1 }),
      flatMapPayload(split, { resumable: true }),
      mergeMap(worker(1), 1),
    )
    expect(await run(flow, { signal: stopAt(5), drainMs: 100 })).toMatchObject({ released: 1 })
    expect(split).not.toHaveBeenCalled()
  }))

it('a drain finishes a split whose results no cursor can keep', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 5)
    const steps = [flatMapPayload(upTo, { resumable: true }), mergeMap(() => wait(10), 1, { storeResult: true })]
    expect(await work(steps, 15, { drainMs: 100 })).toMatchObject({ acked: 1 })
  }))

it('a stop soon after the start does not warn of a split that has only skipped items', () =>
  marbles(async (helpers) => {
    const { work, warnings } = await fileOf(helpers, 9)
    async function* slowly(count) {
      for (const row of upTo(count)) yield wait(1_000).then(() => row)
    }
    for (const ms of [4_500, 1_500])
      await work([flatMapPayload(slowly, { resumable: true }), mergeMap(worker(1), 1)], ms)
    expect(warnings).toEqual([])
  }))

it('a checkpoint does not pass skipped items that turn out to have changed', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    await work([flatMapPayload(() => ['a', 'b', 'c'], { resumable: true }), mergeMap(worker(10), 1)], 15)
    async function* changed(_, { cursor }) {
      if (!cursor) yield* ['new', checkpoint('rest')]
      await wait(3_000)
      yield* ['b', 'c']
    }
    const save = worker(1)
    await work([flatMapPayload(changed, { resumable: true }), mergeMap(save, 1)])
    expect(save.done).toEqual(['new', 'b', 'c'])
  }))

it('a drain acks a resumable message whose parts are all in flight', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 2)
    expect(
      await work([flatMapPayload(upTo, { resumable: true }), mergeMap(worker(10), 4)], 5, { drainMs: 100 }),
    ).toMatchObject({ acked: 1 })
  }))

it('a drain reads no further item of a slow resumable split', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 9)
    async function* slowly(count) {
      for (const row of upTo(count)) yield wait(10).then(() => row)
    }
    const save = worker(1)
    await work([flatMapPayload(slowly, { resumable: true }), mergeMap(save, 4)], 15, { drainMs: 500 })
    expect(save.done).toEqual([0])
  }))

it('a checkpoint is stored although no part has ended', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    const cursors: unknown[] = []
    async function* seek(_, { cursor }) {
      cursors.push(cursor)
      yield checkpoint('page 2')
      await wait(10)
    }
    for (const _ of upTo(2)) await work([flatMapPayload(seek, { resumable: true }), mergeMap(never, 1)], 5)
    expect(cursors).toEqual([undefined, 'page 2'])
  }))

it('the next delivery runs exactly the gaps between the finished parts, and the rest', () =>
  marbles(async (helpers) => {
    const { work, warnings } = await fileOf(helpers, 9)
    const split = flatMapPayload(
      async function* (count) {
        yield* upTo(6)
        await wait(10)
        yield* upTo(count).slice(6)
      },
      { resumable: true },
    )
    await work([split, mergeMap((row) => [1, 2, 4].includes(row.payload) && untilAborted(row), 4)], 5)
    const save = worker(1)
    await work([split, mergeMap(save, 1)], 50)
    expect([save.done, warnings]).toEqual([[1, 2, 4, 6, 7, 8], []])
  }))
