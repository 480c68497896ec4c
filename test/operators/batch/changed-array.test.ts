/** User code may change the array of its batch. The batch still has all its members. */
import { batch, type Delivery, drain, handle, mapBatch, mergeMap, RetryAfter, retryInPlace, through } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, wait } from '../../support/pipelines.ts'

const ALL = ['0', '1', '2', '3']

describe.each([
  ['mergeMap', (save) => [mergeMap(save, 1)]],
  ['mergeMap with timeoutMs', (save) => [mergeMap(save, { timeoutMs: 99 })]],
  ['retryInPlace', (save) => [retryInPlace({ times: 1, baseMs: 1 }), mergeMap(save, 1)]],
  ['handle', (save) => [rx.concatMap(handle(save))]],
  ['mapBatch', (save) => [mapBatch((rows, members) => save(members).then(() => rows), {}), mergeMap(() => {}, 1)]],
])('with %s, a function that takes chunks out of its batch', (_, stepsOf) => {
  it.each([new Error('down'), new RetryAfter(5, { inPlace: true })])('gets the failed chunk again after %s', (error) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 4)
      const saved: string[] = []
      let chunks = 0
      const save = async (members) => {
        while (members.length > 0) {
          const chunk = members.splice(0, 2)
          if (++chunks === 1) throw error
          saved.push(...chunk.map(({ id }) => id))
        }
      }
      await drain(queue.source().pipe(batch({ size: 4, withinMs: 1 }), ...stepsOf(save)), quiet)
      expect([saved.sort(), seen.acks.sort()]).toEqual([ALL, ALL])
    }),
  )
})

it('a generator may reuse the array that it has yielded', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4)
    const saved: string[] = []
    const pairs = through(async function* (rows) {
      const pair: Delivery<unknown>[] = []
      for await (const row of rows) {
        if (pair.push(row) < 2) continue
        yield pair
        pair.length = 0
      }
    })
    const save = (members) => wait(5).then(() => saved.push(...members.map(({ id }) => id)))
    await drain(queue.source().pipe(pairs, mergeMap(save, 2)))
    expect(saved).toEqual(ALL)
  }))
