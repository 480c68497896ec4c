/** Mistakes for which the user must get a true hint. */
import { concatMap, consume, mapPayload, merge, mergeMap, pipe, Queue, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { BehaviorSubject } from 'rxjs'
import { TestScheduler } from 'rxjs/testing'
import { describe, expect, it } from 'vitest'
import { backendOfTest } from '../middleware/kit.js'
import { numbers, stopAt, wait } from '../support/pipelines.js'

describe('a loop', () => {
  const warningsOf = (body, options = {}) => {
    const warnings: string[] = []
    const playing = marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 9)
      const source = queue.source({ ...options, graceMs: 0 })
      void wait(600).then(() => warnings.push(...seen.warnings) + source.stop())
      for await (const delivery of source) await body(delivery)
    })
    return playing.then(() => warnings)
  }

  it.each([0, 4, 8])('warns within a second if it skips message %i and settles the others', async (skipped) => {
    expect(await warningsOf((delivery) => delivery.payload !== skipped && delivery.ack())).toEqual(['MILLRACE_STALLED'])
  })

  it('does not warn of a source whose message waits while the messages of another get settled', () =>
    marbles(async (helpers) => {
      const [first, second] = [await numbers(helpers, 3), await numbers(helpers, 1)]
      const [one, other] = [first.queue.source({ until: 'empty' }), second.queue.source({ until: 'empty' })]
      for await (const delivery of merge([one, other]))
        void wait(delivery.queue === first.queue.name ? 100 : 700).then(delivery.ack)
      expect([second.seen.acks, second.seen.warnings]).toEqual([['0'], []])
    }))

  it('does not warn if it settles in the background, in batches, or has a credit', async () => {
    const inBackground = (delivery) => wait(delivery.payload < 2 ? 1 : 5_000).then(delivery.ack)
    const held: { ack(): unknown }[] = []
    const inBatches = (delivery) => held.push(delivery) === 3 && Promise.all(held.splice(0).map(({ ack }) => ack()))
    expect(await warningsOf((delivery) => void inBackground(delivery))).toEqual([])
    expect(await warningsOf(inBatches)).toEqual([])
    expect(await warningsOf((delivery) => delivery.payload !== 4 && delivery.ack(), { credit: 5 })).toEqual([])
  })
})

it.each([
  ['warns if a stage must run again', 10, 0, ['MILLRACE_STALLED'], 4],
  ['is silent if one lane is left', 10, 1, [], 0],
  ['is silent for the prefetched messages of a stage', 100, 0, [], 4],
])('a pause of the handler %s', (_, stageMs, lanesLeft, warnings, ready) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 6)
    const lanes = new BehaviorSubject(2)
    const stage = mapPayload(() => wait(stageMs), { concurrency: 2, prefetch: 4 })
    const working = run(
      pipe(
        queue.source(),
        stage,
        mergeMap(() => wait(20), lanes),
      ),
      { signal: stopAt(50) },
    )
    await wait(15)
    lanes.next(lanesLeft)
    await wait(10)
    expect([seen.warnings, queue.inspect().stats.ready]).toEqual([warnings, ready])
    await working
  }),
)

it('the warning of a pause does not hide a stall of the same minute', () =>
  marbles(async ({ testQueue }) => {
    const events: string[] = []
    const queue = testQueue('(ab)', undefined, { onWarning: ({ event }) => events.push(event.type) })
    const lanes = new BehaviorSubject(1)
    const stage = mapPayload(() => wait(10), { concurrency: 2 })
    const handler = mergeMap(() => wait(20), lanes)
    void wait(15).then(() => lanes.next(0))
    await run(pipe(queue.source(), stage, handler), { signal: stopAt(100) })
    await run(queue.source({ graceMs: 0 }), { signal: stopAt(1_000) })
    expect(events).toEqual(['backend-warning', 'stalled'])
  }))

it('a resumable job that yields after the abort is not said to be done', () =>
  marbles(async ({ testQueue }) => {
    const texts: string[] = []
    const queue = testQueue('a', undefined, { onWarning: ({ message }) => texts.push(message) })
    async function* job({ signal }) {
      for (let row = 1; !signal.aborted; row += 1) yield await wait(10).then(() => row)
    }
    expect(await consume(queue.source(), job, { resumable: true, signal: stopAt(15) })).toMatchObject({ released: 1 })
    expect(texts).toEqual([expect.stringMatching(/^(?!.*counts as done).*will go on from that cursor/)])
  }))

it("a source in RxJS's own TestScheduler names marbles()", () => {
  const texts: string[] = []
  const queue = new Queue('orders', { backend: backendOfTest(), onWarning: ({ message }) => texts.push(message) })
  new TestScheduler(() => {}).run(({ expectObservable }) => {
    expectObservable(pipe(queue.source(), concatMap(String)), '^-!').toBe('')
  })
  expect(texts).toEqual([expect.stringContaining('marbles() of millrace/testing')])
})
