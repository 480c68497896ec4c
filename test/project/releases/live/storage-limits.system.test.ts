/** A release that knows no bounds on dead letters and on the bytes of a history shares a queue that has them. */
import { consume, Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { expect, it } from 'vitest'
import { conserved } from '../../../../src/testing/conserved.js'
import { all } from '../../../support/releases/stores/expectations.js'
import { KINDS, startStores, WORKFLOW_KINDS } from '../../../support/releases/stores/stores.js'
import { ignoreStalls } from '../../../support/steady-clock.js'
import { Process } from './process.js'

ignoreStalls()

const { empty, postgres } = await startStores({ withPostgres: true })
const UNAWARE = '55cebfad'
const UNIT = 10_000

it.each([...KINDS, 'postgres'] as const)(
  'on %s, it keeps the bounds on dead letters, and its totals add up',
  async (kind) => {
    const store = empty(kind)
    const queue = new Queue('q', { backend: store.backend(), retention: { maxDead: 2, deadMs: 1e9 } })
    await queue.stats()
    const old = new Process(UNAWARE, store)
    await old.ask('add', 'q', [['a'], ['b'], ['c'], ['d'], ['e']], { retention: { maxOutcomes: 7 } })
    await old.ask('call', 'q', 'configure', { retention: { outcomesMs: 1e6 } })
    const retention = { outcomesMs: 1e6, maxOutcomes: 7, maxDead: 2, deadMs: 1e9 }
    expect(await old.ask('drive', 'q', 'settings', {})).toMatchObject({ retention })
    for (let count = 0; count < 4; count += 1) await old.ask('bury', 'q')
    // Redis applies the bound at the end of a call, once a second.
    await expect.poll(() => queue.stats()).toMatchObject({ ready: 1, dead: 2, trimmedTotal: 2 })
    expect(await old.ask('call', 'q', 'stats')).toSatisfy(conserved)
    expect((await old.ask('takeAll')).q).toMatchObject({ taken: [{ payload: 'e' }], dead: [{ id: 'c' }, { id: 'd' }] })
    expect(await queue.stats()).toMatchObject({ ackedTotal: 1, purgedTotal: 2, trimmedTotal: 2 })
  },
)

it.each(WORKFLOW_KINDS)(
  'on %s, maxBytes holds for the messages that it adds to a history or deletes there',
  async (kind) => {
    const store = empty(kind)
    const history = { maxBytes: 4.5 * UNIT, maxMessages: 5 }
    const queue = new Queue('q', { backend: store.backend(), history })
    const old = new Process(UNAWARE, store)
    const add = (units: number[]) => queue.enqueueAll(units.map((count) => ({ payload: 'x'.repeat(count * UNIT) })))
    const finishHere = () => consume(queue.source({ until: 'empty' }), () => {})
    const expectKept = (...numbers: number[]) =>
      expect
        .poll(async () => (await all(queue.peek({ state: 'finished' }))).map(({ number }) => number))
        .toEqual(numbers)
    await add([2, 2])
    await finishHere()
    await old.ask('call', 'q', 'configure', { history: { keepMs: 1e9 } })
    expect(await old.ask('drive', 'q', 'settings', {})).toMatchObject({ history })

    await add([1, 1])
    await old.ask('takeAll')
    await expectKept(4, 3, 2)
    // `maxMessages` makes the old worker delete counted messages.
    await add([0, 0, 0, 0, 0])
    await old.ask('takeAll')
    await add([2, 2])
    await finishHere()
    await expectKept(11, 10, 9, 8, 7)
    await add([1])
    await finishHere()
    await expectKept(12, 11)

    // The old program has not asked for maxBytes in the history that it turns on.
    for (const change of [null, {}]) await old.ask('call', 'q', 'configure', { history: change })
    await add([3, 3])
    await old.ask('takeAll')
    await expectKept(2, 1)
  },
)

it('the tables of its postgresSchema() refuse the bounds, and name the remedy', async () => {
  const schema = 'unbounded'
  await postgres.query(await new Process(UNAWARE, postgres).ask('postgresSchema', schema))
  await postgres.query(`CREATE ROLE ${schema} LOGIN PASSWORD 'secret'; GRANT USAGE ON SCHEMA ${schema} TO ${schema};
    GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA ${schema} TO ${schema}`)
  const backend = postgresBackend(postgres.url.replace('postgres@', `${schema}:secret@`), { schema })
  const queue = new Queue('q', { backend, history: {} })
  for (const changes of [{ retention: { maxDead: 0 } }, { history: { maxBytes: 1 } }])
    await expect(queue.configure(changes)).rejects.toThrow('Run the SQL of postgresSchema()')
  expect(await queue.stats()).not.toHaveProperty('trimmedTotal')
  await backend.close()
})
