import { bytes, type Middleware, Queue } from 'millrace'
import { fromDrizzle, fromKnex, fromKysely, fromPrisma, postgresBackend } from 'millrace/postgres'
import { sqliteBackend } from 'millrace/sqlite'
import { Workflow } from 'millrace/workflow'
import pg from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { all, range } from '../../../conformance/wait.ts'
import { expectStats, queueOn } from '../../support/queues.ts'
import { freshPath } from '../../support/sources/sqlite/rig.ts'
import { drain, startRig } from './rig.ts'

const { server, backend, open, connect, begin } = await startRig()

it('an open transaction holds up no other call, its commit counts at once, and a rollback leaves nothing', async () => {
  const queue = open()
  const [slow, quick, undone] = [await begin(), await begin(), await begin()]
  await queue.enqueueWithin(slow, 'slow')
  await queue.enqueueWithin(undone, 'undone')
  await queue.enqueueWithin(quick, 'quick')
  await quick.query('COMMIT')
  await queue.enqueue('plain')
  expect(await drain(queue)).toEqual(['quick', 'plain'])
  await undone.query('ROLLBACK')
  await slow.query('COMMIT')
  await expectStats(queue, { ready: 1, enqueuedTotal: 3 })
  expect(await drain(queue)).toEqual(['slow'])
})

it.each([
  ['reject', ['first', 'b'], 1],
  ['dropOldest', ['b', 'c'], 0],
] as const)('a queue drops a duplicate after the commit, and keeps its limit by %s', async (whenFull, left, dead) => {
  const [queue, tx] = [open({ limits: { maxLength: 2, whenFull } }), await begin()]
  await queue.enqueue('first', { id: 'a' })
  for (const id of ['a', 'b', 'b', 'c']) expect(await queue.enqueueWithin(tx, id, { id })).toEqual({ id })
  await tx.query('COMMIT')
  await expectStats(queue, { dead })
  expect(await drain(queue)).toEqual(left)
})

it.each([
  ['reject', ['a1', 'a2', 'b1', 'b2'], 2],
  ['dropOldest', ['a3', 'a4', 'b1', 'b2'], 0],
] as const)(
  'after the commit a full key costs the other keys of its batch nothing, by %s',
  async (whenFull, left, dead) => {
    const [queue, tx] = [open({ perKey: { maxLength: 2 }, limits: { whenFull } }), await begin()]
    const entries = (...payloads: string[]) => payloads.map((payload) => ({ payload, key: payload[0] }))
    await queue.enqueueAll(entries('b1', 'a1'))
    await queue.enqueueAllWithin(tx, entries('a2', 'a3', 'b2'))
    await queue.enqueueAllWithin(tx, entries('a4'))
    await tx.query('COMMIT')
    await expectStats(queue, { dead })
    expect((await drain(queue)).sort()).toEqual(left)
  },
)

it('1,200 messages of one commit come whole and in order, also from calls that overlap', async () => {
  const [queue, tx] = [open(), await begin()]
  const entries = range(1_150).map((payload) => ({ payload }))
  await Promise.all([
    queue.enqueueAllWithin(tx, entries),
    queue.enqueueAllWithin(tx, []),
    ...range(50).map((n) => queue.enqueueWithin(tx, 1_150 + n)),
  ])
  await tx.query('COMMIT')
  expect(await drain(queue, 300)).toEqual(range(1_200))
})

it.each(['READ COMMITTED', 'SERIALIZABLE'])(
  'the first use of a store works on the last connection of the pool, in %s',
  async (level) => {
    const pool = new pg.Pool({ connectionString: server.url, max: 1 })
    const own = postgresBackend(pool, { schema: `new_${level.length}` })
    const tx = await pool.connect()
    onTestFinished(() => own.close().then(() => pool.end()))
    try {
      await tx.query(`BEGIN ISOLATION LEVEL ${level}; SELECT 1`)
      await new Queue('first', { backend: own, codec: bytes() }).enqueueWithin(tx, Uint8Array.of(0, 255))
      await tx.query('COMMIT')
    } finally {
      tx.release()
    }
    expect(await own.queues()).toEqual(['first'])
    expect([...(await new Queue('first', { backend: own }).tryTake())]).toEqual([0, 255])
  },
)

it('a message keeps its options, gets the headers of middleware, and counts its delay from the call', async () => {
  const stamp: Middleware = {
    enqueue: async ({ entries }, next) => next(entries.map((entry) => ({ ...entry, headers: { by: 'me' } }))),
  }
  const [queue, tx, payload] = [open({ middleware: [stamp] }), await begin(), { n: 1 }]
  await queue.enqueue('old', { id: 'a' })
  const storing = queue.enqueueWithin(tx, payload, {
    id: 'a',
    ifExists: 'replace',
    key: 'k',
    priority: 3,
    delayMs: 3_600_000,
  })
  payload.n = 2
  await storing
  const [{ now }] = await server.query('SELECT ceil(extract(epoch FROM now()) * 1000)::float8 AS now, pg_sleep(0.02)')
  await tx.query('COMMIT')
  const messages = await all(queue.peek())
  expect(messages).toMatchObject([{ payload: { n: 1 }, key: 'k', priority: 3, headers: { by: 'me' } }])
  expect(messages[0].dueAt).toBeLessThanOrEqual(now + 3_600_000)
})

