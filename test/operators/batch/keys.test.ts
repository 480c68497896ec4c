import { batch, type Delivery, drain, forEach, mapPayload, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { takes } from '../../support/marbles/handlers.ts'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { failuresOf, recorder } from '../../support/stages/calls.ts'

/** Batches of the messages `a1`, `b1`, `a2` and so on, by their letter. Emits their digits. */
const names = (deliveries: readonly Delivery<string>[]) => deliveries.map(({ id }) => id).join('')

const isLetter = ({ id }: Delivery<string>) => (id < 'a' ? 'digits' : 'letters')

describe('batch', () => {
  it('makes batches of one key each, and fills them side by side', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a1b2c3')
      const batches = pipe(
        queue.source(),
        batch({ size: 3, withinMs: 9, by: isLetter }),
        mergeMap((batch) => takes(1)({ id: names(batch) }), 2),
      )
      expectObservable(batches, '^ 40ms !').toBe('-----xy', { x: 'abc', y: '123' })
    }))

  it('hands out each batch in time, however many keys there are', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('abcd')
      const batches = pipe(
        queue.source(),
        batch({ size: 9, withinMs: 5, by: ({ id }) => id }),
        mergeMap((batch) => takes(1)({ id: names(batch) }), 1),
      )
      expectObservable(batches, '^ 40ms !').toBe('------abcd')
    }))

  it('gathers no more than `size` messages for each lane, and lets the oldest go then', async () => {
    const held: number[] = []
    await marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(1abcde2)')
      queue.held.subscribe((count) => held.push(count))
      const batches = pipe(
        queue.source(),
        batch({ size: 4, withinMs: 50, by: isLetter }),
        mergeMap((batch) => takes(1)({ id: names(batch) }), 1),
      )
      expectObservable(batches, '^ 90ms !').toBe('-xy 50ms ez', { x: '1', y: 'abcd', e: 'e', z: '2' })
    })
    expect(Math.max(...held)).toBe(4)
  })

  it('releases a batch that no lane takes for a second', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(a1)')
      const batches = pipe(
        queue.source(),
        batch({ size: 2, withinMs: 5, by: isLetter }),
        mergeMap((batch) => takes(3_000)({ id: names(batch) }), 1),
      )
      expectObservable(batches, '^ 9s !').toBe('3000ms a 3004ms 1')
      expectObservable(queue.released, '^ 9s !').toBe('1005ms 1')
    }))

  it('claims nothing while no lane waits for a batch', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('a---b')
      const batches = pipe(
        queue.source(),
        batch({ size: 9, withinMs: 2 }),
        mergeMap((batch) => takes(9)({ id: names(batch) }), 1),
      )
      expectObservable(batches, '^ 30ms !').toBe('11ms a 10ms b')
      expectSubscriptions(queue.claimsOf('b')).toBe('11ms ^ 10ms !')
    }))

  it('bounds the bytes of a batch', () =>
    marbles(({ testQueue, expectObservable }) => {
      // As JSON, each has two more bytes.
      const queue = testQueue('(abcde)', { a: 'xx', b: 'xxxx', c: 'x', d: 'x'.repeat(90), e: 'x' })
      const batches = pipe(
        queue.source(),
        batch({ size: 9, withinMs: 5, bytes: 10 }),
        mergeMap((batch) => takes(1)({ id: names(batch) }), 9),
      )
      expectObservable(batches, '^ 30ms !').toBe('-(xcd)e', { x: 'ab', c: 'c', d: 'd', e: 'e' })
    }))

  it('fails a delivery whose key cannot be computed, and goes on', () =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('(abc)')
      const by = ({ id }: Delivery<string>) => {
        if (id === 'b') throw new Error('no key')
        return 'key'
      }
      const batches = pipe(
        queue.source(),
        batch({ size: 2, withinMs: 5, by }),
        mergeMap((batch) => takes(1)({ id: names(batch) }), 1),
      )
      expectObservable(batches, '^ 30ms !').toBe('-a-----c')
      expectObservable(queue.requeues).toBe('-b')
    }))
})

it.each([
  ['they wait for a lane', ({ payload }) => payload % 2],
  ['their keys are computed', ({ payload }) => wait(5).then(() => payload % 2)],
])('hands out the last batches of a source that ends while %s', (_, by) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const deliveries = await Promise.all([queue.receive(), queue.receive(), queue.receive()])
    const save = worker(10)
    await run(pipe(rx.from(deliveries), batch({ size: 9, withinMs: 1_000, by }), mergeMap(save, 1)))
    expect(save.done.toSorted()).toEqual([0, 1, 2])
    expect(helpers.scheduler.now()).toBeLessThan(50)
  }),
)

it.each([-1, '7'])('fails a delivery whose bytesOf returns %j', (bytes) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const failures = await failuresOf(
      queue.source().pipe(batch({ size: 2, withinMs: 1, bytes: 9, bytesOf: () => bytes }), mergeMap(worker(1), 1)),
    )
    expect(failures[0].error.message).toContain('batch.bytesOf')
  }),
)

it('weighs a whole message as it is stored, whatever a stage has made of it', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 4)
    const save = recorder()
    await drain(
      queue.source().pipe(
        mapPayload(() => 'long'),
        batch({ size: 9, withinMs: 1, bytes: 2 }),
        mergeMap(save, 1),
      ),
    )
    expect(save.calls).toEqual(['long,long@0', 'long,long@0'])
  }))

it('fills only one batch ahead of a loop, however many the loop has settled', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 20)
    const save = (all) => wait(10).then(() => Promise.all(all.map((each) => each.ack())))
    await forEach(
      queue.source({ until: 'empty' }).pipe(
        mapPayload((n) => n, { concurrency: 1 }),
        batch({ size: 2, withinMs: 1 }),
      ),
      save,
    )
    expect(seen.mostClaims).toBe(2 + 2 + 1)
  }))

it('flushes at once each time that maxClaimed is reached, also with keys', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 0, { perKey: {}, limits: { maxClaimed: 2 } })
    await queue.enqueueAll(upTo(8).map((payload) => ({ payload, key: `${payload}` })))
    const save = recorder(1)
    await run(queue.source().pipe(batch({ size: 9, withinMs: 1_000 }), mergeMap(save, 1)), { signal: stopAt(15) })
    expect(save.calls.slice(0, 3)).toEqual(['0,1@0', '2,3@1', '4,5@2'])
  }))
