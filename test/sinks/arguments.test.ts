/** A sink names its bad argument before it claims a message. */
import { consume, flatMapPayload, forEach, mergeMap, pipe, run, toQueue, toReadable } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers } from '../support/pipelines.ts'
import { never } from '../support/stages/calls.ts'

it.each([
  ['consume.source', (queue) => consume(queue, never)],
  ['consume.work', (queue) => consume(queue.source(), { concurrency: 2 })],
  ['forEach.work', (queue) => forEach(queue.source(), {})],
  ['toQueue.source', (queue) => toQueue(queue, queue)],
  ['toReadable.flow', async (queue) => toReadable(queue)],
  ['toReadable.whenLeft', async (queue) => toReadable(queue.source(), { whenLeft: 'ack' })],
  ['toReadable.signal', async (queue) => toReadable(queue.source(), { signal: new AbortController() })],
])('%s', (field, start) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    await expect(start(queue)).rejects.toMatchObject({ name: 'InvalidOptionError', field })
    expect(seen.mostClaims).toBe(0)
  }),
)

it.each([
  ['toQueue', (values, to) => toQueue(values, to)],
  ['flatMapPayload', (values) => run(pipe(values, flatMapPayload(never, { resumable: true }), mergeMap(never, 1)))],
])('%s names itself if it gets a value that is no delivery', (name, start) =>
  marbles(async ({ testQueue }) => {
    await expect(start(rx.of(7), testQueue(''))).rejects.toThrow(`${name}()`)
  }),
)
