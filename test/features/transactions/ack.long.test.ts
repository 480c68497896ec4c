import { consume, type Delivery, type Failure, pipe, type Queue, retryInPlace } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { Task, Workflow } from 'millrace/workflow'
import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { all } from '../../../conformance/wait.ts'
import { expectStats, queueOn } from '../../support/queues.ts'
import { gate } from '../../support/wait.ts'
import { startRig } from './rig.ts'

const { server, backend, open, connect, begin } = await startRig()
const DONE = { state: 'done', result: 7 }
const dead = (reason: string) => ({ state: 'dead', reason: expect.stringContaining(reason) })

/** The first failure of its message `a` makes a dead letter. */
async function filled(options = {}): Promise<Queue> {
  const queue = open({ maxDeliveries: 1, ...options })
  await queue.enqueue('a', { id: 'a' })
  return queue
}

describe.each(['before', 'after'])('a handler that ends %s its transaction', (when) => {
  it.each([
    ['returns', 'COMMIT', DONE, []],
    ['throws', 'COMMIT', DONE, ['none']],
    ['returns', 'ROLLBACK', dead('was rolled back'), ['dead-letter']],
    ['throws', 'ROLLBACK', dead('broken'), ['dead-letter']],
  ])('and %s gets the outcome of the %s', async (how, end, outcome, failures) => {
    const [queue, tx, handled, reported] = [await filled(), await begin(), gate(), [] as string[]]
    async function handle({ ackWithin }: Delivery<unknown>): Promise<void> {
      await ackWithin(tx, 7)
      if (when === 'after') await tx.query(end)
      handled.open()
      if (how === 'throws') throw new Error('broken')
    }
    const working = consume(queue.source({ until: 'empty' }), handle, {
      onFailure: ({ next }: Failure) => reported.push(next),
    })
    await handled.promise
    if (when === 'before') {
      await expectStats(queue, { claimed: 1 })
      await tx.query(end)
    }
    expect(await working).toMatchObject({ acked: Number(end === 'COMMIT'), lost: 0 })
    expect(await queue.outcome('a')).toEqual(outcome)
    expect(reported).toEqual(failures)
  })
})

it.each([
  ['COMMIT', 1],
  ['ROLLBACK', 2],
])('retryInPlace runs a handler that throws after its %s %d times', async (end, times) => {
  const [queue, tx] = [await filled(), await begin()]
  let runs = 0
  await consume(pipe(queue.source({ until: 'empty' }), retryInPlace({ times: 1 })), async ({ ackWithin }) => {
    if (++runs > 1) return
    await ackWithin(tx)
    await tx.query(end)
    throw new Error('broken')
  })
  expect(runs).toBe(times)
  await expectStats(queue, { ackedTotal: 1 })
})

it.each([
  ['goes on', 'COMMIT', DONE],
  ['goes on', 'ROLLBACK', dead('was rolled back')],
  ['is left', 'COMMIT', DONE],
  ['is left', 'ROLLBACK', dead('was rolled back')],
])('a loop that %s gets the outcome of the %s', async (how, end, outcome) => {
  const [queue, tx] = [await filled(), await begin()]
  for await (const delivery of queue.source({ until: 'empty' })) {
    await delivery.ackWithin(tx, 7)
    await tx.query(end)
    if (how === 'is left') break
  }
  expect(await queue.outcome('a')).toEqual(outcome)
})

it('no other settlement overtakes an open transaction', async () => {
  const [queue, tx] = [await filled(), await begin()]
  const delivery = await queue.receive()
  await delivery.ackWithin(tx)
  expect(delivery.settled).toBe(true)
  for (const settle of [delivery.ack, delivery.fail, () => delivery.ackWithin(tx)])
    expect(await settle()).toBe('already-settled')
  await tx.query('ROLLBACK')
  expect(await queue.outcome('a')).toEqual(dead('was rolled back'))
})

it('a plain ack counts after a rollback, and after a statement that has failed', async () => {
  const [queue, tx] = [await filled(), await begin()]
  const delivery = await queue.receive()
  await expect(delivery.ackWithin(tx, 1n)).rejects.toMatchObject({ name: 'PayloadError' })
  await delivery.ackWithin(tx)
  await tx.query('ROLLBACK; BEGIN READ ONLY')
  await expect(delivery.ackWithin(tx)).rejects.toMatchObject({ code: '25006' })
  expect(await delivery.ack(7)).toBe('settled')
  expect(await queue.outcome('a')).toEqual(DONE)
})

