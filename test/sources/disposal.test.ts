import { ClosedError, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { faultyBackend } from 'millrace/testing'
import { expect, it } from 'vitest'

// A backend connects at its first use, so none of these needs a server.
it.each([
  ['memory', () => memoryBackend()],
  ['SQLite', () => sqliteBackend(':memory:')],
  ['Redis', () => redisBackend('redis://127.0.0.1:1')],
  ['PostgreSQL', () => postgresBackend('postgres://127.0.0.1:1/none')],
  ['etcd', () => etcdBackend({ hosts: '127.0.0.1:1' })],
  ['faulty', () => faultyBackend(memoryBackend())],
])('await using closes a %s backend, and its queues', async (_, make) => {
  let queue: Queue
  {
    await using backend = make()
    queue = new Queue('jobs', { backend })
  }
  await expect(queue.enqueue(1)).rejects.toThrow(ClosedError)
})
