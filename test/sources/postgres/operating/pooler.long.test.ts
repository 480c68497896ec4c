/** PgBouncer in transaction mode, with fewer connections to the server than it has clients. */

import { afterAll, expect, it, onTestFinished, vi } from 'vitest'
import { withoutPoll } from '../../../support/rig.ts'
import { startPgBouncer } from '../../../support/servers/postgres/pgbouncer.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import {
  changed,
  expectRefusal,
  expectToWork,
  hasListener,
  Rig,
} from '../../../support/sources/postgres/operating/rig.ts'
import { followed } from '../../../support/traffic.ts'
import { until } from '../../../support/wait.ts'
import { idleMember, nextWaits } from '../fleet/member.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

it('three clients create the schema and share a queue, and leave nothing in the sessions of the pooler', async () => {
  const rig = new Rig(onTestFinished)
  const { url } = await rig.use(startPgBouncer(server))
  const stateOf = `SELECT ARRAY(SELECT name FROM pg_settings WHERE source = 'session' AND setting <> reset_val AND name <> 'application_name'
    UNION SELECT name FROM pg_prepared_statements UNION SELECT pg_listening_channels()
    UNION SELECT locktype FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()) AS state`
  await expectToWork(...[1, 2, 3].map(() => rig.queue(rig.backend(url, { listenUrl: server.url }), {}, 'jobs')))
  const session = await rig.session(url)
  for (const _ of [1, 2]) expect((await session.query(stateOf)).rows).toEqual([{ state: [] }])
})

it('clients that share the sessions of the pooler each get their own large payloads', async () => {
  const rig = new Rig(onTestFinished)
  const { url } = await rig.use(startPgBouncer(server))
  const roundTrip = async (name: string): Promise<void> => {
    const queue = rig.queue(rig.backend(url, { listenUrl: server.url }), {}, name)
    for (const length of [50_000, 1, 5_000]) {
      await queue.enqueue(name.repeat(length))
      expect(await queue.take()).toBe(name.repeat(length))
    }
  }
  await Promise.all(['a', 'b', 'c'].map(roundTrip))
})

it('with listenUrl, a waiting worker needs no poll for the message of a transaction', async () => {
  const rig = new Rig(onTestFinished)
  const { url } = await rig.use(startPgBouncer(server))
  const queue = rig.queue(withoutPoll(rig.backend(url, { listenUrl: server.url })), {}, 'jobs')
  const worker = followed(queue)
  await until('the worker listens', () => hasListener(server))
  await queue.stats()
  const tx = await rig.session(url)
  await tx.query('BEGIN')
  await rig.client(url).enqueueWithin(tx, 'a', { id: 'a' })
  await tx.query('COMMIT')
  await expect.poll(() => worker.seen).toEqual(['a 1'])
})

it('with listenUrl, a message wakes one of three processes', async () => {
  const rig = new Rig(onTestFinished)
  const pooler = await rig.use(startPgBouncer(server))
  const join = () => idleMember(rig.backend(pooler.url, { listenUrl: server.url }))
  const members = [await join(), await join(), await join()]
  await rig.client(pooler.url).enqueue('a')
  expect(await nextWaits(members)).toEqual([0, 2_000, 100])
})

it('without listenUrl, a waiting worker finds a message by its poll, and the backend warns', async () => {
  const rig = new Rig(onTestFinished)
  const warn = vi.spyOn(process, 'emitWarning')
  const { url } = await rig.use(startPgBouncer(server))
  const worker = followed(rig.client(url))
  await expect.poll(() => String(warn.mock.calls)).toContain('listenUrl')
  await rig.client(url).enqueue('a', { id: 'a' })
  await expect.poll(() => worker.seen).toEqual(['a 1'])
})

it('a call waits while the pooler takes no more clients', async () => {
  const rig = new Rig(onTestFinished)
  const pooler = await rig.use(startPgBouncer(server, { max_client_conn: 1 }))
  const session = await rig.session(pooler.url)
  const enqueued = rig.client(pooler.url).enqueue('a')
  await expect.poll(pooler.log).toContain('no more connections allowed')
  await session.end()
  expect(await enqueued).toMatchObject({ status: 'enqueued' })
})

it.each([
  ['password', { password: 'not-s3cr3t' }, /authentication failed/],
  ['database', { pathname: 'shop' }, /no such database: shop/],
  ['parameter', { search: 'statement_timeout=1000' }, /unsupported startup parameter: statement_timeout/],
])('a %s that the pooler refuses is named', async (_, parts, cause) => {
  const rig = new Rig(onTestFinished)
  const { url } = await rig.use(startPgBouncer(server))
  await expectRefusal(rig.client(changed(url, parts)), cause)
})

it('in session mode, a waiting worker needs neither listenUrl nor a poll', async () => {
  const rig = new Rig(onTestFinished)
  const { url } = await rig.use(startPgBouncer(server, { pool_mode: 'session', default_pool_size: 10 }))
  const worker = followed(rig.queue(withoutPoll(rig.backend(url)), {}, 'jobs'))
  await until('the worker listens', () => hasListener(server))
  await rig.client(url).enqueue('a', { id: 'a' })
  await expect.poll(() => worker.seen).toEqual(['a 1'])
})
