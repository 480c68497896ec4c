import { etcdBackend } from 'millrace/etcd'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'

export function backendOf(store: string, address: string) {
  if (store === 'sqlite') return sqliteBackend(address)
  if (store === 'postgres') return postgresBackend(address)
  if (store === 'redis') return redisBackend(address)
  return store === 'etcd' ? etcdBackend({ hosts: address }) : memoryBackend()
}
