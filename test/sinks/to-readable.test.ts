/** A poison message loses an attempt wherever a stream helper meets it, and a shutdown costs none. `marbles/streams` has the other endings. */
import { PassThrough, Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { toReadable } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, wait } from '../support/pipelines.ts'

/** Node's own functions reject with such an error. Its cause is the reason of their signal. */
const abortError = (cause?: unknown) => Object.assign(new Error('aborted', { cause }), { name: 'AbortError' })
const TIMED_OUT = abortError(new DOMException('too slow', 'TimeoutError'))

/** The third message throws `error`. Fulfils with the ids of the messages that have lost an attempt. */
async function failedIds(read, error: unknown, count: number, open = (queue) => toReadable(queue.source())) {
  const ids: string[] = []
  await marbles(async (helpers) => {
    const { queue } = await numbers(helpers, count, { maxDeliveries: 1 })
    const save = (row) => wait(5).then(() => (row.payload === 2 ? Promise.reject(error) : row.ack()))
    await expect(read(open(queue), save)).rejects.toThrow()
    await wait(20)
    expect(queue.inspect().stats.claimed).toBe(0)
    for await (const { id } of queue.deadLetters) ids.push(id)
  })
  return ids
}

async function* passOn(rows) {
  yield* rows
}

async function* wrap(rows) {
  for await (const row of rows) yield { row }
}

const failsWhenLeft = (queue) => toReadable(queue.source(), { whenLeft: 'fail' })
const forEach = (rows, save) => rows.forEach(save)
const writer = (save) =>
  new Writable({ objectMode: true, write: (row, _, done) => void save(row).then(() => done(), done) })

describe.each([
  ['forEach', forEach],
  [
    'the generator of flatMap',
    (rows, save) =>
      rows
        .flatMap(async function* (row) {
          yield await save(row)
        })
        .toArray(),
  ],
  [
    'forEach after flatMap',
    (rows, save) =>
      forEach(
        rows.flatMap((row) => [{ row }]),
        ({ row }) => save(row),
      ),
  ],
  ['forEach after a composed generator', (rows, save) => rows.compose(passOn).forEach(save)],
  [
    'forEach after a composed Transform',
    (rows, save) => rows.compose(new PassThrough({ objectMode: true })).forEach(save),
  ],
  [
    'map after a generator that wraps',
    (rows, save) =>
      rows
        .compose(wrap)
        .map(({ row }) => save(row))
        .toArray(),
  ],
])('%s', (_, read) => {
  it.each([
    ['fails its message at an error', new Error('no'), 3, ['2']],
    ['fails no message that was read ahead', new Error('no'), 9, ['2']],
    ['takes a first timeout for the deadline of the program', TIMED_OUT, 9, []],
    ['takes another AbortError for a shutdown', abortError(), 9, []],
  ])('%s', async (_, error, count, failed) => {
    expect(await failedIds(read, error, count)).toEqual(failed)
  })

  it('fails a message that keeps timing out', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
      let runs = 0
      for (; runs < 20 && queue.inspect().stats.dead === 0; runs += 1) {
        await expect(read(toReadable(queue.source()), () => Promise.reject(TIMED_OUT))).rejects.toThrow()
        await wait(1)
      }
      expect(runs).toBe(11)
    }))

  it("fails its message at any AbortError with whenLeft: 'fail'", async () => {
    expect(await failedIds(read, abortError(), 9, failsWhenLeft)).toEqual(['2'])
  })
})

it.each([
  ['generator', () => passOn],
  ['Transform', () => new PassThrough({ objectMode: true })],
])('a writer after a composed %s fails its message', async (_, step) => {
  expect(await failedIds((rows, save) => pipeline(rows.compose(step()), writer(save)), new Error('no'), 9)).toEqual([
    '2',
  ])
})

it('a composed generator that throws fails its message', async () => {
  const read = (rows, save) =>
    rows
      .compose(async function* (all) {
        for await (const row of all) yield await save(row)
      })
      .forEach(String)
  expect(await failedIds(read, new Error('no'), 9)).toEqual(['2'])
})

it.each([
  ['toReadable', forEach, (queue) => toReadable(queue.source(), { signal: stopAt(12), whenLeft: 'fail' })],
  ['the source', forEach, (queue) => toReadable(queue.source({ signal: stopAt(12) }), { whenLeft: 'fail' })],
  ['forEach', (rows, save) => rows.forEach(save, { signal: stopAt(12) }), failsWhenLeft],
  ['compose', (rows, save) => rows.compose(passOn, { signal: stopAt(12) }).forEach(save), failsWhenLeft],
])('a timeout is a shutdown if the signal of %s has aborted', async (_, read, open) => {
  expect(await failedIds(read, TIMED_OUT, 9, open)).toEqual([])
})
