import { Redis } from 'ioredis'
import { Redis as Redis6 } from 'ioredis6'
import { startSentinel } from '../support/servers/redis-sentinel.js'
import { sampled } from '../support/share.js'
import { redisConformance } from './redis/conformance.js'

// A busy machine must not cause a failover, which could lose messages.
const sentinel = await startSentinel({ downAfterMs: 60_000 })
// Tests the second supported major version of the client.
const target = new Redis6({ ...sentinel.options, lazyConnect: true } as never)

// Sentinel only finds the server, so a small share is enough. A single server runs the whole suite.
redisConformance(
  'redis by Sentinel',
  { target, client: new Redis(sentinel.options), stop: () => sentinel.stop() },
  sampled({ first: 0, every: 20 }),
)
