/**
 * Reads from `INFO` how much memory the server has left, whether it persists its data, and whether it evicts keys.
 * `RedisBackend.readSpace()` returns the result, which `queue.diagnose()` uses.
 */
import type { StoreSpace } from '../../../contract/driver/space.ts'
import type { RedisClient } from '../client.ts'
import { evictionIn } from './eviction.ts'
import { infoOf } from './server-check.ts'

/** Returns the memory figures of the server. In a cluster, returns those of the fullest master. */
export async function spaceOf(client: RedisClient): Promise<StoreSpace | undefined> {
  const servers = client.nodes?.('master') ?? [client]
  const infos = await Promise.all(servers.map(infoOf))
  const spaces = infos.flatMap((info) => spaceIn(info) ?? [])
  return spaces.sort((one, other) => one.freeBytes / one.maxBytes - other.freeBytes / other.maxBytes)[0]
}

function spaceIn(info: string): StoreSpace | undefined {
  const field = (name: string): number => Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(info)?.[1] ?? 0)
  // The buffers for replicas and for the append-only file do not count towards `maxmemory`.
  const usedBytes = field('used_memory') - field('mem_not_counted_for_evict')
  const { maxBytes, ...words } = field('maxmemory')
    ? { maxBytes: field('maxmemory'), limit: 'maxmemory', remedy: 'raise maxmemory' }
    : { maxBytes: field('total_system_memory'), limit: 'the memory of its host', remedy: 'add memory' }
  // A replica counts as persistence too, because a hosted Redis often has one instead of an append-only file.
  const isVolatile = /^aof_enabled:0/m.test(info) && field('connected_slaves') === 0
  const persistence = isVolatile && { howToPersist: 'Set appendonly yes in Redis, or give it a replica.' }
  const eviction = evictionIn(info)?.takesMessages === false && {
    howToStopEviction: 'Set maxmemory-policy noeviction in Redis, and give a cache its own server.',
  }
  const freeBytes = maxBytes - usedBytes
  return maxBytes > 0 ? { ...words, ...persistence, ...eviction, maxBytes, usedBytes, freeBytes } : undefined
}
