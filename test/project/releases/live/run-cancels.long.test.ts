/** A cancel names the run that its user has seen. The last release may have started that run, or may be its worker. */
import * as library from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { startStores, WORKFLOW_KINDS } from '../../../support/releases/stores/stores.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { openBank } from './children/bank.js'
import { Process } from './process.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })

describe.each(WORKFLOW_KINDS)('beside a worker of the last release on %s', (kind) => {
  it.each(['old', 'new'])('a cancel follows the restart of a run that the %s code has started', async (starter) => {
    const store = empty(kind)
    const old = new Process(NEWEST, store)
    const { accounts } = openBank(library, store.backend(), 'new', { leaseMs: 600_000 })
    const id = 'restarted'
    await accounts.pause()
    await old.ask('workInBank')
    await (starter === 'old' ? old.ask('callAccounts', 'start', null, { id }) : accounts.start(null, { id }))
    const { instance } = await accounts.status(id)
    await accounts.resume()
    await until('it waits in its second round', async () => (await accounts.status(id)).steps.at(-1)?.kind === 'wait')

    expect(await accounts.cancel(id, { expect: { instance } })).toBe('cancelling')
    expect(await accounts.outcome(id)).toMatchObject({ state: 'cancelled' })
    expect(await accounts.status(id)).toMatchObject({ isUndone: true })
  })
})
