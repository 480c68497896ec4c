import { Cluster } from 'ioredis'
import { startCluster } from '../../support/servers/redis-cluster.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { redisConformance } from './redis.ts'
import type { Filter } from './runner.ts'

ignoreStalls()

/**
 * The script and the engine are those of a single server, and so is all that waits for time. A cluster differs in two ways:
 *
 * - A call must keep to the keys of one slot. The part `driver` sends each verb, and the first pattern finds calls on several queues.
 * - A hint may come from another node, and the script cannot count its receivers. The second pattern finds waits for a hint.
 */
const CAN_DIFFER: Filter = ({ part, title, waits }) =>
  !waits &&
  (part === 'driver' ||
    /forward|copies|queues|topic|group|publish|remov|a request|requester/.test(title) ||
    /waiting consumer|arrives|wakes|waits? for (an|the|one)|aborts the signal/.test(title))

const cluster = await startCluster()
const client = new Cluster([...cluster.nodes])

redisConformance('redis cluster', { target: client, client, stop: () => cluster.stop() }, CAN_DIFFER)
