import { batch, broadcast, drain, mapPayload, mergeMap } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { ByteBudget } from '../../../src/operators/batch/byte-budget.ts'
import { numbers } from '../../support/pipelines.ts'

const MB = 1_000_000

describe('the byte budget of batch', () => {
  it.each([
    ['is 8 MB at least, and guesses 250 kB for the first payloads', MB, 1, [], 32],
    ['guesses no more than the bytes of a batch', 1_000, 1, [], 8_000],
    ['is one batch for each lane if that is more', 5 * MB, 2, [], 40],
    ['replaces its guess by the first payload', MB, 1, [2 * MB], 4],
    ['admits a payload that fits partly', MB, 1, [3 * MB], 3],
    ['gives a later payload an eighth of the weight', MB, 1, [800, 7_200], 5_000],
    ['counts an empty payload as one byte', MB, 1, [0], 8 * MB],
    ['counts an infinite payload as 8 MB', MB, 1, [0, Number.POSITIVE_INFINITY], 8],
    ['counts an infinite payload as one batch if that is more', 16 * MB, 1, [0, Number.POSITIVE_INFINITY], 8],
    ['admits a payload for each lane, however large they are', MB, 3, [8 * MB], 3],
  ])('%s', (_, batchBytes, lanes, payloads, room) => {
    const budget = new ByteBudget(batchBytes)
    for (const bytes of payloads) budget.onMember(bytes)
    expect(budget.roomFor(lanes)).toBe(room)
  })

  it.each([
    [2 * MB, [3, 2, 3, 4]],
    [Number.POSITIVE_INFINITY, [1, 0, 1, 2]],
  ])('shrinks while full batches of %d bytes wait, and grows when they leave', (bytes, rooms) => {
    const budget = new ByteBudget(MB)
    budget.onMember(bytes)
    const roomAfter = (change: 1 | -1) => {
      budget.countFull(bytes, change)
      return budget.roomFor(2)
    }
    expect([1, 1, -1, -1].map(roomAfter)).toEqual(rooms)
  })
})

it.each([
  ['as it is stored', rx.identity, [2, 2]],
  ['as JSON once its branch has changed the payload', mapPayload(() => 'x'), [4]],
])('batch weighs a copy of a broadcast %s', (_, upstream, expected) =>
  marbles(async (helpers) => {
    const codec = { name: 'six-bytes', encode: (n) => new Uint8Array(6).fill(n), decode: ([n]) => n }
    const [{ queue }, sizes] = [await numbers(helpers, 4, { codec }), [] as number[]]
    const save = mergeMap((members) => sizes.push(members.length), 1)
    await drain(queue.source().pipe(broadcast([rx.pipe(upstream, batch({ size: 9, withinMs: 5, bytes: 12 }), save)])))
    expect(sizes).toEqual(expected)
  }),
)
