/** `toQueue` into a queue with a bound, with round trips in virtual time. */
import { flatMapPayload, pipe, Queue, type QueueOptions, toQueue } from 'millrace'
import { faultyBackend, type MarbleHelpers, marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../stages/kit.js'

const latencies = { enqueue: '-s-r', claim: '-s-r', settle: '-s-r' }

/** Two queues on another backend than the source's. Only `rows` has the limits. */
function targets({ testQueue }: MarbleHelpers, limits: QueueOptions<number>['limits']) {
  const backend = faultyBackend(testQueue('', undefined, { latencies }).backend)
  const enqueues = () => backend.calls.filter((verb) => verb === 'enqueue').length
  return {
    rows: new Queue<number>('rows', { backend, limits }),
    archive: new Queue<number>('archive', { backend }),
    enqueues,
  }
}

const rowsOf = (count: number) => flatMapPayload((n: number) => upTo(count).map((row) => n * count + row))

describe('the parts of a split', () => {
  async function* inBursts() {
    for (const row of upTo(30)) {
      if (row % 10 === 0) await wait(4)
      yield row
    }
  }

  it.each([
    ['a list', { maxLength: 10 }],
    ['a list', { maxBytes: 20 }],
    ['a list', { maxLength: 10, whenFull: 'dropOldest' }],
    ['one queue', { maxLength: 10 }],
    ['one queue', { maxLength: 15, whenFull: 'dropOldest' }],
  ] as const)('all reach a quick worker through %s with %o', (kind, limits) =>
    marbles(async (helpers) => {
      const [{ queue }, { rows, archive }] = [await numbers(helpers, 1), targets(helpers, limits)]
      const work = worker<number>(8)
      const working = rows.work(work, { concurrency: 5, signal: stopAt(1_000) })
      const split = pipe(queue.source({ until: 'empty' }), flatMapPayload(inBursts))
      const { acked } = await toQueue(split, kind === 'a list' ? [rows, archive] : rows)
      await working
      expect([acked, work.done]).toEqual([1, upTo(30)])
    }),
  )

  it('share their calls while the queue is far from its bound', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const { rows, enqueues } = targets(helpers, { maxLength: 100, maxBytes: 1_000 })
      const move = () => toQueue(pipe(queue.source({ until: 'empty' }), rowsOf(10)), rows)
      await move()
      expect(enqueues()).toBe(1)
      await queue.enqueue(1)
      await move()
      expect(enqueues()).toBe(11)
    }))
})
