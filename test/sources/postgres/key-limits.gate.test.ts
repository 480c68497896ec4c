import { afterAll, describe, expect, it, type MockInstance, onTestFinished, vi } from 'vitest'
import { all, range } from '../../../conformance/wait.ts'
import { DriverClient } from '../../support/driver-client.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'
import { changed, Rig } from '../../support/sources/postgres/operating/rig.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

const IN_ORDER = { perKey: { concurrency: 1 } }
const RATE = { rate: { limit: 100, perMs: 3_600_000, perKey: true } }
const backlogOf = (...keys: string[]) => range(8).flatMap(() => keys.map((key) => ({ payload: 'x', key })))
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
