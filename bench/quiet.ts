/**
 * The requests and connections of waiting workers, for each way to consume and each reason to wait.
 *
 * Words choose the stores, as in `quiet redis`. The bench fails if a worker ends, does not wait, or does not wake up afterwards.
 *
 *   quiet/ways.ts    each way to consume a queue, crossed with each reason to wait of `reasons.ts`
 *   quiet/others.ts  workflows, schedules, limits in a pipeline, and outcomes
 *   quiet/scene.ts   the producer and the two workers of one case
 *   quiet/site.ts    runs the cases of one group, and keeps their bill
 */
import { elapse } from '../test/support/real-time.ts'
import { startMeter } from '../test/support/servers/meters.ts'
import { headerOf } from './support/header.ts'
import { type MeteredStore, STORE_NAMES, STORES } from './support/metered-stores.ts'
import { installServers } from './support/peers.ts'
import { OTHER_GROUPS } from './support/quiet/others.ts'
import type { Group } from './support/quiet/scene.ts'
import { Site } from './support/quiet/site.ts'
import { QUEUE_GROUPS } from './support/quiet/ways.ts'
import { formatTable } from './support/report.ts'
import { chosenOf, refuseUnknown, scaled } from './support/trial.ts'

const GROUPS = [...QUEUE_GROUPS, ...OTHER_GROUPS]
/** The groups that wait side by side. One process cannot serve the workers of all in time. */
const GROUPS_IN_A_ROUND = 12

/** A wait begins with short pauses, such as those of `until` and of an outage. The count begins after them. */
const SETTLING_MS = scaled(10_000)
const COUNTED_MS = scaled(6_000)

const WORKERS = 2
/** The goal for one worker in one case. A poll every 200 ms misses it. */
const REQUESTS_PER_SECOND = 2
/** A few polls, renewals, probes and reports may fall into any span. */
const SPARE_REQUESTS = 10
/** The pools of PostgreSQL grow when calls coincide. */
const SPARE_CONNECTIONS = 4

function rowOf(site: Site): string[] {
  const { scenes, seconds, group, connections } = site
  const maxRequests = WORKERS * (SPARE_REQUESTS + (REQUESTS_PER_SECOND + (group.pollsPerSecond ?? 0)) * seconds)
  const counts = [...scenes].map(([reason, scene]) => ({ reason, count: site.requestsOf(scene) }))
  const { reason, count } = counts.reduce((one, other) => (other.count > one.count ? other : one))
  // Pings and logins name no queue.
  const isQuiet =
    count <= maxRequests &&
    site.requests.length <= maxRequests * scenes.size &&
    connections <= SPARE_CONNECTIONS + seconds / 5
  const figures = [count, maxRequests, site.requests.length, connections].map((figure) => figure.toFixed(0))
  return [group.title, ...figures, reason, isQuiet ? '' : 'MISSED']
}

async function playRound(store: MeteredStore, groups: readonly Group[]): Promise<string[][]> {
  const server = await store.start()
  const producer = store.backendAt(server.port)
  const sites = groups.map((group, index) => new Site(group, `group${index}`))
  try {
    for (const site of sites) await site.start(await startMeter(server.port, store.parser), store.backendAt, producer)
    await elapse(SETTLING_MS)
    await Promise.all(sites.map((site) => site.count(elapse(COUNTED_MS))))
    await Promise.all(sites.map((site) => site.wake()))
    return sites.map(rowOf)
  } finally {
    await Promise.all(sites.map((site) => site.stop()))
    await producer.close()
    await server.stop()
  }
}

const words = process.argv.slice(2)
refuseUnknown(words, STORE_NAMES)
installServers()
console.log(
  headerOf({
    title: `The requests of ${WORKERS} waiting workers in ${COUNTED_MS} ms`,
    payload: 'a short string',
    durability: 'no commit waits for a disk',
    packages: ['millrace'],
    notes: ['Each row shows the reason to wait that has cost the most requests.'],
    scenarios: [],
  }),
)
for (const name of chosenOf(words, STORE_NAMES)) {
  const groups = GROUPS.filter(({ lacksEtcd }) => name !== 'etcd' || !lacksEtcd)
  const rows = [['', 'most requests', 'goal', 'of all reasons', 'new connections', 'reason', '']]
  while (groups.length > 0) rows.push(...(await playRound(STORES[name], groups.splice(0, GROUPS_IN_A_ROUND))))
  console.log(`\n## ${name}\n\n${formatTable(rows)}`)
}
