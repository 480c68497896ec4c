/** The backends with a server, for the tests of this folder that run on each. */
import { ETCD } from '../sources/etcd/outage-store.js'
import { POSTGRES } from '../sources/postgres/operating/outage-store.js'
import { REDIS } from '../sources/redis/outage-store.js'
import type { Store } from './store.js'

export const STORES: readonly (readonly [name: 'Redis' | 'etcd' | 'PostgreSQL', store: Store])[] = [
  ['Redis', REDIS],
  ['etcd', ETCD],
  ['PostgreSQL', POSTGRES],
]
