import type { Backend } from 'millrace'
import { type Run, type RunFilter, Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { onRecords } from '../../../src/diagnosis/open.ts'
import { updateEntry } from '../../../src/workflow/listing/run-index.ts'
import { FOR_EVER_MS } from '../../../src/workflow/records.ts'
import { firstRecord, type RunRecord } from '../../../src/workflow/stored/record.ts'
import { STORES } from '../../support/differential/stores.ts'
import { lacking } from '../../support/lacking.ts'
import { all, DAY, inVirtualTime, range, viewOf, wait } from '../../support/workflow/world.ts'

async function byKind(run: Run, kind: string): Promise<void> {
  if (kind === 'fail') throw new Error('broken')
  if (kind === 'block') await new Promise(() => {})
  if (kind === 'wait') await run.waitFor('go')
}

/** Lists as another process does, and counts the messages that the store has answered. */
async function listed(store: Backend, { name }: { name: string }, filter: RunFilter = {}) {
  const cost = { messages: 0, records: 0, searches: 0 }
  const backend = viewOf(store, async (verb, call, [ids]) => {
    const answer = (await call()) as { length: number; items: unknown[] }
    if (verb === 'list') cost.messages += answer.items.length
    if (verb === 'findHeads') cost.searches += 1
    if (verb === 'read') cost.records += (ids as string[]).filter((id) => !id.startsWith('@run/')).length
    return answer
  })
  return { ids: (await all(new Workflow(name, { backend }).list(filter))).map(({ id }) => id), ...cost }
}

it('lists the newest run first, follows each change of state, and leaves nothing after keepMs', () =>
  inVirtualTime(async ({ backend, flow, statsOf }) => {
    const runs = flow(byKind, { keepMs: DAY })
    const idsOf = async (filter?: RunFilter) => (await listed(backend, runs, filter)).ids
    for (const kind of ['wait', 'fail', 'block', 'done']) await runs.start(kind, { id: kind }).then(() => wait(60_000))
    expect(await idsOf()).toEqual(['done', 'block', 'fail', 'wait'])
    expect(await idsOf({ state: 'running' })).toEqual(['block', 'wait'])
    expect([await idsOf({ blocked: true }), await idsOf({ idPrefix: 'fa' })]).toEqual([['block'], ['fail']])
    await runs.cancel('block').then(() => wait(60_000))
    await runs.send('wait', 'go').then(() => wait(1))
    expect([await idsOf({ limit: 3 }), await idsOf({ state: 'running' })]).toEqual([['wait', 'block', 'done'], []])
    await wait(2 * DAY)
    expect(await statsOf(runs)).toMatchObject({ ready: 0, delayed: 0, claimed: 0 })
  }))

it('reads no more for a listing when the workflow keeps more runs', () =>
  inVirtualTime(async ({ backend, flow }) => {
    const runs = flow(byKind)
    const filters = [{}, { state: 'running' }, { state: 'failed' }, { blocked: true }] as const
    async function costsAfterMoreRuns() {
      await Promise.all(range(200).map(() => runs.start('done')))
      await wait(1_000)
      const listings = await Promise.all(filters.map((filter) => listed(backend, runs, { ...filter, limit: 5 })))
      return listings.map(({ ids, ...cost }) => ({ runs: ids.length, ...cost }))
    }
    for (const kind of ['wait', 'fail']) await runs.start(kind)
    const costs = await costsAfterMoreRuns()
    expect(costs.map(({ runs }) => runs)).toEqual([5, 1, 1, 0])
    // One more record tells the search for the failed runs of earlier releases where to stop.
    expect(costs.map(({ records }) => records)).toEqual([5, 1, 2, 0])
    expect(await costsAfterMoreRuns()).toEqual(costs)
  }))

it('lists each run of a long backlog once', () =>
  inVirtualTime(async ({ backend, flow }) => {
    const runs = flow()
    const ids = range(1_010).map((n) => `r${n}`)
    await Promise.all(ids.map((id) => runs.start(null, { id })))
    expect((await listed(backend, runs, { state: 'running' })).ids.sort()).toEqual(ids.sort())
  }))

it('lists the runs of an earlier release behind the others, also behind many timers', () =>
  inVirtualTime(async ({ backend, flow }) => {
    const runs = flow((run) => run.sleep('nap', DAY))
    await Promise.all(range(200).map(() => runs.start(null)))
    const old = { ...firstRecord({ result: null }), tag: 'old', startedAt: 0 }
    const failed = { ...old, state: 'failed', end: { state: 'failed', reason: 'broken' } }
    await onRecords(backend, runs.name, (records) => {
      const stored = [
        records.put('open', old, { key: 'open', delayMs: DAY }),
        records.put('@run/open/open', null, { delayMs: FOR_EVER_MS / 2 }),
        ...[1, 2].map((n) => records.put(`f${n}`, { ...failed, endedAt: n }, { key: `f${n}`, delayMs: 7 * DAY + n })),
      ]
      return records.store(stored.map(({ message }) => message))
    })
    await wait(10)
    expect((await listed(backend, runs)).ids.slice(200)).toEqual(['f2', 'f1', 'open'])
    expect((await listed(backend, runs, { state: 'failed' })).ids).toEqual(['f2', 'f1'])
    expect((await listed(backend, runs, { state: 'running', idPrefix: 'open' })).ids).toEqual(['open'])
    // A driver may lack the verb `findHeads`.
    const plain = lacking(backend, ['findHeads'])
    const failedRuns = await all(new Workflow(runs.name, { backend: plain }).list({ state: 'failed' }))
    expect(failedRuns.map(({ id }) => id)).toEqual(['f2', 'f1'])
  }))

it.each(['sqlite', 'postgres', 'redis'] as const)(
  'keeps milliseconds apart in the last band, and pages through ties, on %s',
  async (kind) => {
    const store = await STORES[kind]()
    const backend = store.client()
    onTestFinished(() => backend.close().finally(store.stop))
    const now = Date.now()
    const ends = range(150).map((n) => now + Math.floor(n / 3))
    await onRecords(backend, 'order', (records) => {
      const stored = ends.flatMap((endedAt, n) => {
        const record: RunRecord = { ...firstRecord({ result: null }), state: 'cancelled', endedAt }
        return [...updateEntry(records, `r${n}`, record, now), records.put(`r${n}`, record)]
      })
      return records.store(stored.map(({ message }) => message))
    })
    const runs = await all(new Workflow('order', { backend }).list({ state: 'cancelled' }))
    expect(runs.map(({ endedAt }) => endedAt)).toEqual(ends.toReversed())
  },
)
