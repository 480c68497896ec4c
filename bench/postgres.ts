// PostgreSQL beside pg-boss, graphile-worker and DBOS, with a million messages, and under an open transaction.
// Words choose scenarios: `matrix`, `service`, `failing`, `durable`, `replies`, `depth` or `snapshot`, and more such as `'4 processes' '10 lanes'`.
// `--minutes 10` sets how long the transaction of `snapshot` stays open.
import { parseArgs } from 'node:util'
import { startPostgres } from '../test/support/servers/postgres/server.js'
import { installPeers, installServers } from './support/peers.js'
import { depthScenarios } from './support/postgres/depth.js'
import { rateScenarios, snapshotScenarios } from './support/postgres/rates.js'
import { reserveReleaseFolder } from './support/postgres/release.js'
import { replyScenario } from './support/postgres/replies.js'
import { serviceScenario } from './support/postgres/service.js'
import { Workers } from './support/postgres/workers.js'
import { runBench } from './support/runner.js'
import { chosen } from './support/trial.js'

const { values, positionals } = parseArgs({
  options: { minutes: { type: 'string', default: '1' } },
  allowPositionals: true,
})
const minutes = Number(values.minutes)
if (!(minutes > 0)) throw new Error('--minutes must be a number above 0')

installPeers()
installServers()
reserveReleaseFolder()
const server = await startPostgres({ settings: { fsync: 'on', full_page_writes: 'on', max_connections: 250 } })
const workers = await Workers.start(server)

await runBench({
  title: 'PostgreSQL',
  payload: '111 bytes of JSON',
  durability: 'each commit waits for fsync',
  packages: ['millrace', 'pg', 'pg-boss', 'graphile-worker', '@dbos-inc/dbos-sdk'],
  notes: [
    `PostgreSQL ${await server.version()}. A proxy delays each request of a worker by 1 ms. Lanes count for each process.`,
    'pg-boss fetches and completes one job for each lane at once, without its polling interval.',
    'Millrace with prefetch and graphile-worker with batches hold twice as many jobs as they have lanes, and one more.',
    'The caller of DBOS runs the function itself, without a queue. An operation of a durable function is a step.',
  ],
  rounds: 3,
  scenarios: chosen(
    [
      ...rateScenarios(workers),
      serviceScenario(workers),
      replyScenario(server),
      ...depthScenarios(server),
      ...snapshotScenarios(workers, minutes),
    ],
    positionals,
  ),
})
await workers.close()
await server.stop()
