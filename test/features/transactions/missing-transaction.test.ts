/** The caller's transaction may be missing, old or lost. */
import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { expectStats, queueOn } from '../../support/queues.js'
import { startRig } from './rig.js'

const { server, open, connect, begin } = await startRig()

describe.each(['a client', 'an adapter', 'a pool'])('through %s', (kind) => {
  it.each(['enqueueWithin', 'ackWithin'])('%s warns only outside a transaction, and counts', async (method) => {
    const warnings: Error[] = []
    const queue = queueOn(connect(), { onWarning: (warning) => warnings.push(warning) })
    const [client, pool] = [await begin(), new pg.Pool({ connectionString: server.url })]
    onTestFinished(() => pool.end())
    const tx = kind === 'an adapter' ? { query: client.query.bind(client) } : client
    await queue.enqueueAll([1, 2, 3].map((payload) => ({ payload })))
    const call = async (via) =>
      method === 'ackWithin' ? (await queue.receive()).ackWithin(via) : queue.enqueueWithin(via, 4)
    await call(tx)
    await call(tx)
    await client.query('COMMIT')
    expect(warnings).toEqual([])
    await call(kind === 'a pool' ? pool : tx)
    expect(warnings).toMatchObject([{ code: 'MILLRACE_NO_TRANSACTION', message: expect.stringContaining(method) }])
    await expectStats(queue, { ready: method === 'ackWithin' ? 0 : 6, claimed: 0 })
  })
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
