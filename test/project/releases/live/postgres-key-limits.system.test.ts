/** A process of 0.10.0 goes on through the migration that adds the limits of single keys. Its role gets no new grant. */
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { range } from '../../../../src/testing/conformance/wait.js'
import { startPostgres } from '../../../support/servers/postgres/server.js'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.js'
import { withOldSchema } from '../../../support/sources/postgres/operating/old-schema.js'
import { Rig } from '../../../support/sources/postgres/operating/rig.js'
import { Process } from './process.js'

ignorePostgresStalls()

const HOUR_MS = 3_600_000
const LAST_WITHOUT_LIMITS = 'd4b738d4'
const server = await startPostgres()
afterAll(() => server.stop())

/** The old process has stored twelve messages for each of the keys a, b and c. */
async function setUp(settings = {}) {
  const rig = new Rig(onTestFinished)
  const { schema } = rig
  const url = `${await withOldSchema(rig, server, LAST_WITHOUT_LIMITS)}?millraceSchema=${schema}`
  await server.query(`REVOKE EXECUTE ON ALL ROUTINES IN SCHEMA ${schema} FROM PUBLIC;
    GRANT EXECUTE ON ALL ROUTINES IN SCHEMA ${schema} TO ${schema}`)
  const old = new Process(LAST_WITHOUT_LIMITS, { url })
  await old.ask('call', 'jobs', 'configure', { perKey: { concurrency: 2 }, ...settings })
  await old.ask(
    'call',
    'jobs',
    'enqueueAll',
    range(36).map((n) => ({ payload: n, key: 'abc'[n % 3] })),
  )
  return { old, today: rig.client(server.url), schema }
}

/** Claims and acks as much as the limits allow. Fulfils with the keys of those messages. */
async function workOnce(by: Process): Promise<string> {
  const { claims } = await by.ask('drive', 'jobs', 'claim', { max: 99, leaseMs: HOUR_MS, take: false, consumer: 'c' })
  await by.ask(
    'drive',
    'jobs',
    'settle',
    claims.map(({ id, token }) => ({ kind: 'ack', id, token })),
  )
  return claims
    .map(({ key }) => key)
    .sort()
    .join('')
}

it.each([
  ['the concurrency of each key, which the server applies', {}, 'aaaabcc'],
  ['the numbers of the queue under a rate', { rate: { limit: 99, perMs: HOUR_MS, perKey: true } }, 'aabbcc'],
])('its claims follow %s', async (_, settings, keys) => {
  const { old, today } = await setUp(settings)
  expect(await workOnce(old)).toBe('aabbcc')
  await today.setKeyLimits('a', { concurrency: 4 })
  await today.setKeyLimits('b', { concurrency: 1 })
  expect([await workOnce(old), await workOnce(old)]).toEqual([keys, keys])

  await old.ask('call', 'jobs', 'configure', { perKey: { concurrency: 3 } })
  await old.ask('work', 'jobs', { concurrency: 5 })
  await expect.poll(() => today.stats()).toMatchObject({ ackedTotal: 36, limited: 0 })
  expect(await today.keyLimits('a')).toEqual({ concurrency: 4 })
})

it('removes the limits with their queue', async () => {
  const { old, today, schema } = await setUp()
  await today.setKeyLimits('a', { concurrency: 4 })
  await old.ask('call', 'jobs', 'remove', { force: true })
  expect(await server.query(`TABLE ${schema}.key_limits`)).toEqual([])
})
