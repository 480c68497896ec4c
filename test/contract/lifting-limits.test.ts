import { InvalidOptionError, Queue, QueueFullError } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it } from 'vitest'

it.each(['maxLength', 'maxBytes'])('lifts limits.%s with null', async (limit) => {
  await using queue = new Queue('q', { backend: memoryBackend(), limits: { [limit]: 1 } })
  await queue.enqueue(1)
  await expect(queue.enqueue(2)).rejects.toThrow(QueueFullError)
  await queue.configure({ limits: { [limit]: null } })
  await queue.enqueue(2)
  expect(await queue.size()).toBe(2)
})

it.each([
  [{ limits: { maxClaimed: 1 } }, { limits: { maxClaimed: null } }],
  [{ perKey: { concurrency: 1 } }, { perKey: { concurrency: null } }],
])('lifts %j with null', async (limited, lifted) => {
  const queue = new Queue('q', { backend: memoryBackend(), ...limited })
  await queue.enqueueAll([1, 2].map((payload) => ({ payload, key: 'a' })))
  await queue.tryReceive()
  expect(await queue.tryReceive()).toBeUndefined()
  await queue.configure(lifted)
  expect(await queue.tryReceive()).toMatchObject({ payload: 2 })
  await queue.close({ graceMs: 0 })
})

it('keeps a bound on the size of a payload', async () => {
  await using queue = new Queue('q', { backend: memoryBackend() })
  await expect(queue.configure({ limits: { maxPayloadBytes: null } })).rejects.toThrow(InvalidOptionError)
})
