import { json, Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { sqliteBackend } from 'millrace/sqlite'
import { expect, it } from 'vitest'

const NO_TRANSACTION = { query: () => Promise.reject(new Error('the batch has reached the database')) }

it.each([
  ['enqueueAll', 'maxBatchBytes', 1_000, 135],
  ['enqueueAll', 'maxBatch', 10_001, 0],
  ['enqueueAllWithin', 'maxBatchBytes', 1_000, 135],
] as const)('%s stops encoding when a batch passes %s', async (method, limit, length, needed) => {
  const encoded = new Uint8Array(500_000)
  let calls = 0
  const encode = () => {
    calls += 1
    return encoded
  }
  const backend = method === 'enqueueAll' ? sqliteBackend(':memory:') : postgresBackend('postgres://127.0.0.1/unused')
  await using queue = new Queue('q', { backend, codec: { ...json(), encode } })
  const entries = Array.from({ length }, (_, payload) => ({ payload }))
  const storing = method === 'enqueueAll' ? queue.enqueueAll(entries) : queue.enqueueAllWithin(NO_TRANSACTION, entries)
  await expect(storing).rejects.toMatchObject({ name: 'LimitError', limit })
  expect(calls).toBe(needed)
})
