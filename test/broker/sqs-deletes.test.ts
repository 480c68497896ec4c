import { consume } from 'millrace'
import { brokerSource, sqs } from 'millrace/broker'
import { marbles } from 'millrace/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { REAL_CLOCK } from '../../src/contract/runtime/clock.ts'
import { onFakeClock } from '../support/fake-clock.ts'
import { fakeSqs } from './fake-sqs.ts'

describe('the deletes of a standard queue', () => {
  /** Each handler ends in a callback of its own. */
  const handle = REAL_CLOCK.yieldToEventLoop

  it('share a request if their handlers end in one turn of the event loop', () =>
    onFakeClock(async () => {
      const queue = fakeSqs(40)
      await consume(queue.source({ until: 'empty' }), handle, { concurrency: 10 })
      expect(queue.deletes()).toBeLessThanOrEqual(12)
    }))

  it('are repeated only for the entries of a batch that have failed', () =>
    onFakeClock(async () => {
      const queue = fakeSqs(10)
      const failing = new Set([3, 7])
      queue.faultOf.mockImplementation((id) => (failing.delete(id) ? 'InternalError' : undefined))
      expect(await consume(queue.source({ until: 'empty' }), handle, { concurrency: 10 })).toMatchObject({ acked: 10 })
      expect(queue.client.deleteMessageBatch.mock.calls.flatMap(([{ Entries }]) => Entries)).toHaveLength(12)
    }))
})

describe("the deletes of a user's test double take no time", () => {
  async function timesOfHandlers(now: () => number): Promise<number[]> {
    const left = ['1', '2', '3', '4'].map((id) => ({ MessageId: id, ReceiptHandle: id, Body: id }))
    const client = {
      receiveMessage: async () => ({ Messages: left.splice(0, 1) }),
      deleteMessageBatch: async () => ({}),
      changeMessageVisibilityBatch: async () => ({}),
    }
    const times: number[] = []
    await consume(brokerSource('double', sqs(client, 'queue'), { until: 'empty' }), () => times.push(now()))
    return times
  }

  it("under the runner's fake timers", async () => {
    vi.useFakeTimers({ now: 0 })
    onTestFinished(() => void vi.useRealTimers())
    const [times] = await Promise.all([timesOfHandlers(Date.now), vi.advanceTimersByTimeAsync(60_000)])
    expect(times).toEqual([0, 0, 0, 0])
  })

  it('in a marble test', async () => {
    await marbles(async ({ scheduler }) => expect(await timesOfHandlers(() => scheduler.now())).toEqual([0, 0, 0, 0]))
  })
})
