/** The members of a batch share the statements of their transaction. */
import { batch, concatMap, type Delivery, drain, pipe, type Queue, type SqlTransaction } from 'millrace'
import { fromKnex, postgresBackend } from 'millrace/postgres'
import pg from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { expectStats, queueOn } from '../../support/queues.ts'
import { until } from '../../support/wait.ts'
import { startRig } from './rig.ts'

const { server, connect, begin } = await startRig()
const SIZE = 120
/** The polls depend on the time. A poll for each member needs `SIZE` statements on any machine. */
const FEW = SIZE / 2

/** Collects the texts of the statements that a client sends from now on. */
function record(client: pg.ClientBase, texts: string[] = []): string[] {
  const query = client.query.bind(client)
  client.query = (statement, ...rest) => {
    texts.push(statement.text ?? statement)
    return query(statement, ...rest)
  }
  return texts
}

async function filled(size = SIZE) {
  const [pool, texts] = [new pg.Pool({ connectionString: server.url }), [] as string[]]
  pool.on('connect', (client) => record(client, texts))
  onTestFinished(() => pool.end())
  const queue = queueOn<number>(postgresBackend(pool), { leaseMs: 600_000, maxDeliveries: 1 })
  await queue.enqueueAll(range(size).map((payload) => ({ payload, id: `${payload}` })))
  return { queue, polls: () => texts.filter((text) => text.includes('pg_visible_in_snapshot')).length }
}

function inOneBatch(queue: Queue<number>, handler: (members: Delivery<number>[]) => Promise<unknown>) {
  return drain(pipe(queue.source(), batch({ size: SIZE, withinMs: 600_000 }), concatMap(handler)), { onFailure() {} })
}

const ackAll = (members: Delivery<number>[], tx: SqlTransaction) =>
  Promise.all(members.map(({ ackWithin, payload }) => ackWithin(tx, payload)))

it('the acks that a handler sends together take two statements, and keep their results', async () => {
  const [{ queue, polls }, tx] = [await filled(), await begin()]
  const sent = record(tx)
  const summary = await inOneBatch(queue, async (members) => {
    expect(await ackAll(members, tx)).toEqual(members.map(() => 'settled'))
    await tx.query('COMMIT')
  })
  expect([summary.acked, sent.length]).toEqual([SIZE, 3])
  expect(polls()).toBeLessThan(FEW)
  for (const result of [0, 1, SIZE - 1]) expect(await queue.outcome(`${result}`)).toEqual({ state: 'done', result })
  await expectStats(queue, { ackedTotal: SIZE })
})

it('the members share their statements although each has called the adapter of an ORM', async () => {
  const [{ queue }, tx] = [await filled(), await begin()]
  const sent = record(tx)
  const raw = (text: string, values: string[]) => {
    let number = 0
    const numbered = text.replaceAll('?', () => `$${++number}`)
    return tx.query(numbered, values)
  }
  const trx = { raw }
  await tx.query('SELECT pg_current_xact_id()')
  const { acked } = await inOneBatch(queue, async (members) => {
    await Promise.all(members.map(({ ackWithin }) => ackWithin(fromKnex(trx))))
    await tx.query('COMMIT')
  })
  expect([acked, sent.length]).toEqual([SIZE, 4])
})

it('one watch sees the commit of all the acks that a loop has awaited, each through another adapter', async () => {
  const [{ queue, polls }, tx] = [await filled(), await begin()]
  const sent = record(tx)
  const summary = await inOneBatch(queue, async (members) => {
    for (const { ackWithin } of members) await ackWithin({ query: (text, values) => tx.query(text, values) })
    // The commit follows the end of the handler, so only a poll can see it.
    const before = polls()
    void until('two more polls', () => polls() >= before + 2).then(() => tx.query('COMMIT'))
  })
  expect(summary.acked).toBe(SIZE)
  // The first statement finds a transaction that has not written yet.
  expect(sent.filter((text) => text.includes('ack_within'))).toHaveLength(SIZE + 1)
  expect(polls()).toBeLessThan(FEW)
})

it('a transaction that is repeated after a rollback needs few statements again', async () => {
  const [{ queue }, tx] = [await filled(), await begin()]
  const sent = record(tx)
  const { acked } = await inOneBatch(queue, async (members) => {
    await ackAll(members, tx)
    await tx.query('ROLLBACK; BEGIN')
    await ackAll(members, tx)
    await tx.query('COMMIT')
  })
  expect(acked).toBe(SIZE)
  expect(sent.length).toBeLessThan(FEW)
})

it.each([0, 1])('member %d is stale alone', async (stale) => {
  const [{ queue }, tx] = [await filled(3), await begin()]
  const members = [await queue.receive(), await queue.receive(), await queue.receive()]
  await queueOn(connect(), {}, queue.name).retry(`${stale}`)
  const answers = await ackAll(members, tx)
  await tx.query('COMMIT')
  expect(answers).toEqual(range(3).map((index) => (index === stale ? 'stale' : 'settled')))
  await expectStats(queue, { ackedTotal: 2, ready: 1 })
})

it('a rollback to a savepoint undoes only the acks behind it', async () => {
  const [{ queue }, tx] = [await filled(6), await begin()]
  const summary = await inOneBatch(queue, async (members) => {
    await ackAll(members.slice(0, 3), tx)
    await tx.query('SAVEPOINT s')
    await ackAll(members.slice(3), tx)
    await tx.query('ROLLBACK TO s; COMMIT')
  })
  expect(summary).toMatchObject({ acked: 3, deadLettered: 3 })
  expect(await queue.outcome('2')).toEqual({ state: 'done', result: 2 })
})

it.each([
  ['ROLLBACK', 0],
  ['ROLLBACK TO s; COMMIT', 0],
  ['COMMIT', 5],
])('the acks that a handler has not awaited follow its %s', async (end, ackedTotal) => {
  const [{ queue }, tx] = [await filled(5), await begin()]
  await tx.query('SAVEPOINT s')
  await inOneBatch(queue, (members) => Promise.all([ackAll(members, tx), tx.query(end)]))
  await expectStats(queue, { ackedTotal, dead: 5 - ackedTotal })
})

it('each member gets the error of a statement that has failed', async () => {
  const [{ queue }, tx] = [await filled(3), await begin('READ COMMITTED READ ONLY')]
  const members = [await queue.receive(), await queue.receive(), await queue.receive()]
  const errors = await Promise.all(members.map(({ ackWithin }) => ackWithin(tx).catch(({ code }) => code)))
  expect(errors).toEqual(['25006', '25006', '25006'])
})

it('large results go in several statements', async () => {
  const [{ queue }, tx, result] = [await filled(4), await begin(), 'x'.repeat(500_000)]
  const sent = record(tx)
  await inOneBatch(queue, async (members) => {
    await Promise.all(members.map(({ ackWithin }) => ackWithin(tx, result)))
    await tx.query('COMMIT')
  })
  expect(sent.length).toBeGreaterThan(3)
  expect(await queue.outcome('3')).toEqual({ state: 'done', result })
})
