/** A worker of version 0.4.0 knows no turns. It may exceed a limit, but it loses no run, no start and no place. */
import * as library from 'millrace/workflow'
import { expect, it } from 'vitest'
import { until } from '../../support/wait.js'
import { World } from '../../workflow/world.js'
import { startStores, WORKFLOW_KINDS } from '../stores/stores.js'
import { openBank } from './children/bank.js'
import { Process } from './process.js'

const { empty } = await startStores({ withPostgres: true })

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
