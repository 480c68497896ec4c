/** A step that gets an argument of the wrong kind shows the right call. */
import { drain, filter, mapBatch, mapPayload, mergeMap, route } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers } from '../support/pipelines.js'

const work = () => {}

it.each([
  ['mergeMap.n', () => mergeMap(work, null)],
  ['mergeMap.n', () => mergeMap(work, { concurrency: 2 }, { prefetch: 2 })],
  ['mapPayload.map', () => mapPayload('sku')],
  ['mapPayload', () => mapPayload(work, 4)],
  ['mapBatch.map', () => mapBatch({ concurrency: 2 }, work)],
  ['filter.predicate', () => filter(true, { otherwise: 'ack' })],
  ['route.by', () => route('kind', { a: work })],
])('the error names %s (%#)', (field, build) => {
  expect(build).toThrow(expect.objectContaining({ field, message: expect.stringContaining('The call is') }))
})

it('mapBatch refuses an array that holds a delivery and another value', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const flow = queue.source({ graceMs: 0 }).pipe(
      rx.map((each) => [each, 7]),
      mapBatch(rx.identity, {}),
      mergeMap(work, 1),
    )
    await expect(drain(flow)).rejects.toThrow(/takes batches, but its source has emitted (?!one delivery)/)
  }))
