/** A later release adds to a format without raising its number. Today's code applies its own additions, and keeps the others. */
import Database from 'better-sqlite3'
import { Etcd3 } from 'etcd3'
import { Redis } from 'ioredis'
import { Queue } from 'millrace'
import { describe, expect, it, onTestFinished } from 'vitest'
import * as etcdFormat from '../../../../src/sources/etcd/keyspace/format.ts'
import { decode, encode } from '../../../../src/sources/etcd/records.ts'
import { Script } from '../../../../src/sources/redis/calls/script.ts'
import { SOURCE } from '../../../../src/sources/redis/source.ts'
import * as sqliteFormat from '../../../../src/sources/sqlite/schema.ts'
import { payloadsOf, settingsOf } from '../../../support/releases/stores/expectations.ts'
import { KINDS, type Store, startStores } from '../../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'

ignoreStalls()

const { empty } = await startStores()

function closed<C extends { close(): unknown }>(client: C): C {
  onTestFinished(() => void client.close())
  return client
}

const sqliteOf = ({ url }: Store) => closed(new Database(url.slice('sqlite:'.length)))

function redisOf({ url }: Store): Redis {
  const client = new Redis(url)
  onTestFinished(() => client.disconnect())
  return client
}

function etcdOf({ url }: Store) {
  const { host, pathname } = new URL(url)
  return closed(new Etcd3({ hosts: host })).namespace(`${pathname.slice(1)}millrace/q/`)
}

/** Makes a list of additions end with these, until the test ends. */
function extend<T>(list: readonly T[]): (additions: readonly T[]) => void {
  const { length } = list
  const set = (additions: readonly T[]) => void (list as T[]).splice(length, list.length, ...additions)
  onTestFinished(() => set([]))
  return set
}

/** `open` makes a backend of a release with one addition for each letter. An addition appends its letter to a log. */
const RELEASES = {
  sqlite(store: Store) {
    const set = extend(sqliteFormat.ADDITIONS)
    const database = sqliteOf(store).exec('CREATE TABLE log (letter)')
    return {
      open(letters: string[]) {
        set(letters.map((letter) => `INSERT INTO log VALUES ('${letter}')`))
        return store.backend()
      },
      log: async () => database.prepare('SELECT letter FROM log').pluck().all().join(''),
    }
  },
  redis(store: Store) {
    return {
      open(letters: string[]) {
        const additions = letters.map(
          (letter) => `\nADDITIONS[#ADDITIONS + 1] = function() call('APPEND', 'log', '${letter}') end`,
        )
        const script = new Script(SOURCE.replace(/(?=\nfunction \S*Format\.apply_additions)/, additions.join('')))
        const backend = store.backend()
        return Object.assign(backend, { call: (keys, args) => backend.run(script, keys, args) })
      },
      log: () => redisOf(store).get('log'),
    }
  },
  etcd(store: Store) {
    const set = extend(etcdFormat.ADDITIONS)
    const append = (letter: string): etcdFormat.Addition => {
      return (plan, { root }) => plan.put(`${root}log`, Buffer.from(`${plan.get(`${root}log`) ?? ''}${letter}`))
    }
    return {
      open(letters: string[]) {
        set(letters.map(append))
        return store.backend()
      },
      log: () => etcdOf(store).get('log').string(),
    }
  },
}

it.each(KINDS)('%s applies each addition once and in order, although many backends open at once', async (kind) => {
  const { open, log } = RELEASES[kind](empty(kind))
  const deploy = (...letters: string[]) =>
    Promise.all([1, 2, 3, 4].map(() => new Queue('q', { backend: open(letters) }).enqueue('x')))
  await deploy()
  await deploy('a', 'b')
  expect(await log()).toBe('ab')
  // A rollback, and the next release.
  await deploy('a')
  await deploy('a', 'b', 'c')
  expect(await log()).toBe('abc')
  expect(await payloadsOf(open([]), 'q')).toHaveLength(16)
})

it('sqlite stores nothing of additions of which one fails', async () => {
  const store = empty('sqlite')
  const database = sqliteOf(store).exec('CREATE TABLE log (letter)')
  extend(sqliteFormat.ADDITIONS)(["INSERT INTO log VALUES ('a')", 'INSERT INTO missing VALUES (1)'])
  await expect(new Queue('q', { backend: store.backend() }).enqueue('x')).rejects.toThrow('no such table: missing')
  expect(database.prepare('SELECT * FROM log').all()).toEqual([])
})

