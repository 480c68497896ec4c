/** The runs that a release has stored in `live/children/fill-turns.js` keep their places and their turns under today's code. */
import * as library from 'millrace/workflow'
import { expect, it } from 'vitest'
import { all } from '../../../support/releases/stores/expectations.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { World } from '../../../support/workflow/world.ts'
import { openBank } from '../live/children/bank.js'

const BEHIND_A_PLACE = ['anna answered', 'anna low', 'anna queued', 'ben queued', 'ben returning']
const NOT_BEGUN = [{ name: 'not-begun' }, 'new:a']

export function testTurns(written: Written, kind: Kind, release: string): void {
  /** Names no limit, so the stored one must hold. */
  async function open() {
    const backend = (await written(`${release}-turns`, kind)).backend()
    return { backend, ...openBank(library, backend, 'new', { leaseMs: 600_000 }) }
  }

  it('the queued runs show why they wait before a worker has seen them', async () => {
    const { accounts } = await open()
    const queued = (await all(accounts.list({ queued: true }))).map(({ id }) => id)
    expect(queued).toEqual(expect.arrayContaining([...BEHIND_A_PLACE, 'carl delayed', 'ida unseen']))
    for (const id of BEHIND_A_PLACE) expect((await accounts.status(id)).queued, id).toBeDefined()
    expect(await accounts.status('anna answered')).toMatchObject({ queued: { reason: 'perKey' }, unusedValues: ['go'] })
    expect(await accounts.status('carl delayed')).toMatchObject({ queued: { reason: 'delay' } })
    expect(await accounts.status('anna placed')).toMatchObject({ key: 'anna', queued: undefined })
  })

  it('a listing by key finds the same runs as a full listing, before and after a worker of today has run', async () => {
    const { accounts, work } = await open()
    async function expectSameRuns(): Promise<void> {
      const byKey = Map.groupBy(await all(accounts.list()), ({ key }) => key)
      byKey.delete(undefined)
      expect([...byKey.keys()]).toEqual(expect.arrayContaining(['anna', 'ben', 'finn', 'ida']))
      const idsOf = (runs: { id: string }[]) => runs.map(({ id }) => id).sort()
      for (const [key, runs] of byKey) expect(idsOf(await all(accounts.list({ key }))), key).toEqual(idsOf(runs))
    }
    await expectSameRuns()
    const stop = work([accounts])
    await accounts.outcome('ida unseen')
    await stop()
    await expectSameRuns()
  })

  it('each run ends in its turn, and leaves no ticket', async () => {
    const { backend, accounts, attempted, work } = await open()
    const resultOf = async (id: string) => (await accounts.outcome(id)).result
    const attemptsOf = (key: string) => attempted.filter((path) => path.startsWith(key))
    const stop = work([accounts])

    for (const id of ['carl due', 'hana offered', 'ida unseen']) expect(await resultOf(id), id).toEqual(NOT_BEGUN)
    expect(await resultOf('gus parent')).toEqual(['old:a', ['old:a', 'new:hang', 'new:b'], 'new:b'])
    expect(await accounts.outcome('anna cancelled')).toMatchObject({ state: 'cancelled' })
    expect([...attemptsOf('anna'), ...attemptsOf('ben')]).toEqual([])

    for (const key of ['anna', 'ben']) await accounts.send(`${key} placed`, 'go', 'new value')
    expect(await resultOf('anna answered')).toEqual(['new:a', 'old value', 'new:b'])
    for (const id of ['anna low', 'ben queued']) expect(await resultOf(id), id).toEqual(NOT_BEGUN)
    await accounts.send('ben aside', 'go', 'new value')
    expect(await resultOf('ben aside')).toEqual(['old:a', 'new value', 'new:b'])
    expect(attemptsOf('anna')).toEqual(
      ['placed/b', 'queued/a', 'answered/a', 'answered/b', 'low/a'].map((path) => `anna ${path}`),
    )
    expect(attemptsOf('ben')).toEqual(['placed/b', 'returning/b', 'queued/a', 'aside/b'].map((path) => `ben ${path}`))

    expect(await accounts.retry('finn failed')).toBe('retrying')
    expect(await resultOf('finn failed')).toEqual(['old:a', 'new:flaky', 'new:b'])
    await accounts.cancel('carl delayed')
    for (const id of ['dora again', 'emil again']) {
      await accounts.send(id, 'go', 'new value')
      await expect.poll(() => attemptsOf(id)).toEqual([`${id}/b`, `${id}/a`])
      expect(await resultOf(id)).toEqual(NOT_BEGUN)
    }
    await expect.poll(() => new World(backend).ticketsOf(accounts)).toEqual({ queued: 0, placed: 0 })
    expect(await all(accounts.list({ state: 'running' }))).toEqual([])
    await stop()
  })
}
