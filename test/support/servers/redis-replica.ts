/** How far a replica of Redis has come. */
import { randomUUID } from 'node:crypto'
import { HANG_MS } from '../real-time.ts'
import { until } from '../wait.ts'
import type { RedisServer } from './redis-server.ts'

export async function isReplica(server: RedisServer): Promise<boolean> {
  const info = String(await server.command('INFO', 'replication').catch(() => ''))
  return info.includes('role:slave') && info.includes('master_link_status:up')
}

/**
 * Fulfils when the replica receives the master's writes. After each full sync, the master may hold its writes back for a second,
 * until the replica has reported. A failover would lose these writes. In a cluster, `hashTag` must name a slot of the master.
 */
export async function untilFollowing(replica: RedisServer, master: RedisServer, hashTag = 'probe'): Promise<void> {
  await until('the replica is in touch', () => isReplica(replica))
  const probe = `{${hashTag}}${randomUUID()}`
  await master.command('SET', probe, 1)
  // A replica in a cluster would redirect EXISTS to its master.
  await until('the replica follows', async () => String(await replica.command('KEYS', probe).catch(String)) === probe)
  await master.command('DEL', probe)
}

/** Holds the master's writes back, and acts when the replica has all earlier ones. The writes go on after the act. */
export async function withoutLag(replica: RedisServer, master: RedisServer, act: () => Promise<void>): Promise<void> {
  const offsetOf = (server: RedisServer) => numberInInfo(server, 'master_repl_offset')
  await master.command('CLIENT', 'PAUSE', HANG_MS, 'WRITE')
  const written = await offsetOf(master)
  await until('the replica has all writes', async () => (await offsetOf(replica)) >= written)
  await act()
  await master.command('CLIENT', 'UNPAUSE')
}

/** A number of the server's `INFO`, or `NaN` while the server does not answer. */
export async function numberInInfo(server: RedisServer, name: string): Promise<number> {
  const info = String(await server.command('INFO').catch(() => ''))
  return Number(new RegExp(`${name}:(\\d+)`).exec(info)?.[1])
}
