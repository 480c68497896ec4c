/** Workers of the last release and of today share runs that take turns. No run, no start and no place is lost. */
import * as library from 'millrace/workflow'
import { expect, it } from 'vitest'
import { all } from '../../../support/releases/stores/expectations.ts'
import { startStores, WORKFLOW_KINDS } from '../../../support/releases/stores/stores.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { World } from '../../../support/workflow/world.ts'
import { openBank } from './children/bank.js'
import { ONE_FOR_EACH_KEY, startInTurn } from './children/fill-turns.js'
import { Process } from './process.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })

const KEYS = ['anna', 'ben']

it.each(WORKFLOW_KINDS)('on %s, the runs of a key never overlap in a deploy and a rollback', async (kind) => {
  const store = empty(kind)
  const [old, backend] = [new Process(NEWEST, store), store.backend()]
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
