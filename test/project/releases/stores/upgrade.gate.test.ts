import Database from 'better-sqlite3'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { sqliteBackend } from 'millrace/sqlite'
import { planUpgrade, type UpgradeProgress, upgrade } from 'millrace/upgrade'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { all, expectEveryKind, payloadsOf, REFUSED, settingsOf } from '../../../support/releases/stores/expectations.ts'
import { KINDS, startStores } from '../../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'

ignoreStalls()

const { empty, written } = await startStores()

describe.each(KINDS)('an upgrade on %s', (kind) => {
  it('has a plan that counts each queue, and changes nothing', async () => {
    const store = await written('6f59bc4', kind)
    const before = await store.dump()
    const plan = await planUpgrade(store.backend())
    expect(plan).toMatchObject(
      { sqlite: { from: 2, to: 3 }, redis: { from: 1, to: 5 }, etcd: { from: 1, to: 4 } }[kind],
    )
    expect(plan?.queues).toContainEqual({ name: 'kinds', messages: 18, outcomes: 4 })
    expect(plan?.queues).toContainEqual({ name: '{odd}: name/%', messages: 1, outcomes: 0 })
    expect(await store.dump()).toBe(before)
  })

  it('reports its progress up to the total, and leaves nothing for a second one', async () => {
    const store = await written('6f59bc4', kind)
    const reports: UpgradeProgress[] = []
    const upgraded = await upgrade(store.backend(), { onProgress: (progress) => reports.push(progress) })
    const total = upgraded.queues.reduce((sum, { messages, outcomes }) => sum + messages + outcomes, 0)
    expect(reports.map(({ done }) => done)).toEqual(reports.map(({ done }) => done).sort((a, b) => a - b))
    expect(reports.at(-1).total).toBe(total)
    // Redis deletes the outcome in the empty queue with a reserved name in one step, and does not count it.
    expect(reports.at(-1).done).toBeGreaterThanOrEqual(total - 1)
    const after = await store.dump()
    expect(await upgrade(store.backend())).toBeUndefined()
    expect(await store.dump()).toBe(after)
  })

  it('has nothing to do in an empty store', async () => {
    expect(await upgrade(empty(kind).backend())).toBeUndefined()
  })

  it.each([
    ['reserved-id', 'queue "b": the id "@request/1" is reserved'],
    ['reserved-queue', 'queue "@topic/b": a name that begins with @topic/ is reserved'],
  ])('names the cause and changes nothing in the store %s', async (name, cause) => {
    const store = await written(name, kind)
    const before = await store.dump()
    await expect(upgrade(store.backend())).rejects.toThrow(cause)
    expect(await store.dump()).toBe(before)
  })

  it('is asked for by a listing of the queues, which never says that there are none', async () => {
    const backend = (await written('6f59bc4', kind)).backend()
    const statsOfAll = async () => {
      for (const name of await backend.queues()) await backend.open(name, { close: async () => {} }).stats()
    }
    await expect(statsOfAll()).rejects.toMatchObject(REFUSED)
  })
})

describe.each(['redis', 'etcd'] as const)('on %s', (kind) => {
  it.each(['kinds', 'bare'])('the old queue %s is refused for reads and writes, and not changed', async (name) => {
    const store = await written('6f59bc4', kind)
    const before = await store.dump()
    const queue = new Queue(name, { backend: store.backend() })
    const calls = [
      queue.enqueue('x'),
      queue.tryReceive(),
      queue.stats(),
      queue.purge(),
      all(queue.peek()),
      all(queue.source()),
    ]
    await Promise.all(calls.map((call) => expect(call).rejects.toMatchObject(REFUSED)))
    await queue.close()
    expect(await store.dump()).toBe(before)
  })

  it('an old queue gets no message from a forward', async () => {
    const backend = (await written('6f59bc4', kind)).backend()
    const from = new Queue('new', { backend })
    await from.enqueue('x')
    const delivery = await from.tryReceive()
    await expect(delivery.forward(new Queue('bare', { backend }), 'y')).rejects.toMatchObject(REFUSED)
    expect(await delivery.ack()).toBe('settled')
  })

  it('a queue with both formats stays usable, and warns of the old messages', async () => {
    const backend = (await written('both-formats', kind)).backend()
    const onWarning = vi.fn()
    await new Queue('other', { backend, onWarning }).enqueue('newest')
    for (const _ of [1, 2]) await new Queue('both', { backend, onWarning }).enqueue('newest')
    expect(onWarning.mock.calls).toMatchObject([[{ queue: 'both', code: 'MILLRACE_OLD_FORMAT' }]])
  })
})

