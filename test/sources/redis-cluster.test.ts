import { Cluster } from 'ioredis'
import { startCluster } from '../support/servers/redis-cluster.js'
import { sampled } from '../support/share.js'
import { redisConformance } from './redis/conformance.js'

const cluster = await startCluster()
const client = new Cluster([...cluster.nodes])

// The tests with Sentinel run another share. A single server runs the whole suite.
redisConformance(
  'redis cluster',
  { target: client, client, stop: () => cluster.stop() },
  sampled({ first: 1, every: 10 }),
)
