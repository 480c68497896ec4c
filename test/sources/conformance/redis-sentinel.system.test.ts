import { Redis } from 'ioredis'
import { Redis as Redis6 } from 'ioredis6'
import { startSentinel } from '../../support/servers/redis-sentinel.js'

import { redisConformance } from './redis.js'

// A busy machine must not cause a failover, which could lose messages.
const sentinel = await startSentinel({ downAfterMs: 60_000 })
// Tests the second supported major version of the client.
const target = new Redis6({ ...sentinel.options, lazyConnect: true } as never)

redisConformance('redis by Sentinel', { target, client: new Redis(sentinel.options), stop: () => sentinel.stop() })
