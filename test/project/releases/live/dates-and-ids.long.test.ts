/** A worker of the last release runs the messages that today's producer has dated, or has put behind a cancelled claim. */
import { Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { range } from '../../../../conformance/wait.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { importFrom } from './process.ts'

ignoreStalls()

const [redis, postgres] = await Promise.all([startRedis(), startPostgres()])
afterAll(() => Promise.all([redis.stop(), postgres.stop()]))
const release = await importFrom(NEWEST, ['index', 'sources/postgres/index', 'sources/redis/index'])

describe.each([
  ['Redis', redis.url, redisBackend, release.redisBackend],
  ['PostgreSQL', postgres.url, postgresBackend, release.postgresBackend],
])('on %s', (_, url, ...makers) => {
  function share(name: string) {
    const backends = makers.map((make) => make(url))
    onTestFinished(() => Promise.all(backends.map((backend) => backend.close())))
    const [today, old] = [Queue, release.Queue].map(
      (Class, at) => new Class(name, { backend: backends[at], leaseMs: 600_000 }),
    )
    return { today, old }
  }

  it('it takes the messages for one date in their order', async () => {
    const { today, old } = share('dated')
    const runAt = Date.now() + 500
    for (const n of range(12)) await today.enqueue(n, { runAt })
    for (const n of range(12)) expect(await old.take()).toBe(n)
  })

  it('it runs the enqueue that follows a cancel of its own claim', async () => {
    const { today, old } = share('followed')
    await today.enqueue('old', { id: 'a' })
    const delivery = await old.receive()
    await today.cancel('a')
    await today.enqueue('new', { id: 'a' })
    expect(await old.tryTake()).toBeUndefined()
    await delivery.release()
    expect(await old.take()).toBe('new')
  })

  it('it reads the outcome of a message that was acked after its cancel', async () => {
    const { today, old } = share('acked')
    await today.enqueue('old', { id: 'a' })
    const delivery = await today.receive()
    await old.cancel('a')
    await delivery.ack('result')
    expect(await old.outcome('a')).toEqual({ state: 'done', result: 'result' })
  })
})
