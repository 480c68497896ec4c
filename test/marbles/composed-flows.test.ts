/** Flows of several queues, put together with operators of RxJS. */
import { batch, type Delivery, type Failure, mergeMap, pipe, run } from 'millrace'
import { marbles, type TestQueue } from 'millrace/testing'
import { concat, groupBy, merge, of } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { frames, takes } from '../support/marbles/handlers.ts'

describe('after its signal has aborted, run', () => {
  it('claims nothing from queues whose flows a handler has returned', () =>
    marbles(async ({ testQueue, expectObservable }) => {
      const arrivals = ' a----b'
      const acked = '    --a'
      const abortAt = 4

      const queues = [testQueue(arrivals), testQueue(arrivals)]
      const work = (queue: TestQueue<string>) => pipe(queue.source(), mergeMap(takes(2), 4))
      const stop = new AbortController()
      for (const { acks } of queues) expectObservable(acks).toBe(acked)

      const running = run(pipe(of(...queues), mergeMap(work, 2)), { signal: stop.signal })
      await frames(abortAt)
      stop.abort()
      await running
      await frames(20)
      for (const queue of queues) expect(queue.inspect().stats).toMatchObject({ ready: 1, claimed: 0 })
    }))

  it('begins no handler of a flow that follows, while another uses its grace', () =>
    marbles(async ({ testQueue, scheduler }) => {
      const [idle, next, busy] = [testQueue(''), testQueue('b'), testQueue('c')]
      const begun: string[] = []
      const work = async ({ id }: Delivery<string>) => {
        begun.push(id)
        await frames(20)
      }
      const handled = (queue: TestQueue<string>) => pipe(queue.source(), mergeMap(work, 1))
      const stop = new AbortController()

      const running = run(merge(concat(handled(idle), handled(next)), handled(busy)), { signal: stop.signal })
      await frames(5)
      stop.abort()
      expect(await running).toMatchObject({ acked: 1, settledDuringGrace: 1 })
      expect(scheduler.frame).toBe(20)
      expect(begun).toEqual(['c'])
      expect(next.inspect().stats).toMatchObject({ ready: 1, claimed: 0 })
    }))
})

it('a loop over the handled messages of a group can be left', () =>
  marbles(async ({ testQueue, scheduler }) => {
    const queue = testQueue('a--b')
    const handled = pipe(
      queue.source({ credit: 2, graceMs: 0 }),
      groupBy(({ key }) => key),
      // The first message of a group has passed when its handler begins.
      mergeMap((group) => pipe(group, mergeMap(takes(2), 1)), 1),
    )
    for await (const id of handled) {
      expect(id).toBe('b')
      break
    }
    expect(scheduler.frame).toBe(5)
    expect(queue.inspect().stats).toMatchObject({ ready: 1, claimed: 0, ackedTotal: 1 })
  }))

describe('a batch', () => {
  it('of two queues is acked in one although the source of the other was stopped', () =>
    marbles(async ({ testQueue }) => {
      const [other, queue] = [testQueue('a'), testQueue('b')]
      const [otherSource, source] = [other.source({ graceMs: 2 }), queue.source()]
      const work = () => frames(10)

      const running = run(pipe(merge(otherSource, source), batch({ size: 2, withinMs: 9 }), mergeMap(work, 1)))
      await frames(3)
      await otherSource.stop()
      await frames(10)
      expect(other.inspect().stats).toMatchObject({ ready: 1, claimed: 0 })
      expect(queue.inspect().stats).toMatchObject({ claimed: 0, ackedTotal: 1 })
      await source.stop()
      await running
    }))

  it.each([
    ['a', 'b'],
    ['b', 'a'],
  ])('fails for the message that was not cancelled: %s was', (cancelled, left) =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('(ab)')
      const work = async () => {
        await frames(5)
        throw new Error('no')
      }
      const failed: string[] = []
      const onFailure = ({ id, next }: Failure) => void failed.push(`${id}: ${next}`)
      const stop = new AbortController()

      const flow = pipe(queue.source(), batch({ size: 2, withinMs: 9 }), mergeMap(work, 1))
      const running = run(flow, { onFailure, signal: stop.signal })
      await frames(3)
      expect(await queue.cancel(cancelled)).toBe('cancelling')
      await frames(5)
      expect(failed).toEqual([`${left}: retry`])
      expect(queue.inspect().stats).toMatchObject({ delayed: 1, claimed: 0 })
      stop.abort()
      await running
    }),
  )
})
