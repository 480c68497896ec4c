/** A release that knows no shared limits uses a store that has one. */
import { drain, mergeMap, pipe, Queue, rateLimit } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { expect, it, onTestFinished } from 'vitest'
import { startStores } from '../../../support/releases/stores/stores.js'
import { ignoreStalls } from '../../../support/steady-clock.js'
import { Process } from './process.js'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })

it.each([
  ['sqlite', sqliteBackend],
  ['redis', redisBackend],
  ['postgres', postgresBackend],
] as const)(
  '0.7.0 goes on, and starts again, after a shared limit has migrated its store on %s',
  async (kind, open) => {
    const store = empty(kind)
    const running = new Process('45f73e93', store)
    await running.ask('call', 'q', 'enqueue', 'first')
    const backend = open(store.url)
    onTestFinished(() => backend.close())
    const limit = rateLimit({ name: 'api', backend, limit: 1_000, perMs: 3_600_000, burst: 1_000 })
    expect(await drain(pipe(new Queue('q', { backend }).source(), limit, mergeMap(String, 1)))).toMatchObject({
      acked: 1,
    })
    for (const old of [running, new Process('45f73e93', store)]) {
      const { id } = await old.ask('call', 'q', 'enqueue', 'later')
      expect(await old.ask('hold', 'q')).toBe(id)
    }
  },
)
