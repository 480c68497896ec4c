import { createHash } from 'node:crypto'
import { type Delivery, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { onFakeClock } from '../../support/fake-clock.ts'
import { HandClock } from '../../support/sources/memory/harness.ts'

const FORGETFUL = [{ retention: { outcomesMs: 0 } }, { retention: { maxOutcomes: 0 } }, { ephemeral: true }]

describe('the copy of a message on another backend', () => {
  it.each(FORGETFUL)('is stored for each message that uses an id again, with %j', (options) =>
    marbles(async ({ scheduler }) => {
      const from = new Queue<number>('from', { backend: memoryBackend({ scheduler }), ...options })
      const to = new Queue<number>('to', { backend: memoryBackend({ scheduler }) })
      for (let number = 0; number < 30; number += 1) {
        await from.enqueue(number, { id: 'x' })
        await (await from.receive())?.forward(to, number)
      }
      expect(await to.size()).toBe(30)
      await from.close()
    }),
  )

  it('is stored for each message that uses an id again, by a real clock', async () => {
    await using from = new Queue<number>('from', { backend: memoryBackend(), retention: { outcomesMs: 0 } })
    await using to = new Queue<number>('to', { backend: memoryBackend() })
    for (let number = 0; number < 300; number += 1) {
      await from.enqueue(number, { id: 'x' })
      await (await from.receive())?.forward(to, number)
    }
    expect(await to.size()).toBe(300)
  })

  it.each([
    ['again', { ifExists: 'again' }],
    ['keepOpen', { ifExists: 'keepOpen' }],
  ])('is stored for each message that takes the id of a finished one at once, with %s', (_, options) =>
    onFakeClock(async () => {
      await using from = new Queue<number>('from', { backend: memoryBackend() })
      await using to = new Queue<number>('to', { backend: memoryBackend() })
      for (let number = 0; number < 3; number += 1) {
        await from.enqueue(number, { id: 'x', ...options })
        await (await from.receive())?.forward(to, number)
      }
      expect(await to.size()).toBe(3)
    }),
  )

  it('is stored for a follow-up that has come in the millisecond of its first message', () =>
    onFakeClock(async () => {
      await using from = new Queue<string>('from', { backend: memoryBackend() })
      await using to = new Queue<string>('to', { backend: memoryBackend() })
      await from.enqueue('old', { id: 'x' })
      const first = await from.receive()
      await from.enqueue('new', { id: 'x', ifExists: 'again' })
      await first.forward(to, 'old')
      await (await from.receive()).forward(to, 'new')
      expect([await to.tryTake(), await to.tryTake()]).toEqual(['old', 'new'])
    }))

  it('is stored once when the forward is repeated, also by a worker of an earlier release', () =>
    marbles(async ({ scheduler }) => {
      const backend = faultyBackend(memoryBackend({ scheduler }))
      const from = new Queue<number>('from', { backend, retention: { outcomesMs: 0 } })
      const to = new Queue<number>('to', { backend: memoryBackend({ scheduler }) })
      await from.enqueue(1, { id: 'x' })
      const first = (await from.receive()) as Delivery<number>
      backend.inject({ verb: 'settle', kind: 'fail-request', error: new Error('no') })
      await expect(first.forward(to, 1)).rejects.toThrow('no')
      await first.release()
      await (await from.receive())?.forward(to, 1)
      const earlierId = createHash('sha256').update(`["from","x",${first.enqueuedAt}]`).digest('base64url')
      expect(await to.enqueue(1, { id: earlierId })).toMatchObject({ status: 'duplicate' })
      expect(await to.size()).toBe(1)
    }))
})

it.each([
  ['similar names and ids', { 'a/b': 'c', a: 'b/c' }],
  ['equal ids', { a: 'same', b: 'same' }],
])('messages of the same millisecond stay two on another backend, from queues with %s', async (_, ids) => {
  const backend = memoryBackend({ scheduler: new HandClock().scheduler })
  await using target = new Queue<string>('target', { backend: memoryBackend() })
  for (const [name, id] of Object.entries(ids)) {
    await using queue = new Queue<string>(name, { backend })
    await queue.enqueue(name, { id })
    expect(await (await queue.tryReceive())?.forward(target, name)).toBe('settled')
  }
  expect([await target.tryTake(), await target.tryTake()]).toEqual(Object.keys(ids))
})
