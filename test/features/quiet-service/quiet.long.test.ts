/**
 * A worker that waits costs almost nothing.
 *
 *   ways.real-time.ts    each way to consume a queue, crossed with each reason to wait of `reasons.ts`
 *   others.real-time.ts  workflows, schedules, limits in a pipeline, and outcomes
 *   scene.ts             the producer and the two workers of one case
 *   site.real-time.ts    runs the cases of one group, and keeps their bill
 *   meters.ts            counts requests and connections on the wire
 *
 * All cases of a round wait side by side. The bounds grow with the time that has really passed, so a slow host cannot
 * exceed them.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { parseEtcd, parsePostgres, parseRedis, startMeter } from '../../support/quiet-service/meters.ts'
import { elapse, HANG_MS } from '../../support/real-time.ts'
import { inGroups } from '../../support/rig.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ETCD } from '../../support/sources/etcd/outage-store.ts'
import { POSTGRES } from '../../support/sources/postgres/operating/outage-store.ts'
import { REDIS } from '../../support/sources/redis/outage-store.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { OTHER_GROUPS } from './others.real-time.ts'
import { Site } from './site.real-time.ts'
import { QUEUE_GROUPS } from './ways.real-time.ts'

ignoreStalls()

const GROUPS = [...QUEUE_GROUPS, ...OTHER_GROUPS]
const ROOMY_POSTGRES = { ...POSTGRES, start: () => startPostgres({ settings: { max_connections: 1_000 } }) }

/** A call of gRPC is costly. On a busy host, one process cannot serve the workers of all groups in time. */
const ETCD_ROUNDS = [0, 1, 2, 3].map((round, _, { length }) => {
  const groups = GROUPS.filter(({ lacksEtcd }, index) => !lacksEtcd && index % length === round)
  return [`etcd, in round ${round + 1}`, ETCD, parseEtcd, groups] as const
})

const ROUNDS = [
  ['Redis', REDIS, parseRedis, GROUPS],
  ['PostgreSQL', ROOMY_POSTGRES, parsePostgres, GROUPS],
  ...ETCD_ROUNDS,
] as const

/** A wait begins with short pauses, such as those of `until` and of an outage. The count begins after them. */
const SETTLING_MS = 10_000
const COUNTED_MS = 6_000

const WORKERS = 2
/** The bound for one worker in one case. A poll every 200 ms exceeds it. */
const REQUESTS_PER_SECOND = 2
/** A few polls, renewals, probes and reports may fall into any span. */
const SPARE_REQUESTS = 10
/** The pools of PostgreSQL grow when calls coincide. */
const SPARE_CONNECTIONS = 4

describe.each(ROUNDS)('on %s', (_, store, parser, groups) => {
  const sites = groups.map((group, index) => new Site(group, `group${index}`))
  let stop = async () => {}

  beforeAll(async () => {
    const server = await store.start()
    const producer = store.backend(server.port)
    stop = async () => {
      await Promise.all(sites.map((site) => site.stop()))
      await producer.close()
      await server.stop()
    }
    await inGroups(sites, 6, async (site) => site.start(await startMeter(server.port, parser), store.backend, producer))
    await elapse(SETTLING_MS)
    await Promise.all(sites.map((site) => site.count(elapse(COUNTED_MS))))
  }, 4 * HANG_MS)

  afterAll(() => stop())

  const titled = sites.map((site) => [site.group.title, site] as const)

  it.concurrent.each(titled)('%s waits quietly for each reason, and wakes up afterwards', async (_, site) => {
    const { scenes, seconds, group } = site
    const maxRequests = WORKERS * (SPARE_REQUESTS + (REQUESTS_PER_SECOND + (group.pollsPerSecond ?? 0)) * seconds)
    const loud = [...scenes]
      .filter(([, scene]) => site.requestsOf(scene) > maxRequests)
      .map(([reason, scene]) => `${reason}: ${site.requestsOf(scene)} requests in ${seconds.toFixed(1)} s`)

    expect([...scenes.values()].flatMap(({ errors }) => errors)).toEqual([])
    expect(loud).toEqual([])
    // Pings and logins name no queue.
    expect(site.requests.length, 'all requests').toBeLessThanOrEqual(maxRequests * scenes.size)
    expect(site.connections, 'new connections').toBeLessThanOrEqual(SPARE_CONNECTIONS + seconds / 5)
    for (const [reason, scene] of scenes) expect(scene.seen, reason).not.toContain('last')
    await Promise.all([...scenes.values()].map((scene) => scene.endWait()))
  })

  it('has meters that can tell the queue of a request', () => {
    expect(sites.filter((site) => !site.hasMeteredAll).map(({ group }) => group.title)).toEqual([])
  })
})
