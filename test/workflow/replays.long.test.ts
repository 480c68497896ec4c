/** Counts the calls of a workflow's function on each store that has workflows. */
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { afterAll, describe, expect, it } from 'vitest'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { freshPath } from '../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { on } from '../support/workflow/world.ts'
import { callsOfFanOut } from './fan-out.ts'

ignoreStalls()

const [redis, postgres] = await Promise.all([startRedis(), startPostgres()])
afterAll(() => Promise.all([redis.stop(), postgres.stop()]))

describe.each([
  ['memory', () => memoryBackend()],
  ['SQLite', () => sqliteBackend(freshPath(), { durability: 'normal' })],
  ['Redis', () => redisBackend(redis.url)],
  ['PostgreSQL', () => postgresBackend(postgres.url)],
])('on %s', (_store, open) => {
  it.each([100, 1_000])('a fan-out of %i steps calls its function once', (steps) =>
    on(open(), async (world) => expect(await callsOfFanOut(world, steps)).toBe(1)),
  )
})
