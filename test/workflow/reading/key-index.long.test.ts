import { sqliteBackend } from 'millrace/sqlite'
import { type RunSummary, Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { millrace, openStore } from '../../support/cli/in-process.ts'
import { STORES } from '../../support/differential/stores.ts'
import { freshPath } from '../../support/sources/sqlite/rig.ts'
import { all, on, range, viewOf } from '../../support/workflow/world.ts'

const [RUNS, OF_ANNA] = [20_000, 10]

function bytesIn(answer: unknown): number {
  if (ArrayBuffer.isView(answer)) return answer.byteLength
  if (typeof answer !== 'object' || answer === null) return String(answer).length
  return Object.values(answer).reduce((sum, each) => sum + bytesIn(each), 0)
}

it.each(['sqlite', 'postgres', 'redis'] as const)(
  "listing a tenant's 10 runs among 20,000 takes at most 10 calls and 100 kB, on %s",
  async (kind) => {
    const store = await STORES[kind]()
    onTestFinished(store.stop)
    await on(store.client(), async ({ backend, flow }) => {
      const runs = flow<string, void>()
      for (const round of range(OF_ANNA)) {
        await runs.start('a file', { id: `anna ${round}`, key: 'anna' })
        await Promise.all(range(RUNS / OF_ANNA - 1).map((n) => runs.start('a file', { key: `tenant ${n}` })))
      }
      const cost = { calls: 0, bytes: 0 }
      const counting = viewOf(backend, async (_, call) => {
        const answer = await call()
        cost.calls += 1
        cost.bytes += bytesIn(answer)
        return answer
      })
      const listed: RunSummary[] = await all(new Workflow(runs.name, { backend: counting }).list({ key: 'anna' }))
      expect(listed.map(({ id }) => id)).toEqual(range(OF_ANNA).map((n) => `anna ${OF_ANNA - 1 - n}`))
      expect(cost.calls).toBeLessThanOrEqual(10)
      expect(cost.bytes).toBeLessThanOrEqual(100_000)
    })
  },
  120_000,
)

it('a copy of a store keeps the runs of each key', async () => {
  const { url, backend } = await openStore()
  const runs = new Workflow('imports', { backend })
  for (const key of ['anna', 'ben']) await runs.start(null, { id: `of ${key}`, key })
  await runs.close()
  const target = `sqlite:${freshPath()}`
  expect(await millrace('copy', url, target)).toMatchObject({ code: 0 })
  await on(sqliteBackend(target), async ({ backend }) => {
    expect(await all(new Workflow('imports', { backend }).list({ key: 'anna' }))).toMatchObject([{ id: 'of anna' }])
  })
})
