/** A job and a schedule change with the caller's transaction, on PostgreSQL and on SQLite. */
import { once } from 'node:events'
import { DatabaseSync } from 'node:sqlite'
import { bytes, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { sqliteBackend } from 'millrace/sqlite'
import { Schedules, Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { expectStats } from '../../support/queues.ts'
import { withOldSchema } from '../../support/sources/postgres/operating/old-schema.ts'
import { inTransactionOf, Rig } from '../../support/sources/postgres/operating/rig.ts'
import { startRig } from './rig.ts'

const { server } = await startRig()
const YEARLY = { cron: '0 0 1 1 *' }
const WAITING = { expect: { state: 'delayed' } }

/** `call` calls the twin of a method that this store has. */
const STORES = {
  async postgres() {
    const rig = new Rig(onTestFinished)
    const client = await rig.session(server.url)
    const call = (owner, method, ...args) => owner[`${method}Within`](client, ...args)
    return { backend: rig.backend(server.url), call, run: (sql) => client.query(sql) }
  },
  async sqlite() {
    const db = new DatabaseSync(':memory:')
    const backend = sqliteBackend(db)
    onTestFinished(() => backend.close())
    return { backend, call: (owner, method, ...args) => owner[`${method}In`](db, ...args), run: (sql) => db.exec(sql) }
  },
}

describe.each(Object.entries(STORES))('on %s', (_, makeStore) => {
  async function open(options = {}) {
    const { backend, call, run } = await makeStore()
    async function transact(end: string, work): Promise<void> {
      await run('BEGIN')
      await work(call)
      await run(end)
    }
    const jobs = new Queue('jobs', { backend, leaseMs: 600_000, ...options })
    return { backend, jobs, schedules: new Schedules('shop', { backend }), transact }
  }

  it('a cancel counts after a commit, and not after a rollback', async () => {
    const { jobs, transact } = await open()
    const id = 'a\\"\0é'
    await jobs.enqueue('a', { id })
    await transact('ROLLBACK', (call) => call(jobs, 'cancel', id))
    await expectStats(jobs, { ready: 1 })
    await transact('COMMIT', (call) => call(jobs, 'cancel', id))
    expect(await jobs.tryReceive()).toBeUndefined()
    expect(await jobs.outcome(id)).toMatchObject({ state: 'cancelled' })
  })

  it('cancels and enqueues keep the order of their calls, in a queue that is new', async () => {
    const { jobs, transact } = await open()
    await transact('COMMIT', (call) =>
      Promise.all([
        call(jobs, 'cancel', 'a'),
        call(jobs, 'enqueue', 'first', { id: 'a' }),
        call(jobs, 'cancel', 'a'),
        call(jobs, 'enqueue', 'second', { id: 'a' }),
      ]),
    )
    expect([await jobs.tryTake(), await jobs.tryTake()]).toEqual(['second', undefined])
  })

  it('the commit of a cancel aborts a running job, unless expect spares it', async () => {
    const { jobs, transact } = await open()
    await jobs.enqueueAll(['spared', 'aborted'].map((id) => ({ id, payload: id })))
    const [spared, aborted] = [await jobs.receive(), await jobs.receive()]
    const abort = once(aborted.signal, 'abort')
    await transact('COMMIT', async (call) => {
      await call(jobs, 'cancel', 'spared', WAITING)
      await call(jobs, 'cancel', 'aborted')
    })
    await abort
    await Promise.all([spared.release(), aborted.release()])
    expect([await jobs.tryTake(), await jobs.tryTake()]).toEqual(['spared', undefined])
  })

  it('a cancel and an enqueue replace a running job: the new one begins when the old one has stopped', async () => {
    const { jobs, transact } = await open()
    await jobs.enqueue('old', { id: 'a' })
    const old = await jobs.receive()
    const abort = once(old.signal, 'abort')
    await transact('COMMIT', async (call) => {
      await call(jobs, 'cancel', 'a')
      for (const payload of ['new', 'duplicate']) await call(jobs, 'enqueue', payload, { id: 'a' })
    })
    await abort
    expect(await jobs.tryTake()).toBeUndefined()
    await old.release()
    expect([await jobs.tryTake(), await jobs.tryTake()]).toEqual(['new', undefined])
  })

  it('an ack in a transaction that follows a cancel frees the id', async () => {
    const { jobs, transact } = await open()
    await jobs.enqueue('old', { id: 'a' })
    const old = await jobs.receive()
    await jobs.cancel('a')
    await transact('COMMIT', (call) => call(old, 'ack'))
    expect(await jobs.enqueue('new', { id: 'a' })).toMatchObject({ status: 'enqueued' })
  })

  it.each([3_600_000, 20])(
    'the enqueues for a date in %i ms keep their order, also if it has come at the commit',
    async (ms) => {
      const { jobs, transact } = await open()
      await jobs.size()
      const runAt = Date.now() + ms
      await transact('COMMIT', async (call) => {
        // The server cannot apply the entry of a taken id, so a process applies that one.
        for (const n of range(12)) await call(jobs, 'enqueue', n, { runAt, id: `${n === 4 ? 0 : n}` })
        if (ms < 1_000) await expect.poll(() => Date.now()).toBeGreaterThan(runAt)
      })
      expect(await Array.fromAsync(jobs.peek(), ({ payload }) => payload)).toEqual(range(12).toSpliced(4, 1))
    },
  )

  it('a schedule that one transaction removes and sets again has none of the old slots', async () => {
    const { jobs, schedules, transact } = await open()
    await schedules.set('a', jobs, 1, { everyMs: 1 })
    const [{ nextAt }] = await schedules.list()
    await expect.poll(() => Date.now()).toBeGreaterThan(nextAt)
    const startAt = Date.now() + 86_400_000
    await transact('COMMIT', async (call) => {
      await call(schedules, 'remove', 'a')
      await call(schedules, 'set', 'a', jobs, 2, { everyMs: 1, startAt })
    })
    expect(await schedules.list()).toMatchObject([{ nextAt: startAt, lastAt: undefined }])
  })

  it('a schedule is set, changed and removed by a commit, and not by a rollback', async () => {
    const { jobs, schedules, transact } = await open()
    const crons = async () => (await schedules.list()).map(({ options }) => options.cron)
    const changes = [
      [(call) => call(schedules, 'set', 'a', jobs, 1, YEARLY), [YEARLY.cron]],
      [(call) => call(schedules, 'set', 'a', jobs, 1, { cron: '0 0 2 2 *' }), ['0 0 2 2 *']],
      [(call) => call(schedules, 'remove', 'a'), []],
    ]
    for (const [change, expected] of changes) {
      const before = await crons()
      await transact('ROLLBACK', change)
      expect(await crons()).toEqual(before)
      await transact('COMMIT', change)
      expect(await crons()).toEqual(expected)
    }
  })

  it('a schedule that one transaction removes and sets again exists', async () => {
    const { jobs, schedules, transact } = await open()
    await schedules.set('a', jobs, 1, YEARLY)
    await transact('COMMIT', (call) =>
      Promise.all([call(schedules, 'remove', 'a'), call(schedules, 'set', 'a', jobs, 1, YEARLY)]),
    )
    expect(await schedules.list()).toMatchObject([{ name: 'a' }])
  })

  it('a worker sends the slots, and the new target has its options', async () => {
    const { backend, jobs, schedules, transact } = await open({ codec: bytes() })
    await transact('COMMIT', (call) => call(schedules, 'set', 'a', jobs, Uint8Array.of(255), { everyMs: 5 }))
    const stop = new AbortController()
    const working = schedules.work({ signal: stop.signal })
    expect([...(await new Queue('jobs', { backend }).take())]).toEqual([255])
    stop.abort()
    await working
  })

  it('a schedule starts the runs of a workflow', async () => {
    const { backend, schedules, transact } = await open()
    const workflow = new Workflow('report', { backend })
    await transact('COMMIT', (call) => call(schedules, 'set', 'a', workflow, 7, YEARLY))
    const { id } = await schedules.runNow('a')
    expect(await workflow.status(id)).toMatchObject({ input: 7 })
  })

  it('a change keeps a pause and an overdue slot', async () => {
    const { jobs, schedules, transact } = await open()
    await schedules.set('a', jobs, 1, { everyMs: 1 })
    await schedules.pause('a')
    const [{ nextAt, pausedAt }] = await schedules.list()
    await expect.poll(() => Date.now()).toBeGreaterThan(nextAt)
    await transact('COMMIT', (call) => call(schedules, 'set', 'a', jobs, 2, YEARLY))
    expect(await schedules.list()).toMatchObject([{ nextAt, pausedAt, options: YEARLY }])
  })

  it.each([
    ['remove', () => [], []],
    ['set', (jobs) => [jobs, 2, YEARLY], [{ options: YEARLY }]],
  ])('a worker that holds the timer cannot undo a %s', async (method, argumentsOf, expected) => {
    const { backend, jobs, transact } = await open()
    const [reached, proceed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    const enqueue = async ({ entries }, next) => {
      reached.resolve()
      await proceed.promise
      return next(entries)
    }
    const schedules = new Schedules('shop', { backend, middleware: [{ name: 'hold', enqueue }], onWarning() {} })
    await schedules.set('a', jobs, 1, { everyMs: 1 })
    const stop = new AbortController()
    const working = schedules.work({ signal: stop.signal })
    await reached.promise
    await transact('COMMIT', (call) => call(schedules, method, 'a', ...argumentsOf(jobs)))
    proceed.resolve()
    stop.abort()
    await working
    expect(await schedules.list()).toMatchObject(expected)
    expect(await Array.fromAsync(jobs.peek(), ({ payload }) => payload)).not.toContain(1)
  })

  it('a refused schedule leaves the transaction usable', async () => {
    const { jobs, schedules, transact } = await open()
    await transact('COMMIT', async (call) => {
      const set = async (payload, options) => call(schedules, 'set', 'a', jobs, payload, options)
      await expect(set(1, { cron: 'never' })).rejects.toMatchObject({ name: 'InvalidOptionError' })
      await expect(set(1n, YEARLY)).rejects.toMatchObject({ name: 'PayloadError' })
      await call(jobs, 'enqueue', 'a')
    })
    expect([await schedules.list(), await jobs.size()]).toEqual([[], 1])
  })
})

describe('on PostgreSQL', () => {
  it('the calls need no second connection, and refuse the pool itself', async () => {
    const rig = new Rig(onTestFinished)
    const pool = rig.pool({ connectionString: server.url, max: 1 })
    const backend = rig.backend(pool)
    const [jobs, schedules] = [new Queue('jobs', { backend }), new Schedules('shop', { backend })]
    const calls = [
      (client) => schedules.setWithin(client, 'a', jobs, 1, YEARLY),
      (client) => schedules.removeWithin(client, 'b'),
      (client) => jobs.cancelWithin(client, 'a'),
    ]
    for (const call of calls) await expect(call(pool)).rejects.toThrow('must be an open transaction')
    expect(await backend.queues()).toEqual([])
    for (const call of calls) await inTransactionOf(pool, call)
    expect(await schedules.list()).toMatchObject([{ name: 'a' }])
  })

  it('an open transaction with a cancel holds no worker up, and the view shows the cancel', async () => {
    const rig = new Rig(onTestFinished)
    const [jobs, client] = [rig.client(server.url), await rig.session(server.url)]
    await jobs.enqueue('a', { id: 'a' })
    await client.query('BEGIN')
    await jobs.cancelWithin(client, 'a')
    const { rows } = await client.query(`SELECT id, state FROM ${rig.schema}.readable ORDER BY state`)
    expect(rows).toEqual(['cancelling', 'ready'].map((state) => ({ id: 'a', state })))
    expect(await jobs.take()).toBe('a')
    await client.query('COMMIT')
    expect(await jobs.outcome('a')).toMatchObject({ state: 'done' })
  })

  it('a cancel migrates an earlier schema, and is refused if its role cannot', async () => {
    const rig = new Rig(onTestFinished)
    const url = await withOldSchema(rig, server, 'c01d74d9')
    const cancelAs = (role: string) =>
      inTransactionOf(rig.pool({ connectionString: role }), (client) => rig.client(role).cancelWithin(client, 'a'))
    await expect(cancelAs(url)).rejects.toThrow('Run the SQL of postgresSchema()')
    await cancelAs(server.url)
    await cancelAs(url)
  })
})

it('another backend refuses the calls', async () => {
  const backend = memoryBackend()
  const [jobs, schedules] = [new Queue('jobs', { backend }), new Schedules('shop', { backend })]
  const refusal = { name: 'UnsupportedError' }
  await expect(jobs.cancelWithin({ query() {} }, 'a')).rejects.toMatchObject(refusal)
  await expect(schedules.setWithin({ query() {} }, 'a', jobs, 1, YEARLY)).rejects.toMatchObject(refusal)
  expect(() => schedules.removeIn({}, 'a')).toThrow(expect.objectContaining(refusal))
})
