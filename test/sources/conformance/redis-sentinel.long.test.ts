import { Redis } from 'ioredis'
import { Redis as Redis5 } from 'ioredis5'
import { startSentinel } from '../../support/servers/redis-sentinel.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { redisConformance } from './redis.ts'
import type { Filter } from './runner.ts'

ignoreStalls()

/**
 * The master is a single server, so only the client can differ:
 *
 * - Another version of ioredis writes the arguments and reads the replies. The part `driver` sends each verb, and the first pattern
 *   finds unusual values.
 * - Each connection asks a sentinel first, and each reply waits two ticks. The second pattern finds hints and closes, which race with that.
 */
const CAN_DIFFER: Filter = ({ part, title, waits }) =>
  !waits &&
  (part === 'driver' ||
    /byte string|bytes|JSON value|unchanged/.test(title) ||
    /waiting consumer|arrives|wakes|waits? for (an|the|one)|aborts the signal|clos(e|ing)/.test(title))

const sentinel = await startSentinel()
// Tests the second supported major version of the client.
const target = new Redis5({ ...sentinel.options, lazyConnect: true } as never)

redisConformance(
  'redis by Sentinel',
  { target, client: new Redis(sentinel.options), stop: () => sentinel.stop() },
  CAN_DIFFER,
)
