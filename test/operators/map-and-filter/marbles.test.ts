import { type Delivery, deadLetter, drain, filter, mapPayload, mergeMap, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { frames, takes } from '../../support/marbles/handlers.ts'
import { numbers, quiet, wait } from '../../support/pipelines.ts'
import { never } from '../../support/stages/calls.ts'

describe('filter and mapPayload', () => {
  it.each([
    ['ack', 'acks'],
    ['dead-letter', 'dead'],
    ['requeue', 'requeues'],
  ] as const)("filter settles what it refuses: '%s'", (otherwise, settled) =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('a')
      const passed = pipe(
        queue.source(),
        filter(() => false, { otherwise }),
        mergeMap(takes(1), 1),
      )
      expectObservable(passed, '^--!').toBe('')
      expectObservable(queue[settled]).toBe('a')
    }),
  )

  it('a predicate that throws fails its message', () =>
    marbles(({ testQueue, expectObservable }) => {
      const isFine = ({ id }: Delivery<string>) => {
        if (id === 'a') throw new Error('no')
        return true
      }
      const queue = testQueue('(ab)')
      const passed = pipe(
        queue.source(),
        deadLetter({ when: () => true }),
        filter(isFine, { otherwise: 'ack' }),
        mergeMap(takes(5), 1),
      )
      expectObservable(passed, '^------!').toBe('-----b')
      expectObservable(queue.dead).toBe('        a')
    }))

  it('mapPayload keeps the claim', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue<number>('a|', { a: 20 })
      const work = async ({ payload }: { payload: number }) => {
        await frames(3)
        return payload
      }
      const doubled = pipe(
        queue.source(),
        mapPayload((n) => n * 2),
        mergeMap(work, 1),
      )
      expectObservable(doubled).toBe('                ---(x|)', { x: 40 })
      expectSubscriptions(queue.claimsOf('a')).toBe('^--!')
    }))
})

it('a subscriber gets the results of mapPayload in their order, and all before the end', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const deliveries = await Promise.all([queue.receive(), queue.receive(), queue.receive()])
    const mapped = pipe(
      rx.from(deliveries),
      mapPayload((n) => (n === 2 ? n : wait(9 - n).then(() => n))),
    )
    expect((await rx.lastValueFrom(mapped.pipe(rx.toArray()))).map(({ payload }) => payload)).toEqual([0, 1, 2])
    await queue.close({ graceMs: 0 })
  }))

it('filter claims no further message while it moves a dead letter to a slow queue', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 4)
    const to = helpers.testQueue('', undefined, { latencies: { enqueue: { request: 9, reply: 0 } } })
    await drain(
      queue.source().pipe(
        deadLetter({ to, all: true }),
        filter(() => false, { otherwise: 'dead-letter' }),
        mergeMap(never, 1),
      ),
      quiet,
    )
    expect([seen.mostClaims, to.inspect().stats.ready]).toEqual([1, 4])
  }))
