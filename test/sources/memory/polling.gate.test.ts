import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it } from 'vitest'

it('a loop that only reads a queue lets the event loop turn', async () => {
  await using queue = new Queue('polled', { backend: memoryBackend() })
  await queue.size()
  let hasTurned = false
  setImmediate(() => {
    hasTurned = true
  })
  for (let reads = 0; reads < 20_000 && !hasTurned; reads += 1) await queue.size()
  expect(hasTurned).toBe(true)
})
