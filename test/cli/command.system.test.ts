/** The command on real stores. It gets a process of its own where the exit, a signal or a terminal is the point. */
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Backend, type Codec, json, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { EtcdClient } from '../../src/sources/etcd/client/client.js'
import { startEtcd } from '../support/servers/etcd-server.js'
import { reservePort } from '../support/servers/free-ports.js'
import { startRedis } from '../support/servers/redis-server.js'
import { IS_WHOLE } from '../support/whole.js'
import { millrace } from './in-process.js'
import { bundleCommand, start } from './running.js'

const HOUR_MS = 3_600_000
const { program, millrace: inChild, atTerminal } = await bundleCommand()
const redis = await startRedis()
const etcd = await startEtcd()
const unused = await reservePort()
const DOWN = `127.0.0.1:${unused.port}`
const folder = mkdtempSync(join(tmpdir(), 'millrace-command-'))
let stores = 0

afterAll(async () => {
  await Promise.all([redis.stop(), etcd.stop(), unused.release()])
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

// These verbs use only what the conformance suite checks on each store.
describe.each(IS_WHOLE ? STORES : STORES.slice(0, 1))('on %s', (_, urlOf, open) => {
  it('says why a message is where it is', async () => {
    const queue = new Queue<string>('orders', { backend: opened(open), consumer: 'worker 7' })
    releaseAtEnd(queue)
    await queue.enqueueAll(['a', 'b', 'c', 'd'].map((id) => ({ id, payload: id })))
    await (await queue.tryReceive())?.deadLetter('out of paper')
    await queue.tryReceive()
    const why = async (id: string) => (await millrace('why', urlOf(), 'orders', id)).out
    expect(await why('a')).toMatch(/^a died \d+ s ago: out of paper\nNext: .* retry \S+ orders a\n$/)
    expect(await why('b')).toMatch(
      /^b has been with worker 7 for \d+ s\. .* comes back in \d+ s\.\nNext: .* retry \S+ orders b\n$/,
    )
    expect(await why('d')).toMatch(/^d is number 2 in line\.\n/)
    expect(await millrace('why', urlOf(), 'orders', 'x')).toMatchObject({
      code: 1,
      out: expect.stringMatching(/^x is unknown/),
    })
    const asJson = JSON.parse((await millrace('why', urlOf(), 'orders', 'd', '--json')).out)
    expect(asJson).toEqual({ queue: 'orders', id: 'd', state: 'ready', ahead: 1, attempt: 1 })
    await (await queue.tryReceive())?.ack()
    expect(await why('c')).toMatch(
      /^c was done .*\nNext: .* this id is a duplicate\. The id is free again in \d+ min, /,
    )
  })

  it('shows that the cancel of a claimed message was requested', async () => {
    const queue = new Queue<string>('orders', { backend: opened(open) })
    releaseAtEnd(queue)
    await queue.enqueue('a', { id: 'a' })
    await queue.tryReceive()
    await millrace('cancel', urlOf(), 'orders', 'a')
    expect((await millrace('why', urlOf(), 'orders', 'a')).out).toMatch(
      /its cancel was requested\. .*\nNext: wait\.\n$/,
    )
    expect((await millrace('peek', urlOf(), 'orders')).out).toMatch(/held by \S+ for \d+ s, cancel requested/)
  })

  it('shows messages with their ids and payloads', async () => {
    const queue = new Queue<object>('orders', { backend: opened(open) })
    await queue.enqueueAll([
      { payload: { sku: 'A-1' }, id: 'a' },
      { payload: { text: 'x'.repeat(100) }, id: 'b', key: 'blue', priority: 7 },
      { payload: {}, id: 'c', delayMs: HOUR_MS },
    ])
    const peek = async (...args: string[]) => (await millrace('peek', urlOf(), 'orders', ...args)).out
    const [, a, b, c] = (await peek()).split('\n').map((line) => line.trim().split(/ {2,}/))
    expect(a).toEqual(['a', 'ready', '0', '1', expect.stringMatching(/^\d+ s$/), '{"sku":"A-1"}'])
    expect(b).toEqual(['b', 'ready', '7', '1', expect.any(String), 'blue', expect.stringMatching(/^{"text":"x{50}…$/)])
    expect(c).toEqual(['c', 'delayed', '0', '1', expect.any(String), '{}'])
    await (await queue.tryReceive())?.requeue({ reason: 'no ink' })
    expect(await peek('--limit', '1')).not.toContain('blue')
    const held = await queue.tryReceive()
    held?.progress(40)
    await held?.extend(60_000)
    expect(await peek('--state', 'claimed')).toMatch(/held by \S+ for \d+ s, progress 40, last error: no ink/)
    await held?.deadLetter('no paper')
    expect(JSON.parse(await peek('--state', 'dead', '--json'))).toMatchObject([{ id: 'a', payload: { sku: 'A-1' } }])
  })

  it('brings dead letters back, or deletes them, by their error', async () => {
    const queue = new Queue<string>('orders', { backend: opened(open) })
    await queue.enqueueAll(['a', 'b', 'c', 'd'].map((id) => ({ id, payload: id })))
    for (const reason of ['no paper', 'no ink', 'no paper', 'no glue'])
      await (await queue.tryReceive())?.deadLetter(reason)
    const { out } = await millrace('dead', urlOf(), 'orders')
    expect(out).toMatch(/^Dead letters: 4\n\nCOUNT .*\n +2 .* c +no paper\n/)
    await millrace('dead', urlOf(), 'orders', '--error', 'paper', '--requeue', '--yes')
    expect(await queue.stats()).toMatchObject({ ready: 2, dead: 2 })
    const purged = await millrace('dead', urlOf(), 'orders', '--id', 'd', '--purge', '--json', '--yes')
    expect(JSON.parse(purged.out)).toMatchObject({ count: 1, purged: 1, groups: [{ error: 'no glue' }] })
    expect(await queue.stats()).toMatchObject({ ready: 2, dead: 1 })
  })

  it('shows the payload and every error of one dead letter', async () => {
    const queue = new Queue<string>('orders', { backend: opened(open), maxDeliveries: 2 })
    await queue.enqueue('brush', { id: 'a' })
    for (const reason of ['no paper', 'no ink']) await (await queue.receive())?.requeue({ reason })
    const { out } = await millrace('dead', urlOf(), 'orders', '--id', 'a')
    expect(out).toMatch(/\nPayload: "brush"\nErrors, oldest first:\n {2}no paper\n {2}no ink\n$/)
  })

  it.each(['--requeue', '--purge'])('refuses %s in a script without --yes', async (verb) => {
    const queue = new Queue<string>('orders', { backend: opened(open) })
    await queue.enqueue('a')
    await (await queue.tryReceive())?.deadLetter('no paper')
    const { code, err } = await millrace('dead', urlOf(), 'orders', verb)
    expect({ code, err }).toEqual({ code: 1, err: expect.stringContaining('Add --yes') })
    expect(await queue.stats()).toMatchObject({ dead: 1 })
  })

  it('pauses, resumes and cancels', async () => {
    const queue = new Queue<string>('orders', { backend: opened(open) })
    await queue.enqueue('a', { id: 'a' })
    await millrace('pause', urlOf(), 'orders')
    expect(await queue.stats()).toMatchObject({ paused: true })
    await millrace('resume', urlOf(), 'orders')
    expect(await queue.stats()).toMatchObject({ paused: false })
    expect((await millrace('cancel', urlOf(), 'orders', 'a')).out).toMatch(/^a is cancelled/)
    expect(await queue.explain('a')).toMatchObject({ state: 'cancelled' })
  })

  it('pauses one key, where keys take turns', async ({ skip }) => {
    const backend = opened(open)
    skip(!backend.features.claimLimits, 'the backend has no claim limits')
    const queue = new Queue<string>('orders', { backend, perKey: {} })
    await queue.enqueueAll(['a', 'b'].map((key) => ({ payload: key, key })))
    expect((await millrace('pause', urlOf(), 'orders', '--key', 'a')).out).toBe('key a of orders is paused.\n')
    expect(await queue.tryTake()).toBe('b')
    expect(await queue.tryTake()).toBeUndefined()
    await millrace('resume', urlOf(), 'orders', '--key', 'a')
    expect(await queue.tryTake()).toBe('a')
  })
})

/** Files, connections and keys that a client could leave. */
async function leftIn(): Promise<unknown> {
  const connections = String(await redis.command('CLIENT', 'LIST'))
    .trim()
    .split('\n').length
  const files = readdirSync(folder).filter((name) => name.startsWith(`${stores}.`))
  return { files, connections, keys: await etcd.gateway.keys(`t${stores}/`) }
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
    ['a URL of another kind', ['status', 'amqp://127.0.0.1'], /must begin with sqlite:, redis:\/\/ or etcd:\/\/$/m],
    ['a path without a scheme', ['status', 'jobs.db'], /write sqlite:jobs\.db/],
    ['a server that is down', ['status', `redis://${DOWN}`], `ECONNREFUSED ${DOWN}`],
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
})

describe('at a terminal', () => {
  it('asks before it acts', async () => {
    const queue = new Queue<string>('orders', { backend: opened(() => sqliteBackend(file())) })
    await queue.enqueue('a')
    await (await queue.tryReceive())?.deadLetter('no paper')
    const args = ['dead', `sqlite:${file()}`, 'orders', '--purge']
    expect(await atTerminal(args, { answer: 'n\n' })).toContain('purge 1 of the dead letters of orders?')
    expect(await queue.stats()).toMatchObject({ dead: 1 })
    expect(await atTerminal(args, { answer: 'y\n' })).toContain('1 purged')
    expect(await queue.stats()).toMatchObject({ dead: 0 })
  })

  it('prints colours, and none into a pipe or with NO_COLOR', async () => {
    const backend = opened(() => sqliteBackend(file()))
    await new Queue('\x1b[31mred', { backend }).enqueue('a')
    const args = ['status', `sqlite:${file()}`]
    expect(await atTerminal(args)).toContain('\x1b[1mQUEUE')
    expect(await atTerminal(args, { env: { NO_COLOR: '1' } })).not.toContain('\x1b')
    expect((await inChild(...args)).out).not.toContain('\x1b')
  })
})
