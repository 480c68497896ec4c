/** Calls that would lose data or stall work are refused before any write. */
import { json, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { served } from '../support/http/client.ts'
import { memoryQueue } from '../support/queues.ts'

const YEAR_MS = 365 * 86_400_000

it('delayMs refuses an instant, and takes a duration of any usual length', async () => {
  const { queue } = memoryQueue()
  await expect(queue.enqueue('a', { delayMs: Date.now() + 1_000 })).rejects.toThrow('subtract Date.now()')
  for (const years of [1, 50, 100]) await queue.enqueue('a', { delayMs: years * YEAR_MS })
  expect(await queue.stats()).toMatchObject({ delayed: 3 })
})

it('a queue with a history refuses maxDead: 0, whichever comes first', async () => {
  const [history, retention] = [{}, { maxDead: 0 }]
  const refusal = { name: 'InvalidOptionError', field: 'retention.maxDead' }
  expect(() => new Queue('q', { backend: memoryBackend(), history, retention })).toThrow('retention.maxDead')
  await expect(memoryQueue({ history }).queue.configure({ retention })).rejects.toMatchObject(refusal)
  await expect(memoryQueue({ retention }).queue.configure({ history })).rejects.toMatchObject(refusal)
})

it('serve takes a push from a program or an allowed page, but not from a form of another site', async () => {
  const { queue } = memoryQueue()
  const { call } = await served(queue, { allowOrigins: ['https://app.example'] })
  const statusFor = async (headers) => (await call('push', { payload: 1 }, headers)).status
  expect(await statusFor({ origin: 'https://other.example', 'content-type': 'text/plain' })).toBe(403)
  expect(await queue.size()).toBe(0)
  for (const headers of [{}, { origin: 'https://app.example' }]) await statusFor(headers)
  expect(await queue.size()).toBe(2)
})

it('a start with a codec that gives other bytes each time tells a repeat from a conflict', async () => {
  let nonce = 0
  const codec = { name: 'salted', encode: (v) => json().encode([++nonce, v]), decode: (b) => json().decode(b)[1] }
  await using flow = new Workflow('order', { backend: memoryBackend(), codec })
  const statusOf = async (input) => (await flow.start(input, { id: 'r' })).status
  expect([await statusOf('a'), await statusOf('a'), await statusOf('b')]).toEqual(['enqueued', 'duplicate', 'conflict'])
})
