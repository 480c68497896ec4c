/** A delivery whose `mapPayload` without lanes has failed travels on to the policies. No later function may see it. */
import { batch, broadcast, filter, flatMapPayload, mapPayload, mergeMap, oneAtATime, rateLimit, route } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, worker } from '../../support/pipelines.ts'
import { failuresOf, recorder } from '../../support/stages/calls.ts'

it.each([
  ['filter', (look) => filter(look, { otherwise: 'ack' })],
  ['mapPayload', (look) => mapPayload((_, each) => look(each))],
  ['flatMapPayload', (look) => flatMapPayload((_, each) => [look(each)])],
  ['batch', (by) => batch({ size: 2, withinMs: 5, by })],
  ['route', (by) => route(by, { 1: rx.identity })],
  ['broadcast', (look) => broadcast([filter(look, { otherwise: 'ack' })])],
  ['oneAtATime', (by) => oneAtATime({ by })],
  ['the cost of rateLimit', (cost) => rateLimit({ limit: 1, perMs: 500, cost })],
  ['the key of rateLimit', (by) => rateLimit({ limit: 1, perMs: 500, by })],
])('%s skips the delivery, and the first error is reported', (_, operatorOf) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 2)
    const look = recorder(() => 1)
    const parse = mapPayload((n) => n || Promise.reject('bad'))
    const failures = await failuresOf(queue.source().pipe(parse, operatorOf(look), mergeMap(worker(1), 2)))
    expect([look.calls, seen.acks]).toEqual([['1@0'], ['1']])
    expect(failures).toMatchObject([{ id: '0', error: 'bad' }])
  }),
)
