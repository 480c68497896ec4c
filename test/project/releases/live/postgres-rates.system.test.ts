/** A process of 0.13.0 applies a rate by itself, and today's process leaves that to the server. Both share one queue. */
import { postgresSchema } from 'millrace/postgres'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { range } from '../../../../src/testing/conformance/wait.js'
import { TODAY } from '../../../support/releases/versions.js'
import { startPostgres } from '../../../support/servers/postgres/server.js'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.js'
import { withOldSchema } from '../../../support/sources/postgres/operating/old-schema.js'
import { Rig } from '../../../support/sources/postgres/operating/rig.js'
import { Process } from './process.js'

ignorePostgresStalls()

const HOUR_MS = 3_600_000
const LAST_WITH_OWN_RATES = 'bfeafa80'
const server = await startPostgres()
afterAll(() => server.stop())

/** The role of the processes cannot migrate, and gets no new grant. */
async function setUp(settings) {
  const rig = new Rig(onTestFinished)
  const { schema } = rig
  const url = `${await withOldSchema(rig, server, LAST_WITH_OWN_RATES)}?millraceSchema=${schema}`
  await server.query(`REVOKE EXECUTE ON ALL ROUTINES IN SCHEMA ${schema} FROM PUBLIC;
    GRANT EXECUTE ON ALL ROUTINES IN SCHEMA ${schema} TO ${schema}`)
  const [old, today] = [new Process(LAST_WITH_OWN_RATES, { url }), new Process(TODAY, { url })]
  await old.ask('call', 'jobs', 'configure', settings)
  return { old, today, schema, migrate: () => server.query(postgresSchema(schema)) }
}

function add(by: Process, count: number) {
  const entries = range(count).map((payload) => ({ payload, key: 'k' }))
  return by.ask('call', 'jobs', 'enqueueAll', entries)
}

/** Claims and acks. Fulfils with the server's time of each start. */
async function workOnce(by: Process, max: number): Promise<number[]> {
  const { claims } = await by.ask('drive', 'jobs', 'claim', { max, leaseMs: HOUR_MS, take: false, consumer: 'c' })
  const acks = claims.map(({ id, token }) => ({ kind: 'ack', id, token }))
  if (acks.length > 0) await by.ask('drive', 'jobs', 'settle', acks)
  return claims.map(({ leaseExpiresAt }) => leaseExpiresAt - HOUR_MS)
}

describe.each([
  ['the queue', false],
  ['each key', true],
])('a rate of %s', (_, perKey) => {
  it('counts the starts of both releases, through the migration and through changes by either', async () => {
    const hourly = (limit) => ({ rate: { limit, perMs: HOUR_MS, perKey } })
    const { old, today, migrate } = await setUp(hourly(9))
    const counts = (...turns: [Process, number][]) =>
      turns.reduce(async (before, turn) => [...(await before), (await workOnce(...turn)).length], [])
    await add(old, 20)
    expect(await counts([old, 1], [today, 1])).toEqual([1, 1])
    await migrate()
    await add(today, 20)
    expect(await counts([old, 1], [today, 1], [today, 2], [old, 1], [today, 9], [old, 9])).toEqual([1, 1, 2, 1, 2, 0])
    await old.ask('call', 'jobs', 'configure', hourly(12))
    expect(await counts([today, 9], [old, 9])).toEqual([3, 0])
    await today.ask('call', 'jobs', 'configure', hourly(14))
    expect(await counts([old, 9], [today, 9])).toEqual([2, 0])
    await old.ask('call', 'jobs', 'configure', { rate: null })
    expect(await counts([today, 9])).toEqual([9])
  })

  it('lets no window have too many starts while both releases race', async () => {
    const [limit, perMs] = [3, 100]
    const { old, today, migrate } = await setUp({ rate: { limit, perMs, perKey } })
    await migrate()
    const starts: number[] = []
    const race = async (by: Process) => {
      for (let own = 0; own < 12; ) {
        await add(by, 1)
        const found = await workOnce(by, 2)
        own += found.length
        starts.push(...found)
      }
    }
    await Promise.all([race(old), race(today)])
    starts.sort((a, b) => a - b)
    expect(Math.min(...starts.slice(limit).map((at, index) => at - starts[index]))).toBeGreaterThanOrEqual(perMs)
  })
})

it('a process of 0.13.0 can use an id again at once in a queue without outcomes', async () => {
  const { old, schema, migrate } = await setUp({ retention: { outcomesMs: 0 } })
  await migrate()
  for (const _ of range(3)) {
    expect(await old.ask('call', 'jobs', 'enqueue', 'a', { id: 'a' })).toMatchObject({ status: 'enqueued' })
    expect(await workOnce(old, 1)).toHaveLength(1)
    expect(await server.query(`SELECT FROM ${schema}.messages WHERE queue = 'jobs'`)).toEqual([])
  }
})
