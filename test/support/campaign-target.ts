/** The address of a store as plain data, so that it can travel to another process. */
import { Cluster, type NatMap, type RedisOptions } from 'ioredis'
import type { Backend } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import pg from 'pg'

export type Target =
  | { readonly kind: 'sqlite'; readonly path: string }
  | { readonly kind: 'redis'; readonly options: RedisOptions }
  | { readonly kind: 'cluster'; readonly natMap: NatMap }
  | { readonly kind: 'etcd'; readonly hosts: string[] }
  | { readonly kind: 'postgres'; readonly url: string }
  | { readonly kind: 'pool'; readonly url: string; readonly listenUrl: string }

/** Puts all queues on one node of a cluster, so that a message can be forwarded and a workflow can run. */
export const HASH_TAG = 'campaign'

export function backendOf(target: Target): Backend {
  switch (target.kind) {
    case 'sqlite':
      return sqliteBackend(target.path)
    case 'redis':
      return redisBackend(target.options)
    case 'cluster': {
      const { natMap } = target
      return redisBackend(new Cluster(Object.values(natMap), { natMap, lazyConnect: true }), { hashTag: HASH_TAG })
    }
    case 'etcd':
      return etcdBackend({ hosts: target.hosts })
    case 'postgres':
      return postgresBackend(target.url)
    case 'pool': {
      const pool = new pg.Pool({ connectionString: target.url, max: 4, allowExitOnIdle: true })
      process.on('SIGUSR2', () => pool.query('BEGIN; INSERT INTO halves DEFAULT VALUES').catch(() => {}))
      return postgresBackend(pool, { listenUrl: target.listenUrl })
    }
  }
}
