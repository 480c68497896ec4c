/** The command on real stores. It gets a process of its own where the exit or a signal is the point. */
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Backend, type Codec, json, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { EtcdClient } from '../../src/sources/etcd/client/client.ts'
import { bury, millrace } from '../support/cli/in-process.ts'
import { bundleCommand, start } from '../support/cli/running.ts'
import { startEtcd } from '../support/servers/etcd-server.ts'
import { reservePort } from '../support/servers/free-ports.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const HOUR_MS = 3_600_000
const { program, millrace: inChild } = await bundleCommand()
const redis = await startRedis()
const etcd = await startEtcd()
const postgres = await startPostgres()
const unused = await reservePort()
const DOWN = `127.0.0.1:${unused.port}`
const folder = mkdtempSync(join(tmpdir(), 'millrace-command-'))
let stores = 0

afterAll(async () => {
  await Promise.all([redis.stop(), etcd.stop(), postgres.stop(), unused.release()])
  rmSync(folder, { recursive: true })
})

beforeEach(() => {
  stores += 1
})

const STORES: readonly [name: string, url: () => string, open: () => Backend][] = [
  ['sqlite', () => `sqlite:${file()}`, () => sqliteBackend(file())],
  ['redis', () => `${redis.url}?hashTag=t${stores}`, () => redisBackend(redis.url, { hashTag: `t${stores}` })],
  [
    'etcd',
    () => `${etcd.url.replace(/^\w+:/, 'etcd:')}/t${stores}/`,
    () => etcdBackend({ hosts: etcd.url, prefix: `t${stores}/` }),
  ],
  [
    'postgres',
    () => `${postgres.url}?millraceSchema=t${stores}`,
    () => postgresBackend(postgres.url, { schema: `t${stores}` }),
  ],
]

function file(): string {
  return join(folder, `${stores}.db`)
}

function opened(open: () => Backend): Backend {
  const backend = open()
  onTestFinished(() => backend.close())
  return backend
}

/** Otherwise the backend would close only after the grace of the messages that the test holds. */
function releaseAtEnd(queue: Queue<string>): void {
  onTestFinished(async () => void (await queue.close({ graceMs: 0 })))
}

describe.each(STORES)('on %s', (_, urlOf, open) => {
  it('shows what each queue holds', async () => {
    const backend = opened(open)
    const orders = new Queue<string>('orders', { backend })
    releaseAtEnd(orders)
    await orders.enqueueAll([{ payload: 'a' }, { payload: 'b' }, { payload: 'c', delayMs: HOUR_MS }])
    await orders.tryReceive()
    await new Queue('mail', { backend }).pause()
    const [{ code, out, err }, { out: json }] = await Promise.all([
      inChild('status', urlOf()),
      millrace('status', urlOf(), '--json'),
    ])
    expect({ code, err }).toEqual({ code: 0, err: '' })
    const [head, mail, shown] = out.split('\n').map((line) => line.trim().split(/ {2,}/))
    expect(head).toEqual(['QUEUE', 'READY', 'OLDEST', 'CLAIMED', 'DELAYED', 'DEAD'])
    expect(mail).toEqual(['mail', '0', '-', '0', '0', '0', 'paused'])
    expect(shown).toEqual(['orders', '1', expect.stringMatching(/^\d+ s$/), '1', '1', '0'])
    expect(JSON.parse(json)).toMatchObject([
      { queue: 'mail', paused: true },
      { queue: 'orders', ready: 1, enqueuedTotal: 3 },
    ])
  })

  it('changes nothing by looking, whatever the codec of the queue', async () => {
    const backend = opened(open)
    const codec: Codec<unknown> = { ...json(), name: 'our own' }
    const queue = new Queue('orders', { backend, codec, maxDeliveries: 7 })
    await queue.enqueue('a', { id: 'a' })
    const driver = backend.open('orders', { close: () => driver.close() })
    const look = async () => [await driver.settings({}), { ...(await queue.stats()), oldestReadyAgeMs: 0 }]
    const before = await look()
    for (const args of [['status'], ['peek', 'orders'], ['why', 'orders', 'a'], ['dead', 'orders']]) {
      const [verb = '', ...rest] = args
      expect(await millrace(verb, urlOf(), ...rest)).toMatchObject({ code: 0, err: '' })
    }
    const missing = await millrace('dead', urlOf(), 'oders')
    expect(missing).toMatchObject({
      code: 1,
      out: '',
      err: 'millrace: there is no queue oders. The store has: orders\n',
    })
    expect(await look()).toEqual(before)
    expect(await backend.queues()).toEqual(['orders'])
  })

  it('takes a message through each verb that steers', async () => {
    const queue = new Queue<string>('orders', { backend: opened(open), consumer: 'worker 7' })
    releaseAtEnd(queue)
    const out = async (verb: string, ...args: string[]) => (await millrace(verb, urlOf(), 'orders', ...args)).out
    await bury(queue, ['a', 'b'])
    expect(await out('dead', '--id', 'b', '--purge', '--yes')).toContain('1 purged')
    await out('dead', '--contains', 'paper', '--requeue', '--yes')
    await out('pause')
    expect(await queue.stats()).toMatchObject({ ready: 1, dead: 0, paused: true })
    await out('resume')
    await queue.tryReceive()
    expect(await out('why', 'a')).toMatch(/^a has been held by worker 7 /)
    await out('cancel', 'a')
    expect(await out('peek')).toMatch(/held by .*, cancel requested/)
  })

  it('leaves nothing behind when Ctrl-C ends it', async () => {
    const backend = open()
    await new Queue('orders', { backend }).enqueue('a')
    await backend.close()
    const before = await leftIn()
    const { child, ended } = start(process.execPath, [program, 'status', urlOf(), '--watch'])
    await once(child.stdout, 'data')
    child.kill('SIGINT')
    expect(await ended).toMatchObject({ code: 'SIGINT', err: '' })
    await expect.poll(leftIn).toEqual(before)
  })
})

