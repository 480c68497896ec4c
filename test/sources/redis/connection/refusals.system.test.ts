/** Real servers refuse for a while. A running worker waits and goes on, and a wrong target fails at once. */
import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { Cluster, Redis } from 'ioredis'
import { Cluster as Cluster6, Redis as Redis6 } from 'ioredis6'
import { BackendError, BackendUnavailableError, consume } from 'millrace'
import type { RedisTarget } from 'millrace/redis'
import { describe, expect, it } from 'vitest'
import { asBackendError } from '../../../../src/sources/redis/errors.js'
import { eventsOf } from '../../../support/events.js'
import { type RedisServer, startRedis } from '../../../support/servers/redis-server.js'
import { until } from '../../../support/wait.js'
import { IS_WHOLE } from '../../../support/whole.js'
import { backendOn, Client, failureOf, freshServer, inspect } from '../harness.js'
import { Rig } from '../rig.js'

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
  it.for(STATES.slice(0, IS_WHOLE ? undefined : 3))('after %s', async ([words, begin, end], { onTestFinished }) => {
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

  it.runIf(IS_WHOLE)('waits while the server loads its data', async () => {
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

describe('the first call fails with a final error that names the cause', () => {
  type Case = readonly [string, string, (at: { host: string; port: number }) => RedisTarget]
  const lazy = { lazyConnect: true }
  const wrong = { username: 'u', password: 'wrong' }
  const CASES: readonly Case[] = [
    ['a database that does not exist', 'DB index', (at) => ({ ...at, db: 99 })],
    ['a wrong password for a cluster', 'WRONGPASS', (at) => new Cluster([at], { ...lazy, redisOptions: wrong })],
    ['a single server as a cluster', 'cluster support disabled', (at) => new Cluster([at], lazy)],
    ['a user who may not run scripts', 'NOPERM', (at) => ({ ...at, username: 'u', password: 'p' })],
    ['a wrong password, on ioredis 6', 'WRONGPASS', (at) => new Redis6({ ...at, ...wrong, ...lazy })],
    ['a database that does not exist, on ioredis 6', 'DB index', (at) => new Redis6({ ...at, db: 99, ...lazy })],
    [
      'a wrong password for a cluster, on ioredis 6',
      'WRONGPASS',
      (at) => new Cluster6([at], { ...lazy, redisOptions: wrong }),
    ],
  ]

  it.each(CASES)('for %s', async (_, words, target) => {
    const server = await freshServer()
    await server.command('ACL', 'SETUSER', 'u', ...USER, '-@scripting')
    const client = new Client(backendOn(target({ host: '127.0.0.1', port: server.port })))
    const error = await failureOf(() => client.enqueue('a'))
    expect(error).toBeInstanceOf(BackendError)
    expect(error.message).toContain(words)
    expect(await server.command('DBSIZE')).toBe(0)
  })
})

describe('the words of a server', () => {
  const IN_SCRIPT = ' script: 4b5e, on @user_script:1.'
  const errorFor = (words: string) =>
    asBackendError(Object.assign(new Error(words), { name: 'ReplyError' }), 'it', true)

  it.each([
    'ERR max number of clients + cluster connections reached',
    'REDIRECT 127.0.0.1:6380',
    'DENIED Redis is running in protected mode because protected mode is enabled',
    'NEWCODE of a later version',
    `ERR Script attempted to execute a command while the cluster is down${IN_SCRIPT}`,
    `ERR Script attempted to access a non local key in a cluster node${IN_SCRIPT}`,
    `ERR Can not execute the command on a stale replica${IN_SCRIPT}`,
    `ERR Script killed by user with SCRIPT KILL...${IN_SCRIPT}`,
  ])('pass: %s', (words) => {
    expect(errorFor(words)).toBeInstanceOf(BackendUnavailableError)
  })

  it.each([
    `OOM command not allowed when used memory > 'maxmemory'.${IN_SCRIPT}`,
    `ERR ACL failure in script: User u has no permissions to run the 'zadd' command${IN_SCRIPT}`,
    'NOPERM No permissions to access a key',
    "NOPERM User u has no permissions to run the 'scan' command",
    "ERR unknown command 'evalsha', with args beginning with: ",
    "CROSSSLOT Keys in request don't hash to the same slot",
    'ERR Protocol error: invalid bulk length',
  ])('last: %s', (words) => {
    expect(errorFor(words)).toBeInstanceOf(BackendError)
  })
})
