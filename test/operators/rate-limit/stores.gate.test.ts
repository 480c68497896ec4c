/** What the conformance suite cannot see of a stored limit: its expiry, a clock that jumps back, and its transactions. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Sqlite from 'better-sqlite3'
import type { Backend } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { afterAll, describe, expect, it } from 'vitest'
import { onDriver } from '../../../src/diagnosis/open.ts'
import { upTo } from '../../support/pipelines.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const HOUR_MS = 3_600_000
const [redis, postgres] = await Promise.all([
  startRedis(),
  startPostgres({ settings: { default_transaction_isolation: 'serializable' } }),
])
afterAll(() => Promise.all([redis.stop(), postgres.stop()]))
const file = join(mkdtempSync(join(tmpdir(), 'millrace-limit-')), 'x.db')
const book = (backend: Backend, key: string, request: object) =>
  onDriver(backend, '@limit/api', (driver) => driver.book(key, request))

function inSqlite(sql: string): unknown[] {
  const database = new Sqlite(file)
  const rows = database.prepare(sql).all()
  database.close()
  return rows
}

describe('an idle key expires', () => {
  it.each([
    ['SQLite', sqliteBackend(file), inSqlite, 'millrace_bookings', 'expiresAt'],
    ['PostgreSQL', postgresBackend(postgres.url), (sql) => postgres.query(sql), 'millrace.bookings', 'expires_at'],
  ])('on %s', async (_, backend, query, table, expiry) => {
    await book(backend, 'idle', { cooldownMs: HOUR_MS })
    await book(backend, 'cooling', { cooldownMs: 3 * HOUR_MS })
    await query(`UPDATE ${table} SET ${expiry} = ${expiry} - ${2 * HOUR_MS} RETURNING key`)
    await book(backend, 'new', { cooldownMs: HOUR_MS })
    await book(backend, 'only read', {})
    expect(await query(`SELECT key FROM ${table} ORDER BY key`)).toEqual([{ key: 'cooling' }, { key: 'new' }])
  })

  it('on Redis', async () => {
    await book(redisBackend(redis.url), 'idle', { cooldownMs: 3 * HOUR_MS })
    await book(redisBackend(redis.url), 'only read', {})
    const leftMs = Number(await redis.command('PTTL', 'millrace:{@limit/api}:bookings/idle'))
    expect([Math.round(leftMs / HOUR_MS), await redis.command('DBSIZE')]).toEqual([3, 1])
  })
})

const REWRITE = `local all = { cmsgpack.unpack(redis.call('GET', KEYS[1])) }
all[1] = all[1] + ARGV[1]; return redis.call('SET', KEYS[1], cmsgpack.pack(unpack(all)))`

it.each([
  [
    'SQLite',
    sqliteBackend(file),
    (ms) =>
      inSqlite(
        `UPDATE millrace_bookings SET state = json_set(state, '$.writtenAt', (state ->> 'writtenAt') + ${ms}) RETURNING key`,
      ),
  ],
  [
    'PostgreSQL',
    postgresBackend(postgres.url),
    (ms) => postgres.query(`UPDATE millrace.bookings SET written_at = written_at + ${ms}`),
  ],
  ['Redis', redisBackend(redis.url), (ms) => redis.command('EVAL', REWRITE, 1, 'millrace:{@limit/api}:bookings/k', ms)],
])('on %s, a clock that has jumped back does not lengthen a wait', async (_, backend, postdate) => {
  const wish = { kind: 'permit', id: 'p', limit: 1, perMs: 9 * HOUR_MS, cost: 1, validMs: 0, withinMs: 0 }
  await Promise.all(['p', 'q', 'r', 's'].map((id) => book(backend, 'k', { wish: { ...wish, id } })))
  await postdate(5 * HOUR_MS)
  expect(Math.round((await book(backend, 'k', { wish })).waitMs / HOUR_MS)).toBe(4)
})

describe('on PostgreSQL', () => {
  const keys = upTo(150).map((n) => `many ${n}`)
  const coolAll = (order: string[]) =>
    onDriver(postgresBackend(postgres.url), '@limit/api', (driver) =>
      Promise.all(order.map((key) => driver.book(key, { cooldownMs: HOUR_MS }))),
    )

  it('bookings that come together share their transactions', async () => {
    await coolAll(keys)
    const rows = await postgres.query(`SELECT DISTINCT xmin::text FROM millrace.bookings WHERE key LIKE 'many %'`)
    expect(rows.length).toBeLessThan(10)
  })

  it('workers that book the same expired keys in different orders do not deadlock', async () => {
    await coolAll(keys)
    for (const _ of upTo(5)) {
      await postgres.query('UPDATE millrace.bookings SET expires_at = random()')
      const replies = await Promise.all([keys, keys.toReversed(), keys.toSorted()].map(coolAll))
      expect(replies.flat().filter(({ cooldownMs }) => cooldownMs > 0)).toHaveLength(3 * keys.length)
    }
  })
})