/** Files, connections and keys that a client could leave. */
async function leftIn(): Promise<unknown> {
  const connections = String(await redis.command('CLIENT', 'LIST'))
    .trim()
    .split('\n').length
  const files = readdirSync(folder).filter((name) => name.startsWith(`${stores}.`))
  const schemas = await postgres.query('SELECT nspname FROM pg_namespace WHERE nspname = $1', [`t${stores}`])
  return { files, connections, schemas, keys: await etcd.gateway.keys(`t${stores}/`) }
}

it('status needs two requests for each queue at rest on etcd, and few for their names', async () => {
  const [, urlOf, open] = STORES[2]
  const backend = opened(open)
  const names = Array.from({ length: 20 }, (_, at) => `q${at + 10}`)
  await Promise.all(names.map((name) => new Queue(name, { backend }).pause()))
  // The keys of this queue fill more than one page.
  await new Queue('q20', { backend }).enqueueAll(Array.from({ length: 100 }, () => ({ payload: 1, delayMs: HOUR_MS })))
  const txn = vi.spyOn(EtcdClient.prototype, 'txn')
  const shown = JSON.parse((await millrace('status', urlOf(), '--json')).out)
  expect(shown.map(({ queue }) => queue)).toEqual(names)
  expect(txn.mock.calls.length).toBeLessThanOrEqual(2 * names.length + 10)
})

it('says how far an import has come when Ctrl-C ends it', async () => {
  const queue = new Queue<number>('orders', { backend: opened(() => sqliteBackend(file())) })
  await queue.pause()
  const { child, ended } = start(process.execPath, [program, 'enqueue', `sqlite:${file()}`, 'orders'])
  child.stdin.write('1\n2\n3')
  await expect.poll(() => queue.size()).toBe(2)
  child.kill('SIGINT')
  const err = expect.stringMatching(/interrupted.*--from-line 3\n$/)
  expect(await ended).toEqual({ code: 'SIGINT', out: 'Stored 2 in orders.\n', err })
})

describe('an error', () => {
  it.each([
    ['a file that does not exist', ['status', `sqlite:${folder}/missing.db`], /there is no file .*missing\.db/],
    [
      'a URL of another kind',
      ['status', 'amqp://127.0.0.1'],
      /must begin with sqlite:, postgres:\/\/, redis:\/\/ or etcd:\/\/$/m,
    ],
    ['a path without a scheme', ['status', 'jobs.db'], /write sqlite:jobs\.db/],
    ['a server that is down', ['status', `redis://${DOWN}`], `ECONNREFUSED ${DOWN}`],
    ['a PostgreSQL that is down', ['status', `postgresql://ada@${DOWN}`], DOWN],
    ['an etcd that is down', ['status', `etcd://${DOWN}`], DOWN],
    ['an unknown option', ['status', `sqlite:${folder}`, '--wach'], /unknown option '--wach'/],
    ['no database', ['status', `sqlite:${program}`], /is not a SQLite database/],
  ])('says what is wrong with %s', async (_, args, message) => {
    // A client that keeps trying would keep its process alive.
    const { code, out, err } = await (args[1]?.includes(DOWN) ? inChild : millrace)(...args)
    expect({ code, out }).toEqual({ code: 1, out: '' })
    expect(err).toMatch(message)
    expect(existsSync(`${folder}/missing.db`)).toBe(false)
  })

  it('refuses a command line in Latin-1, and stores nothing', async () => {
    const line = `"$0" "$1" enqueue "$2" orders "$(printf '"M\\374ller"')"`
    const { code, err } = await start('sh', ['-c', line, process.execPath, program, `sqlite:${file()}`]).ended
    expect([code, err, existsSync(file())]).toEqual([1, expect.stringContaining('not UTF-8'), false])
  })
})
