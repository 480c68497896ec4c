/** Real servers refuse for a while. A running worker waits and goes on. */
import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { BackendUnavailableError, consume } from 'millrace'
import { describe, expect, it } from 'vitest'
import { eventsOf } from '../../../support/events.ts'
import { type RedisServer, startRedis } from '../../../support/servers/redis-server.ts'
import { backendOn, Client, failureOf, freshServer, inspect } from '../../../support/sources/redis/harness.ts'
import { Rig } from '../../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'

ignoreStalls()

type Step = (admin: Redis, server: RedisServer) => Promise<unknown>

const USER = ['on', '>p', '~*', '&*', '+@all']
const kick = (admin: Redis) => admin.call('CLIENT', 'KILL', 'USER', 'u')
const set = (name: string, value: string | number) => (admin: Redis) => admin.call('CONFIG', 'SET', name, value)
const setUser =
  (...rules: string[]) =>
  (admin: Redis) =>
    admin.call('ACL', 'SETUSER', 'u', ...rules)
const promote = (admin: Redis) => admin.call('REPLICAOF', 'NO', 'ONE')
/** Its own port is a master that never sends data. */
const demote: Step = (admin, { port }) => admin.call('REPLICAOF', '127.0.0.1', port)
const snapshot = ({ dir }: RedisServer) => join(dir, 'dump.rdb')

/** The words of the server, the steps that bring its state about, and the step that ends it. */
const STATES: readonly (readonly [words: string, begin: readonly Step[], end: Step])[] = [
  ['max number of clients', [set('maxclients', 1), kick], set('maxclients', 100)],
  ['WRONGPASS', [setUser('resetpass', '>new'), kick], setUser('>p')],
  ['NOPERM', [setUser('-@all')], setUser('+@all')],
  ['NOREPLICAS', [set('min-replicas-to-write', 1)], set('min-replicas-to-write', 0)],
  ['READONLY', [demote], promote],
  ['MASTERDOWN', [set('replica-serve-stale-data', 'no'), demote], promote],
  [
    'MISCONF',
    [(_, server) => mkdir(snapshot(server)), set('save', '3600 1'), (admin) => admin.bgsave()],
    (admin, server) => rm(snapshot(server), { recursive: true }).then(() => admin.save()),
  ],
]

/** Repeats a request until the server refuses it with these words. */
async function expectUnavailable(request: () => Promise<unknown>, words: string): Promise<void> {
  let refusal: unknown
  await until(`the server says ${words}`, async () => {
    refusal = await request().catch((error) => error)
    return String(refusal).includes(words)
  })
  expect(refusal).toBeInstanceOf(BackendUnavailableError)
}

describe.concurrent('a running worker waits and goes on', () => {
  it.for(STATES)('after %s', async ([words, begin, end], { onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startRedis())
    const admin = new Redis(server.url)
    onTestFinished(() => admin.disconnect())
    await setUser(...USER)(admin)
    const backend = rig.backend(`redis://u:p@127.0.0.1:${server.port}`)
    const queue = rig.queue(backend)
    const source = queue.source()
    const seen: unknown[] = []
    const events = eventsOf(source)
    consume(source, ({ payload }) => void seen.push(payload)).catch((error) => seen.push(error))
    await queue.enqueue('before')
    await until('it is acked', () => events.some(({ type }) => type === 'settled'))

    for (const step of begin) await step(admin, server)
    const driver = backend.open('probe', { close: () => driver.close() })
    onTestFinished(() => driver.close())
    await expectUnavailable(() => driver.stats(), words)
    const enqueued = queue.enqueue('during')
    await until('the worker has met the refusal', () => events.some(({ type }) => type === 'reconnecting'))

    await end(admin, server)
    await enqueued
    await until('the worker goes on, or ends', () => seen.length > 1)
    expect(seen).toEqual(['before', 'during'])
  })
})

describe('a backend that has worked', () => {
  it('logs in with the password that the caller has put into the options of its client since', async () => {
    const server = await freshServer()
    const admin = inspect(server)
    await setUser(...USER)(admin)
    const given = new Redis({ host: '127.0.0.1', port: server.port, username: 'u', password: 'p', lazyConnect: true })
    const client = new Client(backendOn(given))
    await client.enqueue('a')
    given.options.password = 'new'
    await setUser('resetpass', '>new')(admin)
    await kick(admin)
    await expect.poll(() => client.stats()).toMatchObject({ ready: 1 })
  })

  it('does not say that nothing was changed when the server refuses WAIT', async () => {
    const server = await freshServer()
    await server.command('ACL', 'SETUSER', 'u', ...USER, '-wait')
    const client = new Client(backendOn(`redis://u:p@127.0.0.1:${server.port}`, { replicas: 1 }))
    const error = await failureOf(() => client.stats())
    expect(error).toBeInstanceOf(BackendUnavailableError)
    expect(error.message).toContain('NOPERM')
  })

  it('waits while the server loads its data', async () => {
    const server = await freshServer({ args: ['--key-load-delay', '1000', '--rdbcompression', 'no'] })
    const client = new Client(backendOn(server.url))
    await client.enqueue('a')
    // The server answers after each 2 MB that it has loaded.
    await server.command('EVAL', "for i = 1, 3000 do redis.call('SET', i, string.rep('x', 10000)) end", 0)
    await server.command('SAVE')
    const restarted = server.restart()
    await expectUnavailable(() => client.stats(), 'LOADING')
    await restarted
    await expect.poll(() => client.stats()).toMatchObject({ ready: 1 })
  })
})
