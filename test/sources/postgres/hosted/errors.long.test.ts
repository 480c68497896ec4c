/** An error of one connection or one message ends no worker, and fails no other message. */
import { Socket } from 'node:net'
import { consume } from 'millrace'
import pg from 'pg'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { expectStats } from '../../../support/queues.ts'
import { LOGIN, startHostedPooler } from '../../../support/servers/postgres/hosted-pooler.ts'
import { postgresUrl, startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { expectToWork, Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { followed, nameOf } from '../../../support/traffic.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

describe('behind a hosted pooler', () => {
  it.each([
    ['Max client connections reached', LOGIN],
    [`Couldn't connect to compute node`, LOGIN],
    ['Unable to check out process from the pool due to timeout', /"claim"/],
    ['DbHandler exited', /"acks"/],
  ])('a worker outlasts "%s"', async (message, request) => {
    const rig = new Rig(onTestFinished)
    const pooler = await rig.use(startHostedPooler(server.port))
    await rig.client(server.url).enqueue('a')
    const failed = Promise.all((request === LOGIN ? [1, 2] : [1]).map(() => pooler.failNext(request, message)))
    const summary = await consume(rig.client(postgresUrl(pooler)).source({ until: 'empty' }), () => {})
    expect(summary).toMatchObject({ acked: 1, lost: 0 })
    await failed
  })

  it('an enqueue that was stored before the error counts once', async () => {
    const rig = new Rig(onTestFinished)
    const pooler = await rig.use(startHostedPooler(server.port))
    const queue = rig.client(postgresUrl(pooler))
    const [enqueued] = await Promise.all([queue.enqueue('a'), pooler.failNext(/"inserts"/, 'DbHandler exited')])
    expect(enqueued.status).toBe('enqueued')
    await expectStats(queue, { enqueuedTotal: 1 })
  })

  it('an unknown tenant fails at once', async () => {
    const rig = new Rig(onTestFinished)
    const pooler = await rig.use(startHostedPooler(server.port))
    void pooler.failNext(LOGIN, 'Tenant or user not found')
    await expect(rig.client(postgresUrl(pooler)).enqueue('a')).rejects.toThrow(/cannot be used: Tenant/)
  })
})

describe('in a shared pool', () => {
  it.each([
    ['an open transaction', '', true],
    ['a failed transaction', 'SELECT 1 / 0', true],
    ['a transaction whose BEGIN is still on its way', '', false],
  ])('%s is neither used nor committed, and causes a warning', async (_, more, isAwaited) => {
    const [rig, warnings] = [new Rig(onTestFinished), [] as string[]]
    const pool = rig.pool({ connectionString: server.url, max: 1 })
    const queue = rig.client(pool, { onWarning: ({ code }) => warnings.push(code) })
    await queue.stats()
    for (const use of [() => queue.configure({ perKey: { concurrency: 1 } }), () => expectToWork(queue)]) {
      const client = await pool.connect()
      const sent = client.query(`BEGIN; CREATE TABLE ${rig.schema} (); ${more}`).catch(String)
      if (isAwaited) await sent
      client.release()
      await use()
      expect(await server.query(`SELECT FROM pg_tables WHERE tablename = '${rig.schema}'`)).toEqual([])
    }
    expect(warnings).toEqual(['MILLRACE_POSTGRES_LEAKED_TRANSACTION'])
  })

  it('a connection that has kept another role fails no call', async () => {
    const rig = new Rig(onTestFinished)
    const pool = rig.pool({ connectionString: server.url, max: 1 })
    const queue = rig.client(pool)
    await queue.stats()
    await pool.query('SET ROLE pg_monitor')
    await expectToWork(queue)
  })

  it('a worker ends after the pool has ended', async () => {
    const pool = new pg.Pool({ connectionString: server.url })
    const queue = new Rig(onTestFinished).client(pool)
    await queue.enqueue('a')
    await expect(queue.work(() => pool.end())).rejects.toThrow('the pool of the postgres backend is closed')
  })

  it('the option stream makes no socket that stays unused', () => {
    const [rig, sockets] = [new Rig(onTestFinished), [] as Socket[]]
    rig.backend(rig.pool({ connectionString: server.url, stream: () => sockets[sockets.push(new Socket()) - 1] }))
    expect(sockets).toHaveLength(0)
  })
})

describe('when the server refuses a row', () => {
  async function refusing(table: string, condition: string) {
    const rig = new Rig(onTestFinished)
    const queue = rig.client(server.url)
    await queue.enqueue('first', { id: 'first' })
    await server.query(`CREATE SEQUENCE ${rig.schema}; ALTER TABLE ${rig.schema}.${table}
      ADD CONSTRAINT rule CHECK (${condition.replace('NTH', `nextval('${rig.schema}')`)}) NOT VALID`)
    return { queue, lift: () => server.query(`ALTER TABLE ${rig.schema}.${table} DROP CONSTRAINT rule`) }
  }

  it('the enqueues beside it are stored', async () => {
    const { queue } = await refusing('messages', `id <> 'b'`)
    const answers = ['a', 'b', 'c'].map((id) => queue.enqueue(id, { id }).then(({ status }) => status, nameOf))
    expect(await Promise.all(answers)).toEqual(['enqueued', 'BackendError', 'enqueued'])
  })

  it('the acks beside it count', async () => {
    const { queue } = await refusing('messages', `(id, state) <> ('first', 'done')`)
    await queue.enqueue('second')
    const answers = [await queue.receive(), await queue.receive()].map(({ ack }) => ack().catch(nameOf))
    expect(await Promise.all(answers)).toEqual(['BackendError', 'settled'])
  })

  it('after the first commit of a call, the call counts as stored', async () => {
    const { queue } = await refusing('flushes', 'NTH > 1')
    expect(await queue.enqueue('a')).toMatchObject({ status: 'enqueued' })
  })

  it('a worker reports the cause, and goes on later', async () => {
    const { queue, lift } = await refusing('messages', `state <> 'claimed'`)
    const worker = followed(queue)
    await expect.poll(() => String(worker.events[0]?.error)).toMatch(/^BackendUnavailableError.*check constraint/)
    await lift()
    await expect.poll(() => worker.seen).toEqual(['first 1'])
  })
})
