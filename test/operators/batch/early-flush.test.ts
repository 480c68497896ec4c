/** A paused key looks like a key that waits for the open batch. So the batch is flushed early, but ever more rarely. */
import { batch, mergeMap, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { recorder } from '../../stages/calls.js'
import { stopAt, wait } from '../../support/pipelines.js'

it.each([
  ['grows fourfold from 20 ms up to withinMs', 'a@0 b@5 c@25 d@105 e@425', 'a@0 b@20 c@100 d@420 e@920', {}],
  ['gathers the messages that arrive in it', 'a@0 b@5 c@15', 'a@0 b,c@20', {}],
  ['ends when a flushed key has another message', 'a@0 b@5 a@9 c@12', 'a@0 b,a@9 c@29', {}],
  ['ends for each key of the last flush', 'a@0 b@5 c@9 b@25', 'a@0 b,c@20 b@25', {}],
  ['does not end for a key of an earlier flush', 'a@0 b@5 a@25', 'a@0 b@20 a@100', {}],
  ['does not end for messages without a key', '@0 @5', '@0 @20', {}],
  ['ends when the batch has all claims of the queue', 'a@0 b@5 c@9', 'a@0 b,c@9', { maxClaimed: 2 }],
  ['ends for a message that a claim has passed over', 'b@8+7 a@10', 'a@10 b@15', {}],
  ['does not end for a message that may just have missed that claim', 'b@9+6 a@10', 'a@10 b@30', {}],
])('the pause between early flushes %s', (_, arrivals, batches, limits) =>
  marbles(async ({ testQueue }) => {
    const [queue, save] = [testQueue('', undefined, { perKey: { concurrency: 9 }, limits }), recorder()]
    await queue.pause({ key: 'paused' })
    await queue.enqueue('', { key: 'paused' })
    // An arrival is `key@frame`, or `key@frame+delay`.
    for (const [key, at, delay = 0] of arrivals.split(' ').map((each) => each.split(/[@+]/)))
      void wait(Number(at)).then(() => queue.enqueue(key, { key: key || undefined, delayMs: Number(delay) }))
    await run(queue.source().pipe(batch({ size: 9, withinMs: 500 }), mergeMap(save, 1)), { signal: stopAt(1_000) })
    expect(save.calls.join(' ')).toBe(batches)
  }),
)