describe('a queue with both formats loses neither', () => {
  it('on Redis, where both may have the same id', async () => {
    const backend = (await written('both-formats', 'redis')).backend()
    expect(await upgrade(backend)).toMatchObject({ renamed: 1 })
    const queue = new Queue('both', { backend })
    expect((await all(queue.peek())).map(({ id, payload }) => `${id}: ${payload}`)).toEqual([
      ...['old-1: old-1', 'old-2: old-2', 'differs~old: older'],
      ...['new-1: new-1', 'new-2: new-2', 'same: same', 'differs: newer'],
    ])
    expect(await payloadsOf(backend, 'both')).toHaveLength(7)
    expect(await queue.stats()).toMatchObject({ enqueuedTotal: 7, ackedTotal: 7 })
    expect(await settingsOf(backend, 'both')).toMatchObject({ maxDeliveries: 7 })
  })

  it('on etcd, after it has asked to turn the limits on claims off', async () => {
    const backend = (await written('both-formats', 'etcd')).backend()
    const queue = new Queue('both', { backend, onWarning() {} })
    await queue.configure({ limits: { maxClaimed: 9 } })
    await expect(upgrade(backend)).rejects.toThrow('Turn perKey, rate and limits.maxClaimed off')
    await queue.configure({ limits: { maxClaimed: null } })
    await upgrade(backend)
    expect(await payloadsOf(backend, 'both')).toHaveLength(4)
  })

  it('on etcd, not even the messages that an old process has dropped', async () => {
    const store = await written('both-formats', 'etcd')
    // The new messages are stored, but their rows are gone.
    expect((await store.dump()).match(/^.*new-1.*$/gm)).toEqual(
      expect.not.arrayContaining([expect.stringMatching(/^\["[^"]*\/r\//)]),
    )
    const backend = store.backend()
    await upgrade(backend)
    expect(await payloadsOf(backend, 'both')).toEqual(['old-1', 'old-2', 'new-1', 'new-2'])
    expect(await new Queue('both', { backend }).stats()).toMatchObject({
      enqueuedTotal: 4,
      ackedTotal: 4,
      droppedTotal: 0,
    })
    expect(await settingsOf(backend, 'both')).toMatchObject({ maxDeliveries: 7 })
  })
})

it.each(['sqlite', 'redis'] as const)(
  'on %s an empty queue with a reserved name becomes no group of a topic',
  async (kind) => {
    const backend = (await written('6f59bc4', kind)).backend()
    await upgrade(backend)
    expect(await backend.queues()).toEqual([
      'aged',
      'bare',
      'binary',
      'kinds',
      'next',
      'paused',
      'perishable',
      '{odd}: name/%',
    ])
  },
)

describe('an old SQLite file', () => {
  async function oldFile(name = '6f59bc4') {
    const store = await written(name, 'sqlite')
    const database = new Database(store.url.slice('sqlite:'.length))
    onTestFinished(() => void database.close())
    return { store, database }
  }

  it('is upgraded when a queue opens it', async () => {
    await expectEveryKind((await oldFile()).store.backend(), { keepsClaims: true })
  })

  it('is upgraded in a transaction of the application, and stays old if that is rolled back', async () => {
    const { store, database } = await oldFile()
    const before = await store.dump()
    const bare = new Queue('bare', { backend: store.backend() })
    database.exec('BEGIN')
    bare.enqueueIn(database, 'rolled back')
    database.exec('ROLLBACK')
    expect(await store.dump()).toBe(before)
    database.transaction(() => bare.enqueueIn(database, 'committed'))()
    expect(await payloadsOf(store.backend(), 'bare')).toEqual(['plain', 'committed'])
  })

  it('is upgraded in the short moments in which a busy process leaves the lock free', async () => {
    const { store, database } = await oldFile()
    const backend = store.backend()
    const { connection } = backend
    const open = connection.open.bind(connection)
    let tries = 0
    database.exec('BEGIN IMMEDIATE')
    vi.spyOn(connection, 'open').mockImplementation(() => {
      if (++tries === 20) database.exec('COMMIT')
      return open()
    })
    expect(await upgrade(backend)).toMatchObject({ from: 2 })
    expect(tries).toBe(20)
  })

  it('keeps the tables and views of the application', async () => {
    const { store, database } = await oldFile()
    database.exec(`CREATE TABLE orders (id); INSERT INTO orders VALUES (1);
      CREATE VIEW depths AS SELECT ready FROM millrace_queues WHERE name = 'bare'`)
    await upgrade(store.backend())
    expect(database.prepare('SELECT * FROM orders, depths').all()).toEqual([{ id: 1, ready: 1 }])
  })

  it('gets the places of its ageing, although the old release had not given all of them', async () => {
    const { store, database } = await oldFile()
    database.exec(`UPDATE millrace_queues SET reranked = 0 WHERE name = 'aged';
      UPDATE millrace_messages SET rank = priority, place = arrivedAt WHERE id IN ('old', 'urgent')`)
    expect(await payloadsOf(store.backend(), 'aged')).toEqual(['old', 'urgent', 'above-the-cap'])
  })

  it('with a reserved name is refused with the cause when a queue opens it', async () => {
    const { store } = await oldFile('reserved-id')
    await expect(new Queue('a', { backend: store.backend() }).stats()).rejects.toThrow('"@request/1" is reserved')
  })

  it('is upgraded in the memory of a connection that answers with bigints', async () => {
    const database = new Database(':memory:').defaultSafeIntegers().exec(await (await oldFile()).store.dump())
    const backend = sqliteBackend(database)
    onTestFinished(async () => await backend.close())
    expect((await upgrade(backend)).queues).toContainEqual({ name: 'kinds', messages: 18, outcomes: 4 })
    await expectEveryKind(backend, { keepsClaims: true })
  })
})

describe('upgrade', () => {
  it('has nothing to do in memory', async () => {
    expect(await upgrade(memoryBackend())).toBeUndefined()
  })

  it('refuses a URL in place of a backend, and does not show its password', async () => {
    const error = await upgrade('redis://:secret@127.0.0.1' as never).catch((thrown) => thrown)
    expect(error).toMatchObject({ code: 'ERR_MILLRACE_INVALID_OPTION', field: 'backend' })
    expect(error.message).not.toContain('secret')
  })
})
