/** A handover plays the part of a consumer for the throttles and the readers downstream. */
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { clockOf } from '../../../src/contract/runtime/clock.ts'
import { Handover } from '../../../src/engine/stages/handover.ts'
import { numbers, wait } from '../../support/pipelines.ts'
import { claimedAt } from '../../support/stages/calls.ts'

async function handoverOf(helpers) {
  const { queue } = await numbers(helpers, 3)
  const log: string[] = []
  const throttle = {
    max: 9,
    admit: (_, wanted) => Math.min(wanted, throttle.max),
    onAnswer: (requested, granted) => log.push(`${granted.map(({ claim }) => claim.id)} for ${requested}`),
    onExhausted: () => log.push('exhausted'),
  }
  const handover = new Handover(clockOf(helpers.scheduler), [throttle], { onChange() {} })
  const deliveries = [await queue.receive(), await queue.receive(), await queue.receive()]
  return { queue, handover, throttle, log, deliveries }
}

describe.each([
  ['delivery', (handover, delivery) => handover.put(delivery)],
  ['batch', (handover, delivery) => handover.putBatch([delivery])],
])('a %s', (_, put) => {
  it('is released by an abort, also if it comes later', () =>
    marbles(async (helpers) => {
      const { queue, handover, deliveries } = await handoverOf(helpers)
      put(handover, deliveries[0])
      handover.abort()
      expect(await claimedAt(queue, 1)).toEqual([2])
      put(handover, deliveries[1])
      expect(await claimedAt(queue, 1)).toEqual([1])
    }))

  it('opens the supply again, whose end the throttles learn once, and only when nothing waits', () =>
    marbles(async (helpers) => {
      const { handover, log, deliveries } = await handoverOf(helpers)
      handover.onExhausted({ isEnding: false })
      put(handover, deliveries[0])
      handover.onExhausted({ isEnding: false })
      await handover.next()
      for (const isEnding of [false, false, true, true]) handover.onExhausted({ isEnding })
      expect(log).toEqual(['exhausted', '0 for 1', 'exhausted', 'exhausted'])
    }))

  it('does not overtake one that a throttle has held back', () =>
    marbles(async (helpers) => {
      const { handover, throttle, log, deliveries } = await handoverOf(helpers)
      for (const _ of deliveries) void handover.next()
      throttle.max = 0
      put(handover, deliveries[0])
      expect([handover.isEmpty, handover.room]).toEqual([false, 2])
      throttle.max = 1
      put(handover, deliveries[1])
      put(handover, deliveries[2])
      void handover.next()
      expect([log, handover.lanes]).toEqual([['0 for 1', '1 for 1', '2 for 1'], 3])
    }))

  it('is overtaken by urgent deliveries, which keep their own order', () =>
    marbles(async (helpers) => {
      const { handover, log, deliveries } = await handoverOf(helpers)
      put(handover, deliveries[0])
      for (const each of deliveries.slice(1)) void handover.put(each, true)
      for (const _ of deliveries) await handover.next()
      expect(log).toEqual(['1 for 1', '2 for 1', '0 for 1'])
    }))

  it('delays the completion until its claim is over', () =>
    marbles(async (helpers) => {
      const { handover, throttle, deliveries } = await handoverOf(helpers)
      throttle.max = 0
      put(handover, deliveries[0])
      handover.complete()
      void wait(5).then(() => deliveries[0].release())
      expect([(await handover.next()).done, helpers.scheduler.now()]).toEqual([true, 5])
    }))
})
