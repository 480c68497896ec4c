/** An import can tell its result. */
import { broadcast, flatMapPayload, mapParts, mapPayload, mergeMap } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { upTo, wait, worker } from '../../support/pipelines.ts'
import { fileOf, listed } from '../../support/splits/kit.ts'

const saveExcept = (isBad) => mergeMap((row) => (isBad(row.payload) ? row.deadLetter('bad') : wait(10)), 1)
const rowsOf = async (queue, filter) => (await listed(queue.peek(filter))).map(({ payload }) => payload)

it.each([true, false])('with resumable: %s, the step after mapParts gets the counts of the whole file', (resumable) =>
  marbles(async (helpers) => {
    const { badRows, work } = await fileOf(helpers, 30)
    await badRows.enqueue('a row of another file')
    const tell = worker(1)
    const split = mapParts(
      upTo,
      saveExcept((row) => row % 10 === 3),
      { resumable, setAside: { to: badRows } },
    )
    for (const ms of [75, 75, 9_000]) await work([split, mergeMap(tell, 1)], ms)
    const [{ counts, ...stored }] = tell.done
    expect([counts.done, counts.setAside, await rowsOf(badRows, { ids: counts.setAsideIds })]).toEqual([
      27,
      3,
      [3, 13, 23],
    ])
    expect(JSON.stringify(tell.done[0])).toBe(JSON.stringify(stored))
  }),
)

it('a step may assign its own counts to the payload of mapParts, which makes them an ordinary field', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 2)
    const tell = worker(1)
    const count = mapPayload((file) => Object.assign(file, { counts: file.parts.length }))
    await work([mapParts(upTo, mapPayload(String)), count, mergeMap(tell, 1)])
    expect(JSON.parse(JSON.stringify(tell.done))).toMatchObject([{ counts: 2 }])
  }))

it('explain gives the counts of a file that is claimed, ready, delayed or dead', () =>
  marbles(async (helpers) => {
    const { files, badRows, work } = await fileOf(helpers, 500, { maxDeliveries: 5 })
    const split = flatMapPayload(upTo, { resumable: true, setAside: { to: badRows, when: () => false } })
    const seen: unknown[] = []
    const look = async () => {
      const { state, parts } = await files.explain('file')
      seen.push([state, parts?.done, parts && (await rowsOf(badRows, { ids: parts.setAsideIds }))])
    }
    const hangAt9 = mergeMap(
      (row) => (row.payload === 2 ? row.deadLetter('bad') : row.payload === 9 && wait(2_000).then(row.release)),
      1,
    )
    const down = mergeMap(({ payload }) => payload === 20 && Promise.reject('down'), 1)
    await look()
    await Promise.all([work([split, hangAt9], 1_500), wait(1_000).then(look)])
    await look()
    for (const ms of [100, 30_000]) await work([split, down], ms).then(look)
    expect(seen).toEqual([
      ['ready', undefined, undefined],
      ['claimed', 8, [2]],
      ['ready', 8, [2]],
      ['delayed', 19, [2]],
      ['dead', 19, [2]],
    ])
  }))

it('the store keeps the ids of 1,000 bad rows, and counts all', () =>
  marbles(async (helpers) => {
    const { files, badRows, work } = await fileOf(helpers, 1_005)
    const split = flatMapPayload(upTo, { resumable: true, setAside: { to: badRows, max: 1_002 } })
    await work([split, saveExcept((row) => row > 0)])
    const { parts } = await files.explain('file')
    expect([parts.done, parts.setAside, parts.setAsideIds.length]).toEqual([1, 1_002, 1_000])
  }))

it('a part has its index in each split, also after a stop', () =>
  marbles(async (helpers) => {
    const { deploy } = await fileOf(helpers, 3)
    const keys = new Set()
    const save = mergeMap(({ id, part }) => keys.add(`${id}/${part}`) && wait(10), 1)
    await deploy([flatMapPayload(upTo, { resumable: true }), flatMapPayload(() => ['a', 'b']), save], 35)
    expect([...keys].join(' ')).toBe('file/0,0 file/0,1 file/1,0 file/1,1 file/2,0 file/2,1')
  }))

it('a whole message has no index, also in a branch', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 3)
    const parts: unknown[] = []
    await work([broadcast([mergeMap(({ part }) => parts.push(part), 1)])])
    expect(parts).toEqual([undefined])
  }))

it('peek({ ids }) keeps their order, obeys state and limit, and leaves out messages that are gone', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('')
    await queue.enqueueAll([...'dead'].map((payload, at) => ({ payload, id: `${at}`, delayMs: at === 3 ? 99 : 0 })))
    await (await queue.receive()).deadLetter('bad')
    const ids = ['3', 'unknown', '0', '2', '1']
    expect(await rowsOf(queue, { ids })).toEqual(['d', 'a', 'e'])
    expect(await rowsOf(queue, { ids, state: 'ready', limit: 1 })).toEqual(['a'])
    expect(await listed(queue.peek({ ids: ['1'] }))).toEqual(await listed(queue.peek({ limit: 1 })))
    expect(() => queue.peek({ ids: ['1', 2] })).toThrow('peek.ids[1]')
  }))
