/** The caller's transaction may be missing, old or lost. */
import pg from 'pg'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { expectStats, queueOn } from '../../support/queues.ts'
import { startRig } from './rig.ts'

const { server, open, connect, begin } = await startRig()

describe.each(['a client', 'an adapter', 'an adapter that answers with rows', 'a pool'])('through %s', (kind) => {
  it.each(['enqueueWithin', 'ackWithin'])(
    '%s refuses only outside a transaction, and writes nothing',
    async (method) => {
      const queue = open()
      const [client, pool] = [await begin(), new pg.Pool({ connectionString: server.url })]
      onTestFinished(() => pool.end())
      const adapters = {
        'an adapter': { query: client.query.bind(client) },
        'an adapter that answers with rows': { query: async (text, values) => (await client.query(text, values)).rows },
      }
      const tx = adapters[kind] ?? client
      await queue.enqueueAll([1, 2, 3].map((payload) => ({ payload })))
      const [first, second, third] = [await queue.receive(), await queue.receive(), await queue.receive()]
      const call = (via, delivery) => (method === 'ackWithin' ? delivery.ackWithin(via) : queue.enqueueWithin(via, 4))
      await call(tx, first)
      await call(tx, second)
      await client.query('COMMIT')
      await expect(call(kind === 'a pool' ? pool : tx, third)).rejects.toMatchObject({
        name: 'InvalidOptionError',
        message: expect.stringContaining('not the pool'),
      })
      expect(await third.release()).toBe('settled')
      await expectStats(queue, method === 'ackWithin' ? { ready: 1, ackedTotal: 2 } : { ready: 3, ackedTotal: 0 })
    },
  )
})

it.each([
  ['nothing', () => undefined],
  ['the rows beside the result, as Sequelize does', (result) => [result.rows, result]],
])('refuses a client that answers with %s, and writes nothing', async (_, answerOf) => {
  const [queue, client] = [open(), await begin()]
  const query = async (text, values) => answerOf(await client.query(text, values))
  await expect(queue.enqueueWithin({ query }, 1)).rejects.toMatchObject({
    name: 'InvalidOptionError',
    message: expect.stringContaining('SqlTransaction'),
  })
  await client.query('COMMIT')
  await expectStats(queue, { enqueuedTotal: 0 })
})

it('an adapter needs a second statement only if its transaction has not written yet', async () => {
  const [queue, client] = [open(), await begin()]
  await queue.stats()
  const query = vi.fn(client.query.bind(client))
  await queue.enqueueWithin({ query }, 1)
  expect(query).toHaveBeenCalledTimes(2)
  await queue.enqueueWithin({ query }, 2)
  expect(query).toHaveBeenCalledTimes(3)
  await client.query('COMMIT')
  await expectStats(queue, { ready: 2 })
})

describe.each(['REPEATABLE READ', 'SERIALIZABLE'])('in %s', (level) => {
  /** The snapshot shows a lease that has ended, as it does in a transaction that is older than one lease. */
  async function withOldSnapshot() {
    const [queue, tx] = [open(), await begin(level)]
    await queue.enqueue('a', { id: 'a' })
    const delivery = await queue.receive()
    const moveLease = (ms: number) =>
      server.query('UPDATE millrace.messages SET due_at = due_at + $1 WHERE queue = $2', [ms, queue.name])
    // The consumer renews when its listener has connected. That renewal must not see the moved lease.
    const holder = await begin()
    await holder.query(`SELECT pg_advisory_xact_lock(hashtext('millrace'), millrace.lock_number($1))`, [queue.name])
    await moveLease(-700_000)
    await tx.query('SELECT')
    await moveLease(700_000)
    await holder.query('COMMIT')
    return { queue, tx, delivery }
  }

  it('a transaction that is older than one lease acks a live claim', async () => {
    const { queue, tx, delivery } = await withOldSnapshot()
    expect(await delivery.ackWithin(tx)).toBe('settled')
    await tx.query('COMMIT')
    await expectStats(queue, { ackedTotal: 1 })
  })

  it('such a transaction cannot ack a claim that has ended since', async () => {
    const { queue, tx, delivery } = await withOldSnapshot()
    await queueOn(connect(), {}, queue.name).retry('a')
    await expect(delivery.ackWithin(tx)).rejects.toMatchObject({ code: '40001' })
    await tx.query(`ROLLBACK; BEGIN ISOLATION LEVEL ${level}`)
    expect(await delivery.ackWithin(tx)).toBe('stale')
  })

  it('a transaction that is older than the claim gets a serialization failure, and its repeat acks', async () => {
    const [queue, tx] = [open(), await begin(level)]
    await queue.enqueue('a')
    await tx.query('SELECT')
    const delivery = await queue.receive()
    await expect(delivery.ackWithin(tx)).rejects.toMatchObject({ code: '40001' })
    await tx.query(`ROLLBACK; BEGIN ISOLATION LEVEL ${level}`)
    expect(await delivery.ackWithin(tx)).toBe('settled')
    await tx.query('COMMIT')
  })
})

it(`the caller's lock_timeout holds for the inbox`, async () => {
  const [queue, tx] = [open(), await begin()]
  await queue.enqueue('a')
  const delivery = await queue.receive()
  await tx.query(`SET LOCAL lock_timeout = '1h';
    ALTER TABLE millrace.inbox ADD waits text DEFAULT current_setting('lock_timeout')`)
  await queue.enqueueWithin(tx, 'b')
  await delivery.ackWithin(tx)
  const { rows } = await tx.query('SELECT waits FROM millrace.inbox WHERE queue = $1', [queue.name])
  await tx.query('ROLLBACK')
  expect(rows).toEqual([{ waits: '1h' }, { waits: '1h' }])
})
