/** What `batch` claims, keeps, releases and flushes while its reader is busy. */
import { batch, drain, forEach, mapPayload, mergeMap, rateLimit, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { claimedAt, failsFirst, never, recorder } from '../../support/stages/calls.ts'

const stage = mapPayload((payload) => payload, { concurrency: 1 })

function releasesOf(queue): string[] {
  const releases: string[] = []
  queue.released.subscribe((id) => releases.push(`${id}@${rx.asyncScheduler.now()}`))
  return releases
}

describe('while the lanes are busy, batch', () => {
  it.each([
    ['only their batches', rx.identity, 0, 6],
    ['the next batch of each lane downstream of a stage', stage, 0, 6 + 6 + 1],
    ['the next batch of each lane with a small lookAhead', rx.identity, 1, 6 + 6],
    ['all of a larger lookAhead', rx.identity, 8, 6 + 8],
  ])('holds %s', (_, upstream, lookAhead, claims) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 30)
      const claimed = claimedAt(queue, 5, 15)
      const flow = queue.source().pipe(upstream, batch({ size: 3, withinMs: 1, lookAhead }), mergeMap(worker(10), 2))
      await run(flow, { signal: stopAt(16) })
      expect(await claimed).toEqual([claims, claims])
    }),
  )

  it.each([
    ['hands a due batch to a prefetch', 0, 'a@1 b@21 c@41'],
    ['keeps a due batch out of a prefetch with a lookAhead, so that it still fills', 1, 'a@1 b,c@21'],
  ])('%s', (_, lookAhead, calls) =>
    marbles(async ({ testQueue }) => {
      const [source, save] = [testQueue('a---b---c').source(), recorder(20)]
      const flow = source.pipe(batch({ size: 9, withinMs: 1, lookAhead }), mergeMap(save, 1, { prefetch: 1 }))
      await run(flow, { signal: stopAt(99) })
      expect(save.calls.join(' ')).toBe(calls)
    }),
  )

  it('keeps filling the next batch of a key after its full batch has left', () =>
    marbles(async ({ testQueue }) => {
      const [source, save] = [testQueue('abcde 25ms f').source(), recorder(20)]
      await run(source.pipe(batch({ size: 2, withinMs: 99, lookAhead: 9 }), mergeMap(save, 1)), { signal: stopAt(70) })
      expect(save.calls).toEqual(['a,b@1', 'c,d@21', 'e,f@41'])
    }))
})

describe('a batch that gets no lane for a second', () => {
  it.each([
    ['is released only until a released message comes back', rx.identity, 0, ['1@1005']],
    ['stays if a stage has worked on it', stage, 0, []],
    ['stays with a lookAhead', rx.identity, 1, []],
  ])('%s', (_, upstream, lookAhead, expected) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const [releases, save] = [releasesOf(queue), recorder(2_000)]
      const singles = batch({ size: 2, withinMs: 5, lookAhead, by: ({ id }) => id })
      await run(queue.source().pipe(upstream, singles, mergeMap(save, 1)), { signal: stopAt(7_000) })
      expect([save.calls, releases]).toEqual([['0@0', '1@2000', '2@4000'], expected])
    }),
  )

  it('is released each time while another consumer takes the messages', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4)
      const releases = releasesOf(queue)
      void wait(1_500).then(async () => (await queue.receive()).ack())
      const flow = queue.source().pipe(batch({ size: 2, withinMs: 5, by: ({ id }) => id }), mergeMap(worker(2_000), 1))
      await run(flow, { signal: stopAt(7_000) })
      expect(releases).toEqual(['1@1005', '3@3005'])
    }))

  it('leaves a lookAhead after maxLeaseMs, without a warning or a lost lease', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 2)
      const releases = releasesOf(queue)
      const save = async ([{ progress }], index: number) => {
        if (index === 0) for (const _ of upTo(5)) await wait(1_000).then(progress)
      }
      const flow = queue
        .source({ leaseMs: 1_500, maxLeaseMs: 3_000 })
        .pipe(batch({ size: 1, withinMs: 1, lookAhead: 1 }), mergeMap(save, 1))
      expect(await run(flow, { signal: stopAt(6_000) })).toMatchObject({ acked: 2, lost: 0 })
      expect([releases, seen.warnings]).toEqual([['1@3000'], []])
    }))

  it('gives its lane to the next batch if all its members are paused', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 0, { perKey: {} })
      await queue.enqueueAll([...'abc'].map((key) => ({ payload: key, key, id: key })))
      const [releases, save] = [releasesOf(queue), recorder(1_500)]
      void wait(100).then(() => queue.pause({ key: 'b' }))
      const flow = queue.source().pipe(batch({ size: 1, withinMs: 1, lookAhead: 2 }), mergeMap(save, 1))
      await run(flow, { signal: stopAt(4_000) })
      expect([save.calls, releases]).toEqual([['a@0', 'c@1500'], ['b@1500']])
    }))
})

