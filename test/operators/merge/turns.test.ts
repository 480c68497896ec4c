/** The exact order in which `merge` serves its sources, and the claims that it holds meanwhile. */
import { circuitBreaker, drain, mapPayload, merge, mergeMap, run } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { claimedAt, failsFirst, recorder } from '../../support/stages/calls.ts'

const entries = (letters: string) => [...letters].map((payload) => ({ payload }))

async function queueOf({ testQueue }: MarbleHelpers, letters: string, options = {}) {
  const queue = testQueue<string>('', undefined, options)
  await queue.enqueueAll(entries(letters))
  return queue
}

it.each([
  [[1, 1, 1], 'abcabcab'],
  [[2, 1, 1], 'abcaabca'],
  [[1, 2, 3], 'cbcabccb'],
])('with the weights %j, the source that has waited longest wins a tie: %s', (weights, order) =>
  marbles(async (helpers) => {
    const queues = await Promise.all([...'abc'].map((letter) => queueOf(helpers, letter.repeat(5))))
    const save = worker(1)
    await drain(merge(queues.map((queue, at) => [queue.source(), { weight: weights[at] }])).pipe(mergeMap(save, 1)))
    expect(save.done.slice(0, 8).join('')).toBe(order)
  }),
)

it.each([0, 1_000_000])(
  'with ageing, priorities whose messages rank equal take turns, from the instant %i',
  (startAt) =>
    marbles(
      async (helpers) => {
        const [urgent, bulk, save] = [await queueOf(helpers, 'U'), await queueOf(helpers, 'bb'), worker(1)]
        await wait(10).then(() => urgent.enqueueAll(entries('VVV')))
        const jobs = merge([urgent.source(), [bulk.source(), { priority: 1 }]], { ageing: { stepMs: 10 } })
        await drain(jobs.pipe(mergeMap(save, 1)))
        expect(save.done.join('')).toBe('UVbVbV')
      },
      { startAt },
    ),
)

describe('lanes that become free during the claim of a slow store', () => {
  const waiting = 's@110 s@120 s@120 s@120'

  it.each([
    ['go to a quick store by default', (slow, quick) => [slow, quick], 'q@100 q@102 q@103 s@111'],
    ['wait for its weight', (slow, quick) => [[slow, { weight: 99 }], quick], waiting],
    ['wait for its priority', (slow, quick) => [slow, [quick, { priority: 1 }]], waiting],
    ['wait for its weight in an outer merge', (slow, quick) => [[merge([slow]), { weight: 99 }], quick], waiting],
    [
      'wait for its turn in an inner merge, if the outer merge has weights',
      (slow, quick) => [[merge([slow, quick]), { weight: 99 }]],
      'q@100 q@102 s@111 s@121',
    ],
  ])('%s', (_, sourcesOf, calls) =>
    marbles(async (helpers) => {
      const slow = await queueOf(helpers, 's'.repeat(12), { latencies: { claim: { reply: 10 } } })
      const quick = await queueOf(helpers, '')
      void wait(50).then(() => quick.enqueueAll(entries('qqqq')))
      const ends = [100, 101, 102, 103]
      const save = recorder(() => wait((ends.shift() ?? 200) - helpers.scheduler.now()))
      await run(merge(sourcesOf(slow.source(), quick.source())).pipe(mergeMap(save, 4)), { signal: stopAt(150) })
      expect(save.calls.slice(4).join(' ')).toBe(calls)
    }),
  )
})

it('no lane waits for a possible burst of a source that outranks no other', () =>
  marbles(async (helpers) => {
    const slow = await queueOf(helpers, '', { latencies: { claim: { reply: 10 } } })
    const quick = await queueOf(helpers, 'qqqq')
    void wait(50).then(() => slow.enqueue('s'))
    const ends = [100, 101]
    const save = recorder(() => wait((ends.shift() ?? 200) - helpers.scheduler.now()))
    await run(merge([[slow.source(), { weight: 99 }], quick.source()]).pipe(mergeMap(save, 2)), { signal: stopAt(150) })
    expect(save.calls.slice(2)).toEqual(['q@101', 's@110'])
  }))

it.each([
  ['never without priorities', 0, 'a b timer timer'],
  ['only before its first claim with priorities', 1, 'timer a b timer'],
])('merge yields to the event loop %s', (_, priority, order) =>
  marbles(async (helpers) => {
    const [queue, events] = [await queueOf(helpers, 'ab'), [] as string[]]
    const setTimer = () => void wait(0).then(() => events.push('timer'))
    const save = ({ payload }) => {
      events.push(payload)
      if (payload === 'a') setTimer()
    }
    setTimer()
    await run(merge([[queue.source(), { priority }]]).pipe(mergeMap(save, 1)), { signal: stopAt(5) })
    expect(events.join(' ')).toBe(order)
  }),
)

it.each([
  ['works without a reserve', 0, 2 + 3],
  ['is off with a reserve', 1, 2],
])('a prefetch downstream of merge %s', (_, reserve, claims) =>
  marbles(async (helpers) => {
    const queue = await queueOf(helpers, 'a'.repeat(12), { onWarning() {} })
    const claimed = claimedAt(queue, 15)
    const flow = merge([[queue.source(), { reserve }]]).pipe(mergeMap(worker(10), 2, { prefetch: 3 }))
    await run(flow, { signal: stopAt(16) })
    expect(await claimed).toEqual([claims])
  }),
)

it.each([
  ['priorities apply', {}, [1, 0]],
  ['each source delivers as if it were alone if one has a credit', { credit: 2 }, [1, 2]],
])('with an RxJS operator between merge and the lanes, %s', (_, options, claims) =>
  marbles(async (helpers) => {
    const [urgent, bulk] = [await queueOf(helpers, 'U'), await queueOf(helpers, 'bbb')]
    const claimed = Promise.all([claimedAt(urgent, 5), claimedAt(bulk, 5)])
    const jobs = merge([urgent.source(), [bulk.source(options), { priority: 1 }]])
    await run(jobs.pipe(rx.map(rx.identity), mergeMap(worker(10), 1)), { signal: stopAt(50) })
    expect((await claimed).flat()).toEqual(claims)
  }),
)

it('the surplus message of a long poll has all of maxLeaseMs once it gets its lane', () =>
  marbles(async ({ testQueue }) => {
    const broker = { leaseMs: 2_000, maxLeaseMs: 3_000 }
    const sources = ['--a', '--b'].map((arrivals) => testQueue(arrivals, undefined, { broker }).source())
    const save = recorder(2_800)
    const summary = await run(merge(sources).pipe(mergeMap(save, 1)), { signal: stopAt(6_000) })
    expect([save.calls, summary]).toMatchObject([['a@2', 'b@2802'], { acked: 2, released: 0 }])
  }))

it.each([1, 2, 3])('the probe of a circuit gets the lane through a merged stage, after %i failures', (failures) =>
  marbles(async (helpers) => {
    const [staged, plain] = [await queueOf(helpers, 'aaaa'), await queueOf(helpers, 'bbbb')]
    const stage = mapPayload(() => wait(3), { concurrency: 1 })
    const flow = merge([staged.source().pipe(stage), plain.source()]).pipe(
      circuitBreaker({ failures: 1, windowMs: 10, halfOpenAfterMs: 50 }),
      mergeMap(failsFirst(...upTo(failures).map(() => 'down')), 1),
    )
    expect(await run(flow, { signal: stopAt(9_000), ...quiet })).toMatchObject({ acked: 8 })
  }),
)
