/** A source with `until` ends only after its messages are settled, so a buffer must not wait for that end. */
import { batch, type Delivery, handle, mergeMap, pipe, type QueueSource, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, upTo, wait } from '../../support/pipelines.js'

describe('the last batch of a source that ends', () => {
  it('is saved by batch, also after a failure', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 25)
      const save = (members: Delivery<number>[]) => {
        if (members.some(({ payload, attempt }) => payload === 24 && attempt === 1)) throw new Error('once')
      }
      const flow = pipe(queue.source({ until: 'idle' }), batch({ size: 10, withinMs: 500 }), mergeMap(save, 1))
      expect(await run(flow, { onFailure() {} })).toMatchObject({ acked: 25, requeued: 1 })
    }))

  const gather = async (source: AsyncIterable<unknown>) => {
    for await (const _ of source);
  }

  it.each<[string, (source: QueueSource<number>) => Promise<unknown>]>([
    ['bufferCount', (source) => run(pipe(source, rx.bufferCount(10), mergeMap(rx.noop, 1)))],
    ['bufferCount before handle', (source) => run(source.pipe(rx.bufferCount(10), rx.concatMap(handle(rx.noop))))],
    ['toArray', (source) => run(pipe(source, rx.toArray(), mergeMap(rx.noop, 1)))],
    ['a loop that gathers', gather],
  ])('hangs in %s, and the warning names batch', (_, consume) =>
    marbles(async ({ testQueue }) => {
      const warnings: string[] = []
      const queue = testQueue<number>('', undefined, { onWarning: ({ message }) => warnings.push(message) })
      await queue.enqueueAll(upTo(25).map((payload) => ({ payload })))
      const source = queue.source({ until: 'empty', credit: 30, leaseMs: 1_000, graceMs: 0 })
      await Promise.all([consume(source), wait(1_900).then(() => source.stop())])
      expect(warnings).toEqual([expect.stringMatching(/^(?!.*(Import|credit)).*\bbatch\b/)])
    }),
  )
})
