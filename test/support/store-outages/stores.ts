/** The backends with a server, for the tests of this folder that run on each. */
import { ETCD } from '../sources/etcd/outage-store.ts'
import { POSTGRES } from '../sources/postgres/operating/outage-store.ts'
import { REDIS } from '../sources/redis/outage-store.ts'
import type { Store } from './store.ts'

export const STORES: readonly (readonly [name: 'Redis' | 'etcd' | 'PostgreSQL', store: Store])[] = [
  ['Redis', REDIS],
  ['etcd', ETCD],
  ['PostgreSQL', POSTGRES],
]
