/** Workers of a release and of today share runs that take turns. No run, no start and no place is lost. */
import * as library from 'millrace/workflow'
import { expect, it } from 'vitest'
import { all } from '../../../support/releases/stores/expectations.js'
import { startStores, WORKFLOW_KINDS } from '../../../support/releases/stores/stores.js'
import { endsSince, WITH_TURNS } from '../../../support/releases/versions.js'
import { ignoreStalls } from '../../../support/steady-clock.js'
import { until } from '../../../support/wait.js'
import { World } from '../../../support/workflow/world.js'
import { openBank } from './children/bank.js'
import { ONE_FOR_EACH_KEY, startInTurn } from './children/fill-turns.js'
import { Process } from './process.js'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })

const PAIRS = endsSince(WITH_TURNS[0])
const KEYS = ['anna', 'ben']

it.each(PAIRS)('on %s, the runs of a key never overlap in a deploy from %s and a rollback', async (kind, release) => {
  const store = empty(kind)
  const [old, backend] = [new Process(release, store), store.backend()]
  const bank = openBank(library, backend, 'new', { ...ONE_FOR_EACH_KEY, leaseMs: 600_000 })
  const { accounts } = bank
  const started: string[] = []
  /** Queues two runs for each key. Each version starts one, and each run waits for a value between two closures. */
  async function queueRuns(): Promise<void> {
    for (const key of KEYS) {
      const [byOld, byToday] = [`${key} ${started.length}`, `${key} ${started.length + 1}`]
      await old.ask('callAccounts', 'start', { name: 'wait' }, { id: byOld, key })
      await startInTurn(bank, byToday, 'wait')
      started.push(byOld, byToday)
    }
  }
  const results: string[] = []
  const ended = new Set<string>()
  const open = (key: string) => started.filter((id) => id.startsWith(key) && !ended.has(id))
  const untilWaits = (id: string) =>
    until(`${id} waits`, async () => (await accounts.status(id)).steps.at(-1)?.name === 'go')
  /** Ends the runs of each key but the last `left`. The first of those then has the place. */
  async function endRuns(left: number): Promise<void> {
    for (const key of KEYS) {
      while (open(key).length > left) {
        const [id] = open(key)
        await untilWaits(id)
        await accounts.send(id, 'go', 'yes')
        results.push(String((await accounts.outcome(id)).result))
        ended.add(id)
      }
      if (left > 0) await untilWaits(open(key)[0])
    }
  }

  await old.ask('workInBank', {}, ONE_FOR_EACH_KEY)
  await queueRuns()
  await endRuns(2)
  const stop = bank.work([accounts])
  await until('both versions have worked on one run', async () => {
    await queueRuns()
    await endRuns(2)
    return results.slice(KEYS.length * 2).some((result) => /old:.*new:|new:.*old:/.test(result))
  })
  await old.ask('stop')
  await queueRuns()
  await endRuns(2)
  await stop()
  await old.ask('workInBank', {}, ONE_FOR_EACH_KEY)
  await endRuns(0)

  expect(results.map((result) => result.replace(/old:|new:/g, ''))).toEqual(started.map(() => 'a,yes,b'))
  expect(results.at(-2)).toBe('new:a,yes,old:b')
  const attempts = (await all(bank.ledger.peek())).map(({ payload }) => payload.path)
  for (const key of KEYS) {
    const ofKey = (text: string) => text.startsWith(key)
    expect(attempts.filter(ofKey)).toEqual(started.filter(ofKey).flatMap((id) => [`${id}/a`, `${id}/b`]))
  }
  expect((await all(accounts.list({ state: 'done' }))).map(({ id }) => id).sort()).toEqual(started.toSorted())
  await expect.poll(() => new World(backend).ticketsOf(accounts)).toEqual({ queued: 0, placed: 0 })
})

// That release knows no turns, so it may exceed a limit.
it.each(WORKFLOW_KINDS)('on %s, a worker of 55cebfad meets runs that take turns', async (kind) => {
  const store = empty(kind)
  const backend = store.backend()
  const { accounts, work } = openBank(library, backend, 'new', { perKey: { concurrency: 1 }, leaseMs: 600_000 })
  const start = (id: string, name: string, options?: object) => accounts.start({ name }, { id, key: 'k', ...options })
  const resultOf = async (id: string) => (await accounts.outcome(id)).result
  let stop = work([accounts])
  await start('placed', 'wait')
  await until('the run waits', async () => (await accounts.status('placed')).steps.at(-1)?.name === 'go')
  await start('queued', 'wait')
  await accounts.send('queued', 'go', 'early')
  await until('the run has its value', async () => (await accounts.status('queued')).unusedValues.length > 0)
  await stop()

  const old = new Process('55cebfad', store)
  await old.ask('workInBank', {})
  await start('delayed', 'not-begun', { delayMs: 86_400_000 })
  await start('overtaking', 'not-begun')
  await accounts.post('queued', 'note', 'kept')
  await accounts.send('placed', 'go', 'yes')
  expect(await resultOf('placed')).toEqual(['new:a', 'yes', 'old:b'])
  expect(await resultOf('overtaking')).toEqual([{ name: 'not-begun' }, 'old:a'])
  await start('overtaking', 'wait', { ifExists: 'again' })
  const records = backend.open(`@workflow/${accounts.name}`, { close: async () => {} })
  await until('the old worker has put the start back', async () => {
    return (await records.inspect?.('@run/sweep/again/overtaking'))?.errors.length !== 0
  })
  await old.ask('stop')
  expect(await accounts.status('delayed')).toMatchObject({ queued: { reason: 'delay' } })
  expect(await accounts.status('queued')).toMatchObject({ queued: { reason: 'perKey' }, unusedValues: ['go', 'note'] })

  stop = work([accounts])
  await accounts.cancel('delayed')
  await accounts.send('overtaking', 'go', 'again')
  expect(await resultOf('queued')).toEqual(['new:a', 'early', 'new:b'])
  expect(await resultOf('overtaking')).toEqual(['new:a', 'again', 'new:b'])
  await expect.poll(() => new World(backend).ticketsOf(accounts)).toEqual({ queued: 0, placed: 0 })
  await stop()
})

it.each(WORKFLOW_KINDS)(
  'on %s, lifted limits let the queued runs begin before a rollback to 55cebfad',
  async (kind) => {
    const store = empty(kind)
    const { accounts, work } = openBank(library, store.backend(), 'new', { ...ONE_FOR_EACH_KEY, leaseMs: 600_000 })
    const ids = ['a', 'b', 'c']
    const stop = work([accounts])
    for (const id of ids) await accounts.start({ name: 'wait' }, { id, key: 'k' })
    await until('two runs are queued', async () => (await all(accounts.list({ queued: true }))).length === 2)
    await accounts.configure({ perKey: null, rate: null, limits: { maxRunning: null } })
    await until('no run is queued', async () => (await all(accounts.list({ queued: true }))).length === 0)
    await stop()

    const old = new Process('55cebfad', store)
    await old.ask('workInBank', {})
    expect((await old.ask('listAccounts')).sort()).toEqual(ids)
    for (const id of ids) await old.ask('callAccounts', 'send', id, 'go', 'yes')
    for (const id of ids) expect((await accounts.outcome(id)).result.slice(1)).toEqual(['yes', 'old:b'])
  },
)
