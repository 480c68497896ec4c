import { Cluster } from 'ioredis'
import { afterAll, describe } from 'vitest'
import { startCluster } from '../../support/servers/redis-cluster.js'
import { startSentinel } from '../../support/servers/redis-sentinel.js'
import { fleetCases } from './fleet.js'

const [cluster, sentinel] = await Promise.all([startCluster(), startSentinel({ downAfterMs: 600_000 })])
const client = new Cluster([...cluster.nodes])
afterAll(() => Promise.all([client.disconnect(), cluster.stop(), sentinel.stop()]))

describe('a cluster', () => fleetCases(client, (key) => cluster.nodeOf(key)))
describe('a master behind Sentinel', () => fleetCases(sentinel.options, async () => sentinel.master))
