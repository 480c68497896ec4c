/** What the conformance suite cannot see of the limits of one key on PostgreSQL: the migration, the rights, and the requests. */
import { dashboard } from 'millrace/http'
import { postgresSchema } from 'millrace/postgres'
import { afterAll, describe, expect, it, type MockInstance, onTestFinished, vi } from 'vitest'
import { REVISIONS } from '../../../src/sources/postgres/sql/schema.js'
import { all, range } from '../../../src/testing/conformance/wait.js'
import { millrace } from '../../support/cli/in-process.js'
import { DriverClient } from '../../support/driver-client.js'
import { startPostgres } from '../../support/servers/postgres/server.js'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.js'
import { withOldSchema } from '../../support/sources/postgres/operating/old-schema.js'
import { changed, expectToWork, Rig } from '../../support/sources/postgres/operating/rig.js'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

const IN_ORDER = { perKey: { concurrency: 1 } }
const RATE = { rate: { limit: 100, perMs: 3_600_000, perKey: true } }
const backlogOf = (...keys: string[]) => range(8).flatMap(() => keys.map((key) => ({ payload: 'x', key })))
const revisionIn = async ({ schema }: Rig) => (await server.query(`TABLE ${schema}.format`))[0].revision

describe('the schema of 0.10.0', () => {
  async function oldRig() {
    const rig = new Rig(onTestFinished)
    return { rig, serviceUrl: await withOldSchema(rig, server, 'd4b738d4') }
  }

  it('is migrated by setKeyLimits and not by a read, and keeps all its rows', async () => {
    const { rig } = await oldRig()
    const tables = ['messages', 'key_queues', 'history', 'inbox']
    // A migration may add columns, which are null.
    const rowsOf = (table: string) =>
      server.query(`SELECT json_strip_nulls(to_json(t))::text FROM ${rig.schema}.${table} t ORDER BY 1`)
    const rows = () => Promise.all(tables.map(rowsOf))
    const [queue, before] = [rig.client(server.url, IN_ORDER), await rows()]
    expect([await queue.keyLimits('a'), await all(queue.listKeyLimits()), await revisionIn(rig)]).toEqual([
      undefined,
      [],
      6,
    ])
    await queue.setKeyLimits('a', { concurrency: 3 })
    expect([await revisionIn(rig), await rows()]).toEqual([REVISIONS.length, before])
  })

  it('serves a role that cannot migrate. That role can set limits after the migration, without a restart or a grant', async () => {
    const { rig, serviceUrl } = await oldRig()
    const queue = rig.client(serviceUrl, IN_ORDER)
    await expectToWork(queue)
    await queue.enqueueAll(backlogOf('a'))
    const worker = new DriverClient(rig.backend(serviceUrl), 'jobs')
    expect(await worker.claim(9)).toHaveLength(1)
    await expect(queue.setKeyLimits('a', { concurrency: 3 })).rejects.toMatchObject({
      name: 'BackendError',
      message: expect.stringMatching(/^setKeyLimits needs a newer PostgreSQL schema.*postgresSchema\(\)/),
    })

    await server.query(postgresSchema(rig.schema))
    await queue.setKeyLimits('a', { concurrency: 3 })
    expect(await worker.claim(9)).toHaveLength(2)
    expect(await all(queue.listKeyLimits())).toEqual([{ key: 'a', limits: { concurrency: 3 } }])
  })

  it('lets such a role use the command, the dashboard and a copy', async () => {
    const { rig, serviceUrl } = await oldRig()
    const queue = rig.client(serviceUrl, IN_ORDER)
    await queue.enqueueAll(backlogOf('a'))
    const ops = dashboard({ backend: rig.backend(serviceUrl), authorize: () => true })
    onTestFinished(() => ops.close())
    for (const path of ['queues', 'queues/jobs/history', 'queues/jobs/key-limits'])
      expect((await ops.fetch(new Request(`http://localhost/${path}`))).status, path).toBe(200)

    const target = new Rig(onTestFinished)
    const [from, to] = [`${serviceUrl}?millraceSchema=${rig.schema}`, `${server.url}?millraceSchema=${target.schema}`]
    for (const words of [
      ['status', from],
      ['copy', from, to],
    ]) {
      const { code, err } = await millrace(...words)
      expect(code, err).toBe(0)
    }
    expect([await target.client(server.url).size(), await revisionIn(rig)]).toEqual([8, 6])
  })
})

describe.each([
  ['quick calls', IN_ORDER],
  ['exact calls', { ...IN_ORDER, ...RATE }],
])('in %s', (_, settings) => {
  async function workOnce(worker: DriverClient): Promise<number> {
    const claims = await worker.claim(2)
    await worker.driver.settle(
      claims.map(({ id, token }) => ({ kind: 'ack', id, token })),
      worker.token(),
    )
    return claims.length
  }

  it('a queue whose last limits are deleted does not open their table', async () => {
    const rig = new Rig(onTestFinished)
    const queue = rig.client(server.url, settings)
    for (const limits of [{ concurrency: 3 }, null]) await queue.setKeyLimits('a', limits)
    await server.query(`ALTER TABLE ${rig.schema}.key_limits RENAME TO hidden`)
    await queue.enqueueAll(backlogOf('a', 'b'))
    expect(await workOnce(new DriverClient(rig.backend(server.url), 'jobs'))).toBe(2)
  })

  it('limits add no request to a claim or an ack', async () => {
    const rig = new Rig(onTestFinished)
    const [queue, pool] = [rig.client(server.url, settings), rig.pool({ connectionString: server.url })]
    const spies: MockInstance[] = []
    pool.on('connect', (client) => spies.push(vi.spyOn(client, 'query')))
    const worker = new DriverClient(rig.backend(pool), 'jobs')
    await queue.enqueueAll(backlogOf('a', 'b'))
    async function countRequests(): Promise<number> {
      await workOnce(worker)
      for (const spy of spies) spy.mockClear()
      expect(await workOnce(worker)).toBe(2)
      // A notice, and the set-up of its connection, follow the answer to an ack. So they could fall into either count.
      return spies.flatMap(({ mock }) => mock.calls).filter(([{ text }]) => text.includes(rig.schema)).length
    }
    const without = await countRequests()
    expect(without).toBeGreaterThanOrEqual(2)
    await queue.setKeyLimits('a', { concurrency: 1 })
    expect(await countRequests()).toBe(without)
  })
})

it('a database in LATIN1 keeps the limits of any key, and lists them in the order of UTF-8', async () => {
  const rig = new Rig(onTestFinished)
  await server.query(`CREATE DATABASE latin ENCODING LATIN1 LOCALE 'C' TEMPLATE template0`)
  const backend = rig.backend(changed(server.url, { pathname: 'latin' }))
  const [queue, keys] = [rig.queue(backend, IN_ORDER, '📬'), ['a', 'é', '😀']]
  const entries = keys.map((key) => ({ key, limits: { concurrency: 2, rateLimits: { [key]: 1 } } }))
  for (const { key, limits } of entries) await queue.setKeyLimits(key, limits)
  await queue.enqueueAll(backlogOf(...keys))
  expect(await new DriverClient(backend, '📬').claim(99)).toHaveLength(6)
  expect([await queue.keyLimits('😀'), await all(queue.listKeyLimits())]).toEqual([entries[2].limits, entries])
})
