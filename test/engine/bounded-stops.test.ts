import { batch, mergeMap, pipe, type StandardSchemaV1 } from 'millrace'
import { marbles } from 'millrace/testing'
import { firstValueFrom, timer } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { memoryQueue } from '../support/queues.js'

const silentSchema: StandardSchemaV1<unknown, string> = {
  '~standard': { version: 1, vendor: 'test', validate: () => new Promise(() => {}) },
}

describe('a stop in virtual time', () => {
  it('releases an incomplete batch at once, although handlers may go on', async () => {
    let handled = 0
    await marbles(async ({ testQueue, expectSubscriptions }) => {
      const arrivals = ' ab'
      const claimOfA = ' ^----!'
      const claimOfB = ' -^---!'

      const queue = testQueue(arrivals)
      const source = queue.source()
      pipe(
        source,
        batch({ size: 3, withinMs: 9 }),
        mergeMap(() => {
          handled += 1
        }, 1),
      ).subscribe()
      await firstValueFrom(timer(5))
      expect(await source.stop({ drainMs: 50 })).toEqual({ released: 2, settledDuringGrace: 0, abandoned: 0 })

      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB)
    })
    expect(handled).toBe(0)
  })

  it.each(['schema', 'backend'])('ends within the grace and 5 s while a forward waits for a %s', async (what) => {
    const target = what === 'schema' ? memoryQueue({ schema: silentSchema }) : memoryQueue()
    if (what === 'backend') target.backend.inject({ verb: 'enqueue', kind: 'drop-request', times: 1_000 })
    await marbles(async ({ testQueue, scheduler }) => {
      const source = testQueue('a').source()
      pipe(
        source,
        mergeMap((delivery) => delivery.forward(target.queue, 'moved'), 1),
      ).subscribe()
      await firstValueFrom(timer(10))
      await source.stop({ graceMs: 50 })
      expect(scheduler.frame).toBeLessThanOrEqual(10 + 50 + 5_000)
    })
  })
})