it('a refused call stores nothing, and leaves the transaction usable', async () => {
  const [stored, tx] = [open({ codec: bytes(), limits: { maxPayloadBytes: 2 } }), await begin()]
  await stored.stats()
  const [fresh, byte] = [(options = {}) => open(options, stored.name), Uint8Array.of(1)]
  const schema = {
    '~standard': { version: 1, vendor: 'test', validate: async () => ({ issues: [{ message: 'no sku' }] }) },
  }
  const middleware = [{ enqueue: () => Promise.reject(new Error('not today')) }]
  await expect(fresh({ schema }).enqueueWithin(tx, byte)).rejects.toThrow('no sku')
  await expect(fresh({ middleware }).enqueueWithin(tx, byte)).rejects.toThrow('not today')
  await expect(fresh().enqueueWithin(tx, 1)).rejects.toMatchObject({ name: 'PayloadError' })
  await expect(fresh().enqueueAllWithin(tx, [{ payload: byte }, { payload: new Uint8Array(3) }])).rejects.toMatchObject(
    { limit: 'maxPayloadBytes' },
  )
  await expect(fresh().enqueueWithin(tx, byte, { priority: -1 })).rejects.toMatchObject({
    field: 'enqueueWithin.priority',
  })
  await fresh().enqueueWithin(tx, byte)
  await tx.query('COMMIT')
  await expectStats(stored, { enqueuedTotal: 1 })
  await stored.close()
  await expect(stored.enqueueWithin(tx, byte)).rejects.toMatchObject({ name: 'ClosedError' })
})

it('an error of the connection reaches the caller unchanged', async () => {
  const tx = await begin('READ COMMITTED, READ ONLY')
  await expect(open().enqueueWithin(tx, 1)).rejects.toMatchObject({ code: '25006' })
})

it('a connection to a database without the schema is refused', async () => {
  const other = new pg.Pool({ connectionString: new URL('template1', server.url).href })
  onTestFinished(() => other.end())
  await expect(open().enqueueWithin(other, 1)).rejects.toThrow('must be a connection to the database of the backend')
})

it('the error for a wrong kind of transaction says what to use', async () => {
  const tx = await begin()
  for (const wrong of [undefined, { query: {} }])
    await expect(open().enqueueWithin(wrong, 1)).rejects.toThrow('fromDrizzle')
  for (const adapt of [fromDrizzle, fromKnex, fromKysely, fromPrisma])
    expect(() => adapt(tx)).toThrow(`${adapt.name}.transaction must be`)
  expect(() => open().enqueueIn(tx, 1)).toThrow('it has enqueueWithin()')
  await expect(queueOn(sqliteBackend(freshPath())).enqueueWithin(tx, 1)).rejects.toThrow('it has enqueueIn()')
})

it('a run starts once, and only with its commit', async () => {
  const seen: unknown[] = []
  const watch: Middleware = {
    enqueue: ({ entries }, next) => next(entries).finally(() => seen.push(entries[0].payload)),
  }
  const [starter, worker] = [
    new Workflow('order', { backend, middleware: [watch] }),
    new Workflow('order', { backend: connect() }),
  ]
  const [tx, undone] = [await begin(), await begin()]
  const { id } = await starter.startWithin(undone, 0)
  for (const input of [1, 2]) expect(await starter.startWithin(tx, input, { id: 'a' })).toEqual({ id: 'a' })
  expect(await worker.status('a')).toBeUndefined()
  await Promise.all([tx.query('COMMIT'), undone.query('ROLLBACK')])
  expect([await worker.status('a'), await worker.status(id)]).toMatchObject([{ state: 'running' }, undefined])
  const stop = new AbortController()
  const working = worker.work((run, input) => run.do('double', () => 2 * input), { signal: stop.signal })
  expect(await starter.outcome('a')).toEqual({ state: 'done', result: 2 })
  stop.abort()
  await working
  expect(seen).toEqual([0, 1, 2])
})

it('runs that start in a transaction take turns, keep their delay, and replace each other', async () => {
  const starter = new Workflow<number>('turns', { backend, limits: { maxRunning: 1 } })
  const worker = new Workflow<number>('turns', { backend: connect() })
  const tx = await begin()
  for (const id of ['a1', 'a2', 'b1']) await starter.startWithin(tx, 0, { id, key: id.charAt(0) })
  await starter.startWithin(tx, 0, { id: 'later', delayMs: 86_400_000 })
  for (const input of [1, 2]) await starter.startWithin(tx, input, { id: 'last', priority: 1, ifExists: 'again' })
  await tx.query('COMMIT')
  const [seen, stop] = [[] as string[], new AbortController()]
  const working = worker.work((run, input) => run.do('note', () => seen.push(`${run.id} ${input}`)), {
    signal: stop.signal,
  })
  await starter.outcome('last')
  stop.abort()
  await working
  expect(seen).toEqual(['a1 0', 'b1 0', 'a2 0', 'last 2'])
  expect(await all(starter.list({ queued: true }))).toMatchObject([{ id: 'later', queued: { reason: 'delay' } }])
})
