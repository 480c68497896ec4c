/** The outage suite, part four: a server that is disturbed while consumers work. */
import { describe, expect, it } from 'vitest'
import { elapse } from '../../support/real-time.ts'
import { startPgBouncer } from '../../support/servers/postgres/pgbouncer.ts'
import { postgresUrl, startPostgres } from '../../support/servers/postgres/server.ts'
import { startPostgresService } from '../../support/servers/postgres/service.ts'
import { ETCD } from '../../support/sources/etcd/outage-store.ts'
import { POSTGRES } from '../../support/sources/postgres/operating/outage-store.ts'
import { Rig } from '../../support/sources/postgres/operating/rig.ts'
import { REDIS } from '../../support/sources/redis/outage-store.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { OutageRig, type Server, type Store } from '../../support/store-outages/store.ts'
import { expectAllOnce } from '../../support/traffic.real-time.ts'

ignoreStalls()

/** A test calls `disturb` after each pause of `everyMs`. It stops after `most` calls, so that a slow machine can recover. */
type Disturbance<S> = readonly [title: string, everyMs: number, most: number, disturb: (server: S) => Promise<unknown>]

const DISTURBANCES: readonly Disturbance<Server>[] = [
  ['is killed and started again', 800, 5, (server) => server.restart()],
  [
    'freezes for 4 s',
    500,
    1,
    async (server) => {
      server.freeze()
      await elapse(4_000)
      server.thaw()
    },
  ],
]

/** Registers the tests, each with a server of its own. `disturbances` are those that only this kind of server has. */
function describeUnderLoad<S extends Server>(
  name: string,
  store: Store<S>,
  disturbances: readonly Disturbance<S>[],
): void {
  describe(`${name} under load`, () => {
    it.concurrent.for([...DISTURBANCES, ...disturbances])(
      'delivers each message once, although it %s',
      async ([, everyMs, most, disturb], { onTestFinished }) => {
        const rig = new OutageRig(store, onTestFinished)
        const server = await rig.server()
        const count = store.load / 2
        const work = { count, betweenMs: 2_000 / count }
        await expectAllOnce(rig.rivalsAt(server), () => disturb(server), { everyMs, most, ...work })
      },
    )
  })
}

describeUnderLoad('Redis', REDIS, [
  ['forgets its scripts', 20, Number.POSITIVE_INFINITY, (server) => server.command('SCRIPT', 'FLUSH')],
  ['disconnects the clients for commands', 100, 30, (server) => server.command('CLIENT', 'KILL', 'TYPE', 'normal')],
  ['disconnects the clients for hints', 100, 30, (server) => server.command('CLIENT', 'KILL', 'TYPE', 'pubsub')],
])

describeUnderLoad('etcd', ETCD, [
  ['compacts its old revisions', 100, Number.POSITIVE_INFINITY, ({ gateway }) => gateway.compact()],
])

describeUnderLoad('PostgreSQL', POSTGRES, [
  ['shuts down and starts again', 800, 2, (server) => server.shutDown().then(() => server.restart())],
  ['ends all sessions', 300, 10, (server) => server.endSessions()],
])

describe('PostgreSQL behind another address', () => {
  it('handles each message once when a synchronous standby replaces the primary', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const service = await rig.use(startPostgresService())
    const standby = await service.addSynchronousStandby()
    const queues = [1, 2, 3].map(() => rig.client(postgresUrl(service)))
    await Promise.all(queues.map((queue) => queue.stats()))
    await expectAllOnce(queues, () => service.failOver(standby), { everyMs: 300, most: 1, count: 60, betweenMs: 10 })
    expect(service.primary).toBe(standby)
  })

  it('each message is handled once while the server behind the pooler crashes', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const own = await rig.use(startPostgres())
    const { url } = await rig.use(startPgBouncer(own))
    const queues = [1, 2].map(() => rig.client(url))
    await expectAllOnce(queues, () => own.restart(), { everyMs: 200, most: 1, count: 40, betweenMs: 10 })
  })
})
