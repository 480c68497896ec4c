/** The page and the routes are the same on each store, so `once.long.test.ts` plays only SQLite. */
import { describe } from 'vitest'
import { QUEUE_SCENES } from '../support/page/scenes/queues.ts'
import { onRedisCluster, onServer } from '../support/page/stores.ts'
import { serve } from '../support/page/tab.real-time.ts'
import { ALL_SCENES, inExpress, testOnce } from './once.real-time.ts'

describe('on Redis, mounted in Express', () => testOnce(() => onServer('Redis'), ALL_SCENES, inExpress))
describe('on etcd', () => testOnce(() => onServer('etcd'), QUEUE_SCENES, serve))
describe('on Redis Cluster', () => testOnce(onRedisCluster, QUEUE_SCENES, serve))
