import { type Delivery, type MergeOptions, merge, mergeMap, pipe, run } from 'millrace'
import { type MarbleHelpers, marbles, type TestQueue, type TestQueueOptions } from 'millrace/testing'
import type { Observable } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'

const HANDLED = 600

type Options = TestQueueOptions<string>

function claimsTake(...durations: number[]): Options {
  return { latencies: { claim: durations.map((reply) => ({ reply })) } }
}

async function fullQueue({ testQueue }: MarbleHelpers, payload: string, options: Options): Promise<TestQueue<string>> {
  const queue = testQueue<string>('', undefined, options)
  await queue.enqueueAll(Array.from({ length: HANDLED + 100 }, () => ({ payload })))
  return queue
}

/** Runs handlers of 10 to 30 ms. Returns the share of the payload `first` among the messages, and the time for all. */
async function play(lanes: number, flowOf: (helpers: MarbleHelpers) => Promise<Observable<Delivery<string>>>) {
  const result = { share: 0, tookMs: 0 }
  await marbles(async (helpers) => {
    const enough = new AbortController()
    const work = async ({ payload }: Delivery<string>, index: number): Promise<void> => {
      if (payload === 'first') result.share += 1 / HANDLED
      if (index === HANDLED - 1) enough.abort()
      result.tookMs = helpers.scheduler.now()
      await frames(10 + ((index * 13) % 21))
    }
    await run(pipe(await flowOf(helpers), mergeMap(work, lanes)), { signal: enough.signal })
  })
  return result
}

function playTwo(lanes: number, first: [Options, MergeOptions?], second: [Options, MergeOptions?]) {
  return play(lanes, async (helpers) =>
    merge([
      [(await fullQueue(helpers, 'first', first[0])).source(), first[1] ?? {}],
      [(await fullQueue(helpers, 'second', second[0])).source(), second[1] ?? {}],
    ]),
  )
}

describe('merge, when claims take time', () => {
  const uneven = claimsTake(...Array.from({ length: HANDLED }, (_, call) => [1, 9, 2, 1, 20][call % 5] as number))

  it.each([
    ['3 ms, with 8 lanes', 8, claimsTake(3), claimsTake(3)],
    ['3 ms, with 32 lanes', 32, claimsTake(3), claimsTake(3)],
    ['1 to 20 ms', 32, uneven, uneven],
    ['20 ms on the heavy queue alone', 32, claimsTake(20), {}],
    ['20 ms on the light queue alone', 32, {}, claimsTake(20)],
    ['3 ms on a broker', 32, { ...claimsTake(3), broker: {} }, { ...claimsTake(3), broker: {} }],
  ])('keeps the weights 5 and 1 with claims of %s', async (_name, lanes, heavy, light) => {
    const { share } = await playTwo(lanes, [heavy, { weight: 5 }], [light])
    expect(Math.abs(share - 5 / 6)).toBeLessThan(0.03)
  })

  // Not 5 of 6: a lane goes to the other source when the two merges have kept it for different queues.
  it('comes near the weight of a merge within a merge', async () => {
    const { share } = await play(32, async (helpers) => {
      const source = async (payload: string) => (await fullQueue(helpers, payload, claimsTake(3))).source()
      const inner = merge([[await source('first')], [await source('first')]])
      return merge([[inner, { weight: 5 }], [await source('second')]])
    })
    expect(share).toBeGreaterThan(0.77)
  })

  it('lets no lane wait for a slow store if no source has a weight', async () => {
    const beside = await playTwo(32, [claimsTake(20)], [{}])
    const quick = await playTwo(32, [{}], [{}])
    expect(beside.tookMs).toBeLessThan(1.15 * quick.tookMs)
  })

  it.each([
    ['stops answering', { latencies: { claim: ['-r', '-r', '-r', '-'] } }],
    ['takes 400 ms from now on', claimsTake(1, 1, 1, 400)],
  ])('waits once, for 250 ms, for a store that %s', async (_name, slow) => {
    const beside = await playTwo(4, [slow, { weight: 5 }], [{}])
    const withoutWeights = await playTwo(4, [slow], [{}])
    expect(beside.tookMs).toBeLessThan(1.5 * withoutWeights.tookMs + 250)
  })

  it('lets no lane wait for a queue that has become empty', async () => {
    const { tookMs } = await play(8, async (helpers) => {
      const short = helpers.testQueue('(abcdefghijklmnop)', undefined, claimsTake(3))
      return merge([[short.source(), { weight: 5 }], [(await fullQueue(helpers, 'second', {})).source()]])
    })
    expect(tookMs).toBeLessThan((HANDLED * 20) / 8 + 20)
  })
})
