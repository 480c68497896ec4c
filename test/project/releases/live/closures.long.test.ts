/** Workers of the last release and of today share the runs of `children/bank.js`, as in a rolling deploy. */
import { Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import * as library from 'millrace/workflow'
import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { all, payloadsOf } from '../../../support/releases/stores/expectations.ts'
import { startStores, WORKFLOW_KINDS } from '../../../support/releases/stores/stores.ts'
import { NEWEST, WITH_RECEIPTS } from '../../../support/releases/versions.ts'
import { withOldSchema } from '../../../support/sources/postgres/operating/old-schema.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { openBank } from './children/bank.js'
import { Process } from './process.ts'

ignoreStalls()

const { empty, postgres } = await startStores({ withPostgres: true })

type Bank = ReturnType<typeof openBank>
/** For each function its result without the names of the workers, and then the labels of all its attempts. */
type Runs = Record<string, [result: unknown, ...labels: string[]]>

const RUNS: Runs = {
  wait: [['a', 'yes', 'b'], 'a', 'b'],
  'second-wait': [['a', ['failed', 'remind', 'yes'], 'b'], 'a', 'remind', 'b'],
  'changed-true': [[true, ['a', 'yes', 'b'], true], 'a', 'b'],
  'same-values': [true],
  race: [['a', 'yes', 'last'], 'a', 'last'],
  map: [['a', ['m0', 'm1', 'm2'], 'b'], 'a', 'm0', 'm1', 'm2', 'b'],
  parent: [['a', ['a', 'hang', 'b'], 'b'], 'a', 'child/a', 'child/hang', 'child/b', 'b'],
  undoing: ['failed', 'bad', 'undo-c', 'hang', 'undo-a'],
}

const nameOf = (id: string) => id.split(' ')[0]

/** Starts a run of each function, and fulfils with their ids. */
function startAll({ accounts }: Bank, runs: Runs, round: number | string): Promise<string[]> {
  return Promise.all(
    Object.keys(runs).map(async (name) => (await accounts.start({ name }, { id: `${name} ${round}` })).id),
  )
}

async function untilAtRest({ accounts }: Bank, ids: readonly string[]): Promise<void> {
  for (const id of ids) {
    await until(`${id} has ended, or waits for a value`, async () => {
      const { end, steps } = await accounts.status(id)
      return end !== undefined || steps.some((step) => step.kind === 'wait' && !step.isOver && !step.until)
    })
  }
}

async function answer(bank: Bank, ids: readonly string[]): Promise<void> {
  await untilAtRest(bank, ids)
  await Promise.all(ids.map((id) => bank.accounts.send(id, 'go', 'yes')))
}

async function attemptsIn({ ledger }: Bank): Promise<{ path: string; id: string; worker: string }[]> {
  return (await all(ledger.peek())).map(({ payload }) => payload)
}

/** Checks the results, the attempts, and that each call has had one id of its own. */
async function expectEnds(bank: Bank, runs: Runs, ids: readonly string[]): Promise<void> {
  for (const id of ids) {
    const { state, result = state } = await bank.accounts.outcome(id)
    expect(JSON.parse(JSON.stringify(result).replace(/old:|new:/g, '')), id).toEqual(runs[nameOf(id)][0])
  }
  const attempts = await attemptsIn(bank)
  const paths = ids.flatMap((id) => runs[nameOf(id)].slice(1).map((label) => `${id}/${label}`))
  expect(attempts.map(({ path }) => path).sort()).toEqual(paths.sort())
  for (const { path, id } of attempts)
    expect(attempts.filter((other) => other.id === id)).toEqual(attempts.filter((other) => other.path === path))
}

describe.each(WORKFLOW_KINDS)('on %s', (kind) => {
  it('runs outlast a deploy and a rollback, and each effect happens once', async () => {
    const store = empty(kind)
    const old = new Process(NEWEST, store)
    const bank = openBank(library, store.backend(), 'new', { leaseMs: 600_000 })
    await old.ask('workInBank')
    const before = await startAll(bank, RUNS, 'before')
    await untilAtRest(bank, before)

    const stop = bank.work()
    const shared: string[] = []
    await until('both versions have worked on one run', async () => {
      const ids = await startAll(bank, RUNS, shared.length)
      shared.push(...ids)
      await answer(bank, ids)
      const ends = await Promise.all(ids.map((id) => bank.accounts.outcome(id)))
      return ends.some((end) => /old:.*new:|new:.*old:/.test(JSON.stringify(end)))
    })
    const during = await startAll(bank, RUNS, 'during')
    await old.ask('stop')
    const after = await startAll(bank, RUNS, 'after')
    await answer(bank, [...before, ...during])
    await Promise.all(before.map((id) => bank.accounts.outcome(id)))
    await untilAtRest(bank, after)
    await stop()

    await old.ask('workInBank')
    await answer(bank, after)
    const ids = [...before, ...shared, ...during, ...after]
    await expectEnds(bank, RUNS, ids)
    const listed = (await all(bank.accounts.list())).filter(({ parent }) => !parent)
    expect(listed.map(({ id }) => id).sort()).toEqual(ids.sort())
    expect(await all(bank.accounts.list({ state: 'running' }))).toEqual([])
  })
})

// Today's code uses these schemas as they are.
describe.each(WITH_RECEIPTS)('on the schema of %s', (release) => {
  it('a role that cannot change the tables has queues, transactions and workflows', async () => {
    const rig = new Rig(onTestFinished)
    const [{ schema }, url] = [rig, await withOldSchema(rig, postgres, release)]
    const [backend, client] = [postgresBackend(url, { schema }), new pg.Client(url)]
    onTestFinished(async () => void (await Promise.all([backend.close(), client.end()])))
    await client.connect()
    await expect(client.query(`ALTER TABLE ${schema}.messages ADD extra int`)).rejects.toThrow('must be owner')

    const mails = new Queue('mails', { backend, history: {} })
    await mails.enqueue('first')
    const delivery = await mails.receive()
    await client.query('BEGIN')
    await delivery.ackWithin(client)
    await mails.enqueueWithin(client, 'second')
    await client.query('COMMIT')
    expect(await payloadsOf(backend, 'mails')).toEqual(['second'])
    expect(await all(mails.peek({ state: 'finished' }))).toMatchObject([{ payload: 'second' }, { payload: 'first' }])

    const bank = openBank(library, backend, 'new', { leaseMs: 600_000 })
    const stop = bank.work()
    const ids = await startAll(bank, RUNS, 1)
    const watching = all(bank.accounts.watch('same-values 1'))
    await answer(bank, ids)
    await expectEnds(bank, RUNS, ids)
    await stop()
    expect(await watching).toContainEqual(expect.objectContaining({ value: 'word' }))
    expect(await all(bank.accounts.list({ state: 'failed' }))).toMatchObject([{ id: 'undoing 1' }])
  })
})