it('the last connection of the pool can ack again after a rollback, also to a savepoint', async () => {
  const pool = new pg.Pool({ connectionString: server.url, max: 1 })
  onTestFinished(() => pool.end())
  const queue = queueOn(postgresBackend(pool), { leaseMs: 600_000 }, (await filled()).name)
  const [delivery, tx, answers] = [await queue.receive(), await pool.connect(), [] as string[]]
  for (const statement of ['BEGIN', 'ROLLBACK; BEGIN; SAVEPOINT s', 'ROLLBACK TO s', 'COMMIT']) {
    await tx.query(statement)
    answers.push(await delivery.ackWithin(tx, 5 + answers.length).catch(String))
  }
  tx.release()
  expect(answers).toEqual(['settled', 'settled', 'settled', 'already-settled'])
  expect(await queue.outcome('a')).toEqual(DONE)
})

it.each<[string, (queue: Queue) => Promise<unknown>, unknown]>([
  ['retry', (queue) => queue.retry('a').catch(String), expect.stringContaining('an open transaction has acked')],
  ['cancel', (queue) => queue.cancel('a'), 'cancelling'],
  ['purge', (queue) => queue.purge({ state: 'claimed' }), 0],
])('a %s by another process does not undo an ack that waits for its commit', async (_, steer, answer) => {
  const [queue, tx] = [await filled(), await begin()]
  const other = queueOn(connect(), {}, queue.name)
  await (await queue.receive()).ackWithin(tx, 7)
  expect(await steer(other)).toEqual(answer)
  expect(await other.tryReceive()).toBeUndefined()
  await tx.query('COMMIT')
  expect(await other.outcome('a')).toEqual(DONE)
})

it('an ack of a claim that has ended is stale', async () => {
  const [queue, tx] = [await filled(), await begin()]
  const delivery = await queue.receive()
  await queueOn(connect(), {}, queue.name).purge({ state: 'claimed' })
  expect(await delivery.ackWithin(tx)).toBe('stale')
  expect(delivery.signal.aborted).toBe(true)
})

it.each(['REPEATABLE READ', 'SERIALIZABLE'])('an ack in %s outlives renewals, and stores its log', async (level) => {
  const [queue, tx] = [await filled({ history: {} }), await begin(level)]
  const delivery = await queue.receive()
  await tx.query('SELECT 1')
  await delivery.extend(700_000)
  delivery.log('shipped')
  expect(await delivery.ackWithin(tx, 7)).toBe('settled')
  expect(await delivery.extend(800_000)).toBe('extended')
  await tx.query('COMMIT')
  expect(await delivery.extend(900_000)).toBe('stale')
  expect(await delivery.ack()).toBe('already-settled')
  expect(await all(queue.peek({ state: 'finished' }))).toMatchObject([{ result: 7, log: [{ text: 'shipped' }] }])
})

it('a close releases a message after a rollback, and leaves another to its open transaction', async () => {
  const [queue, tx] = [await filled(), await begin()]
  await queue.enqueue('b')
  await (await queue.receive()).ackWithin(tx)
  await tx.query('ROLLBACK; BEGIN')
  await (await queue.receive()).ackWithin(tx)
  expect(await queue.close({ graceMs: 0 })).toMatchObject({ released: 1, abandoned: 1 })
  await tx.query('COMMIT')
  await expectStats(open({}, queue.name), { ready: 1, claimed: 0, ackedTotal: 1 })
})

it('the commit of an ack ends the step of a workflow', async () => {
  const [ship, order] = [new Task('ship', { backend }), new Workflow('order', { backend })]
  const [tx, stop] = [await begin(), new AbortController()]
  const working = order.work((run) => run.step('ship', ship, 1), { signal: stop.signal })
  const { id } = await order.start(null)
  await (await ship.receive()).ackWithin(tx, 7)
  await tx.query('COMMIT')
  expect(await order.outcome(id)).toEqual(DONE)
  stop.abort()
  await working
})
