import type { Cluster, Redis } from 'ioredis'
import type { Cluster as Cluster5, Redis as Redis5 } from 'ioredis5'
import type { RedisTarget } from 'millrace/redis'
import { expectTypeOf, it } from 'vitest'

it('redisBackend takes the clients of ioredis 5 and 6', () => {
  expectTypeOf<Redis | Cluster | Redis5 | Cluster5>().toExtend<RedisTarget>()
})