describe('the fields of a later release stay', () => {
  /** Takes the message `m` through each state that it can come back from. */
  async function useQueue(store: Store): Promise<void> {
    const queue = new Queue('q', { backend: store.backend(), leaseMs: 60_000 })
    await queue.configure({ limits: { maxLength: 9 }, maxDeliveries: 9 })
    await (await queue.receive()).release()
    await (await queue.receive()).requeue()
    await (await queue.receive()).deadLetter('bad')
    await queue.deadLetters.requeueAll()
    const delivery = await queue.receive()
    await delivery.progress(1)
    await delivery.extend(90_000)
    await queue.enqueue('other')
    await queue.close({ graceMs: 0 })
  }

  async function storeWithMessage(kind: (typeof KINDS)[number], options = {}): Promise<Store> {
    const store = empty(kind)
    const queue = new Queue('q', { backend: store.backend(), ...options })
    await queue.enqueue('m', { id: 'm', key: 'k' })
    // A key has a row only while it has a message.
    if ('perKey' in options) await queue.enqueue('last', { key: 'k', priority: 9 })
    await queue.close()
    return store
  }

  it.each(KINDS)('in the settings on %s', async (kind) => {
    const backend = empty(kind).backend()
    const queue = new Queue('q', { backend, ageing: { stepMs: 1 }, limits: {}, retention: {} })
    await queue.stats()
    const { ageing, limits, retention } = await settingsOf(backend, 'q')
    const later = {
      ageing: { ...ageing, later: 1 },
      limits: { ...limits, later: 2 },
      retention: { ...retention, later: 3 },
    }
    await backend.open('q', { close: async () => {} }).configure(later)
    await queue.configure({ ageing: { stepMs: 2 }, limits: { maxLength: 2 }, retention: { maxOutcomes: 2 } })
    expect(await settingsOf(backend, 'q')).toMatchObject({
      ageing: { stepMs: 2, later: 1 },
      limits: { maxLength: 2, later: 2 },
      retention: { maxOutcomes: 2, later: 3 },
    })
  })

  it('in the columns and the JSON of SQLite', async () => {
    const store = await storeWithMessage('sqlite', { perKey: { concurrency: 2 } })
    const database = sqliteOf(store)
    const tables = ['meta', 'queues', 'messages', 'lines', 'places'].map((name) => `millrace_${name}`)
    for (const table of tables)
      database.exec(`ALTER TABLE ${table} ADD COLUMN later INTEGER; UPDATE ${table} SET later = 7`)
    database.exec(`UPDATE millrace_queues SET settings = json_set(settings, '$.later', 7), gate = '{"later":7}'`)
    await useQueue(store)
    const kept = `SELECT (SELECT later FROM millrace_meta), later, settings ->> 'later', gate ->> 'later',
      (SELECT later FROM millrace_messages WHERE id = 'm'), (SELECT later FROM millrace_lines WHERE key = 'k')
      FROM millrace_queues`
    expect(database.prepare(kept).raw().get()).toEqual([7, 7, 7, 7, 7, 7])
  })

  it('in the hash of a queue, behind its state, and in a message on Redis', async () => {
    const store = await storeWithMessage('redis')
    const redis = redisOf(store)
    const [queue, messages] = ['millrace:{q}:queue', 'millrace:{q}:messages']
    const state = Buffer.concat([await redis.hgetBuffer(queue, 'state'), Buffer.from('later')])
    await redis.hset(queue, { state, later: 7 })
    // The head of a message has 32 bytes, and ends with the lengths of `meta` and `more`. This is { later: 7 } in MessagePack.
    const more = Buffer.from('\x81\xa5later\x07', 'latin1')
    const record = await redis.hgetBuffer(messages, 'm')
    const at = 32 + record.readUInt32LE(24)
    record.writeUInt32LE(more.length, 28)
    await redis.hset(messages, 'm', Buffer.concat([record.subarray(0, at), more, record.subarray(at)]))
    await useQueue(store)
    expect(await redis.hmget(queue, 'state', 'later')).toEqual([expect.stringMatching(/later$/), '7'])
    expect(await redis.hget(messages, 'm')).toContain('later\x07')
  })

  it('in the head, in a message and in a claim on etcd', async () => {
    const store = await storeWithMessage('etcd')
    const keys = etcdOf(store)
    const read = async (prefix: string) => Object.entries(await keys.getAll().prefix(prefix).buffers())
    const changes = async (prefix: string, changed = (value) => ({ ...value, later: 7 })) =>
      (await read(prefix)).map(([key, stored]) => {
        const { value, bytes } = decode(stored)
        return keys.put(key).value(encode(changed(value), bytes))
      })
    const atOnce = async (...parts: ReturnType<typeof changes>[]) =>
      keys
        .if('w/head', 'Version', '>', 0)
        .then(...(await Promise.all(parts)).flat())
        .commit()
    await atOnce(changes('m/'), changes('r/'), changes('w/head'))
    await useQueue(store)
    const queue = new Queue('q', { backend: store.backend(), leaseMs: 60_000 })
    const delivery = await queue.receive()
    await atOnce(
      changes('s/', (record) => ({ ...record, claims: record.claims.map((claim) => ({ ...claim, later: 7 })) })),
      // Each change of a queue writes its head.
      changes('w/head', (head) => head),
    )
    await delivery.progress(2)
    await delivery.extend(90_000)
    const [[head], [message], [holder]] = await Promise.all(
      ['w/head', 'm/m', 's/'].map(async (prefix) => (await read(prefix)).map(([, stored]) => decode(stored).value)),
    )
    expect([head, message, holder.claims[0]]).toMatchObject([{ later: 7 }, { later: 7 }, { later: 7 }])
    await delivery.ack()
  })
})
