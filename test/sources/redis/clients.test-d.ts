import type { Cluster, Redis } from 'ioredis'
import type { Cluster as Cluster6, Redis as Redis6 } from 'ioredis6'
import type { RedisTarget } from 'millrace/redis'
import { expectTypeOf, it } from 'vitest'

it('redisBackend takes the clients of ioredis 5 and 6', () => {
  expectTypeOf<Redis | Cluster | Redis6 | Cluster6>().toExtend<RedisTarget>()
})
