/** PostgreSQL as it is hosted: each process shares its pool with an application, and reaches the server through PgBouncer. */
import assert from 'node:assert/strict'
import pg from 'pg'
import type { Target } from '../../support/campaign-target.ts'
import type { Random } from '../../support/random.ts'
import { pause } from '../../support/real-time.ts'
import { LOGIN, startHostedPooler } from '../../support/servers/postgres/hosted-pooler.ts'
import { startPgBouncer } from '../../support/servers/postgres/pgbouncer.ts'
import { postgresUrl, startPostgres } from '../../support/servers/postgres/server.ts'

export async function pooler() {
  const server = await startPostgres()
  await server.query('CREATE TABLE halves ()')
  const bouncer = await startPgBouncer(server, { default_pool_size: 8, admin_users: 'postgres' })
  const front = await startHostedPooler(Number(new URL(bouncer.url).port))

  async function sendErrors(random: Random): Promise<void> {
    for (let left = 20; left > 0; left--) {
      void front.failNext(random.pick([/CALL/, /CALL/, /COMMIT/, /SELECT/]), 'DbHandler exited')
      if (random.chance(0.3)) void front.failNext(LOGIN, 'Max client connections reached')
      await pause(random.below(200))
    }
  }

  async function between(begin: string, end: string, random: Random): Promise<void> {
    const admin = new pg.Client(new URL('pgbouncer', bouncer.url).href)
    let hasCrashed = false
    admin.on('error', () => (hasCrashed = true))
    try {
      await admin.connect()
      await admin.query(begin)
      await server.endSessions()
      await pause(500 + random.below(3_000))
      await admin.query(end)
    } catch (error) {
      // PgBouncer itself sometimes crashes after `KILL`: https://github.com/pgbouncer/pgbouncer/issues/1401
      // A supervisor would start it again, and the processes must keep every rule through that fault too.
      if (!hasCrashed) throw error
      await bouncer.restart()
    } finally {
      await admin.end()
    }
  }

  return {
    ports: [front.port, server.port],
    sharesPool: true,
    targetOf: (proxyOf: (port: number) => number): Target => ({
      kind: 'pool',
      url: Object.assign(new URL(bouncer.url), { port: proxyOf(front.port) }).href,
      listenUrl: postgresUrl({ port: proxyOf(server.port) }),
    }),
    faults: {
      'errors of the pooler': sendErrors,
      'pooler drops all': (random: Random) => between('KILL postgres', 'RESUME postgres', random),
      'pooler takes no client': (random: Random) => between('DISABLE postgres', 'ENABLE postgres', random),
      'server crash': () => server.restart(),
    },
    async stop(): Promise<void> {
      const halves = await server.query('TABLE halves')
      await Promise.all([front, bouncer, server].map((part) => part.stop()))
      assert.equal(halves.length, 0, 'a leaked transaction was committed')
    },
  }
}
