/** An answer of a slow store comes after the timeout of the call. */
import { BackendUnavailableError } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'

const slow = (ms: number) => ({ latencies: { claim: `${ms}ms r` } })

describe.each([
  ['receive', async (queue, options) => (await queue.receive(options))?.payload],
  ['take', (queue, options) => queue.take(options)],
])('%s', (_, call) => {
  it('gets a ready message', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('', undefined, slow(100))
      await queue.enqueue('a')

      expect(await call(queue, { timeoutMs: 50 })).toBe('a')
    }))

  it('gets nothing from an empty queue', () =>
    marbles(async ({ testQueue }) => {
      expect(await call(testQueue('', undefined, slow(100)), { timeoutMs: 50 })).toBeUndefined()
    }))

  it('gets nothing if an earlier answer was empty, and releases the late message', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('', undefined, { latencies: { claim: ['r', '100ms r', 'r'] } })
      const calling = call(queue, { timeoutMs: 50 })
      await frames(10)
      await queue.enqueue('a')

      expect(await calling).toBeUndefined()
      expect(queue.backend.calls.filter((verb) => verb === 'claim')).toHaveLength(2)
      expect(await queue.tryReceive()).toMatchObject({ payload: 'a', attempt: 1, deliveryCount: 1 })
    }))

  it('rejects if one more second is too little, and leaves the message ready', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('', undefined, slow(1_500))
      await queue.enqueue('a')

      await expect(call(queue, { timeoutMs: 50 })).rejects.toBeInstanceOf(BackendUnavailableError)
      expect(await queue.stats()).toMatchObject({ ready: 1, claimed: 0 })
    }))
})
