import { consume, Queue } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'

it.each([
  ['more', 4, ['retry', 'retry', 'retry', 'dead-letter']],
  ['fewer', 2, ['retry', 'dead-letter']],
] as const)('a running worker learns that another process allows %s attempts', (_, maxDeliveries, expected) =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('a|', undefined, { maxDeliveries: 3 })
    const nexts: string[] = []
    const worker = consume(queue.source(), () => Promise.reject(new Error('no')), {
      retry: { baseMs: 6_000, factor: 1, jitter: 0 },
      onFailure: ({ next }) => nexts.push(next),
    })
    await frames(1)
    await new Queue(queue.name, { backend: queue.backend }).configure({ maxDeliveries })
    await worker
    expect(nexts).toEqual(expected)
  }),
)

it('two calls of configure in one tick both take effect, and the second one wins', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue<string>('')
    await Promise.all([
      queue.configure({ limits: { maxLength: 1, maxPayloadBytes: 1 } }),
      queue.configure({ limits: { maxPayloadBytes: 100 } }),
    ])
    await queue.enqueue('fits')
    await expect(queue.enqueue('one too many')).rejects.toThrow('maxLength')
  }))
