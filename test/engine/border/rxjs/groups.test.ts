/** A group or a window emits its first message as soon as it begins, before a step in it has requested one. */
import { collect, forEach, merge, mergeMap, pipe, rateLimit, through } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers } from '../../../support/pipelines.ts'

const ack = ({ ack }) => ack()
async function loop(flow): Promise<void> {
  for await (const { ack } of flow) await ack()
}

describe.each([
  ['rateLimit', rateLimit({ limit: 1, perMs: 10 })],
  [
    'through',
    through(async function* (deliveries) {
      yield* deliveries
    }),
  ],
])('%s gets the first message of each group', (_, step) => {
  it.each([
    ['before a loop', (groups) => loop(pipe(groups, rx.mergeMap(step)))],
    ['before merge', (groups) => loop(merge([pipe(groups, rx.mergeMap(step))]))],
    ['before a handler', (groups) => collect(pipe(groups, rx.mergeMap(step), mergeMap(String, 1)))],
    [
      'with a loop for each group',
      (groups) =>
        collect(
          pipe(
            groups,
            rx.mergeMap((group) => loop(step(group))),
          ),
        ),
    ],
    [
      'with a sink for each group',
      (groups) =>
        collect(
          pipe(
            groups,
            rx.mergeMap((group) => forEach(step(group), ack)),
          ),
        ),
    ],
  ])('%s', (_, read) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 6)
      await read(queue.source({ until: 'idle' }).pipe(rx.groupBy(({ payload }) => payload % 3)))
      expect(seen.acks.toSorted().join('')).toBe('012345')
    }),
  )
})
