import { syncBuiltinESMExports } from 'node:module'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it, vi } from 'vitest'
import { upTo } from '../../support/pipelines.ts'

const TURNS = 10

it('two busy loops get equal shares of a store that lets the event loop turn', async () => {
  const backend = memoryBackend()
  await using first = new Queue('first', { backend })
  await using second = new Queue('second', { backend })
  await Promise.all([first.size(), second.size()])
  let isOver = false
  const looping = [first, second].map(async (queue) => {
    while (!isOver) await queue.enqueue(1)
  })
  for (const _ of upTo(TURNS)) await new Promise((resolve) => setImmediate(resolve))
  isOver = true
  await Promise.all(looping)
  expect(Math.abs((await first.size()) - (await second.size()))).toBeLessThanOrEqual(2 * TURNS)
})

it('a store still answers after fake timers have dropped their callbacks', async () => {
  const queue = new Queue('q', { backend: memoryBackend() })
  await queue.size()
  await new Promise(setImmediate)
  const fake = vi.spyOn(process.getBuiltinModule('node:timers'), 'setImmediate').mockReturnValue(undefined)
  // The CommonJS build sees the fake without this call.
  syncBuiltinESMExports()
  await queue.enqueue(1).finally(() => {
    fake.mockRestore()
    syncBuiltinESMExports()
  })
  let hasTurned = false
  setImmediate(() => (hasTurned = true))
  while (!hasTurned) await queue.enqueue(2)
  expect(await queue.take()).toBe(1)
})