it.each([
  ['starts at once', 999, '1@1099'],
  ['first asks the store for pauses', 1_000, '1@1150'],
])('a batch %s if it gets its lane %i ms after withinMs', (_, lateMs, call) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2, { latencies: { findPauses: { reply: 50 } } })
    const save = recorder(100 + lateMs)
    const flow = queue.source().pipe(batch({ size: 1, withinMs: 100, lookAhead: 1 }), mergeMap(save, 1))
    await run(flow, { signal: stopAt(3_000) })
    expect(save.calls).toEqual(['0@0', call])
  }),
)

describe('with heavy payloads, batch claims again', () => {
  const limits = { size: 99, withinMs: 2, bytes: 8_000_000 }

  it('when a loop requests the next batch', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('a---b|')
      const save = recorder(([member]) => wait(10).then(() => member.ack()))
      await forEach(queue.source().pipe(batch({ ...limits, bytesOf: () => 4_000_000 })), save)
      expect(save.calls).toEqual(['a@2', 'b@14'])
    }))

  it('as soon as the batch that has used up the bytes gets a lane', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('abcd', undefined, { latencies: { findPauses: { reply: 5 } } })
      const claimed = claimedAt(queue, 1_499, 1_504, 1_506)
      const heavy = batch({ ...limits, lookAhead: 1, bytesOf: () => 8_000_000 })
      await run(queue.source().pipe(heavy, mergeMap(worker(1_500), 1)), { signal: stopAt(1_600) })
      expect(await claimed).toEqual([2, 1, 2])
    }))
})

it.each([
  [false, 6],
  [true, 3],
])(
  'downstream of a rateLimit with autoAck: %s, a lane that is busy with 3 messages takes %i from the queue',
  (autoAck, taken) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 30)
      const ready = wait(40).then(() => queue.inspect().stats.ready)
      const flow = queue
        .source({ autoAck })
        .pipe(rateLimit({ limit: 100, perMs: 100 }), batch({ size: 3, withinMs: 9 }), mergeMap(worker(50), 1))
      await run(flow, { signal: stopAt(45) })
      expect(await ready).toBe(30 - taken)
    }),
)

it('with a prefetch, a batch that is not full starts as soon as the lane is free', () =>
  marbles(async (helpers) => {
    const save = recorder(20)
    const flow = helpers
      .testQueue('a---b---c')
      .source()
      .pipe(
        mapPayload((id) => id, { concurrency: 1 }),
        batch({ size: 9, withinMs: 1 }),
        mergeMap(save, 1, { prefetch: 1 }),
      )
    await run(flow, { signal: stopAt(99) })
    expect(save.calls).toEqual(['a@1', 'b,c@21'])
  }))

it('the wait in a look-ahead does not count towards the maxLeaseMs of the handler', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const flow = queue
      .source({ leaseMs: 1_000, maxLeaseMs: 3_000 })
      .pipe(batch({ size: 1, withinMs: 1, lookAhead: 9 }), mergeMap(worker(2_800), 1))
    expect(await drain(flow)).toMatchObject({ acked: 2, released: 0, requeued: 0 })
    expect(helpers.scheduler.now()).toBe(5_600)
  }))

it('the pause of a key takes only its members out of a waiting batch', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {} })
    await queue.enqueueAll([...'abcd'].map((key) => ({ payload: key, key })))
    const save = recorder(1_500)
    void wait(100).then(() => queue.pause({ key: 'c' }))
    await run(queue.source().pipe(batch({ size: 2, withinMs: 1, lookAhead: 9 }), mergeMap(save, 1)), {
      signal: stopAt(4_000),
    })
    expect(save.calls).toEqual(['a,b@0', 'd@1500'])
  }))

it('a delivery that has failed upstream does not wait for withinMs', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const flow = queue
      .source()
      .pipe(mapPayload(failsFirst('bad')), batch({ size: 9, withinMs: 500 }), mergeMap(never, 1))
    expect(await run(flow, { signal: stopAt(9), ...quiet })).toMatchObject({ requeued: 1 })
  }))

it('members keep the order of their claims, although an async function has swapped them', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const save = recorder()
    await run(
      queue.source().pipe(
        mapPayload((n) => wait(3 - n).then(() => n)),
        batch({ size: 3, withinMs: 50 }),
        mergeMap(save, 1),
      ),
      { signal: stopAt(9) },
    )
    expect(save.calls).toEqual(['0,1,2@3'])
  }))

it('a batch flushes as soon as it has exactly its bytes', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const save = recorder()
    await run(
      queue
        .source()
        .pipe(batch({ size: 9, withinMs: 50, bytes: 3, bytesOf: ({ payload }) => payload }), mergeMap(save, 1)),
      { signal: stopAt(9) },
    )
    expect(save.calls).toEqual(['0,1,2@0'])
  }))
