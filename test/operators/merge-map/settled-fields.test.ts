import { collect, mergeMapSettled } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, quiet } from '../../support/pipelines.ts'

it.each([
  ['neither a value nor an error', async () => {}, { outcome: 'acked' }],
  ['a falsy value, and no error', async () => 0, { outcome: 'acked', value: 0 }],
  ['an error, and no value', () => Promise.reject('down'), { outcome: 'requeued', error: 'down' }],
])('mergeMapSettled emits only the fields of a handler with %s', (_, handler, fields) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const [settled] = await collect(queue.source({ until: 'empty' }).pipe(mergeMapSettled(handler, 1)), quiet)
    expect(settled).toStrictEqual({ delivery: expect.anything(), ...fields })
  }),
)
