import type { Backend } from 'millrace'
import { type Run, type RunFilter, Schedules, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { onRecords } from '../../../src/diagnosis/open.ts'
import { keyEntries } from '../../../src/workflow/listing/key-index.ts'
import { all, DAY, inVirtualTime, range, viewOf, wait } from '../../support/workflow/world.ts'

const work = async (run: Run) => void (await run.do('work', () => {}))

/** Lists as another process does, and counts the calls and the records that it reads. */
async function listed(store: Backend, { name }: { name: string }, filter: RunFilter) {
  const cost = { calls: 0, records: 0 }
  const backend = viewOf(store, (verb, call, [ids]) => {
    cost.calls += 1
    if (verb === 'read') cost.records += (ids as string[]).filter((id) => !id.startsWith('@run/')).length
    return call()
  })
  return { ids: (await all(new Workflow(name, { backend }).list(filter))).map(({ id }) => id), ...cost }
}

it("listing a key's runs reads no run of another key, neither from a backlog nor from the kept runs", () =>
  inVirtualTime(async ({ backend, flow, deploy }) => {
    const runs = flow()
    const ids = range(10).map((n) => `anna ${n}`)
    for (const id of ids) await runs.start(null, { id, key: 'anna' })
    await Promise.all(range(200).map((n) => runs.start(null, { key: `tenant ${n % 20}` })))
    const expected = { ids: ids.toReversed(), calls: 4, records: 10 }
    expect(await listed(backend, runs, { key: 'anna' })).toEqual(expected)
    deploy(runs, work)
    await wait(1_000)
    expect(await listed(backend, runs, { key: 'anna' })).toEqual(expected)
  }))

it('a run without a key stores no entry, and deletes none', () =>
  inVirtualTime(async ({ backend, deploy }) => {
    const calls: unknown[] = []
    const watched = viewOf(backend, (_, call, args) => {
      calls.push(args)
      return call()
    })
    const runs = new Workflow('order', { backend: watched, keepMs: DAY })
    deploy(runs, work)
    await runs.start(null).then(() => wait(2 * DAY))
    expect(JSON.stringify(calls)).not.toContain('@run/key/')
    await runs.start(null, { key: 'anna' })
    expect(JSON.stringify(calls)).toContain('@run/key/')
  }))

it('the runs of a schedule are listed under their key before a worker of the workflow has seen them', () =>
  inVirtualTime(async ({ backend, flow, quiet }) => {
    const runs = flow()
    await using schedules = new Schedules('shop', { backend })
    await schedules.set('report', runs, null, { everyMs: DAY, key: 'anna' })
    void schedules.work(quiet).catch(() => {})
    await wait(1.5 * DAY)
    const { id } = await schedules.runNow('report')
    const ofAnna = (await listed(backend, runs, { key: 'anna' })).ids
    expect(ofAnna[0]).toBe(id)
    expect(ofAnna.toSorted()).toEqual((await listed(backend, runs, {})).ids.toSorted())
    expect(ofAnna.length).toBeGreaterThan(1)
  }))

it('an entry whose run is gone is not listed, and does not prevent the removal of the workflow', () =>
  inVirtualTime(async ({ backend, flow }) => {
    const runs = flow()
    const stale = range(150).flatMap((n) => keyEntries('', `gone ${n}`, { key: 'anna' }, 0))
    await onRecords(backend, runs.name, (records) => records.store(stale.map(({ message }) => message)))
    expect((await listed(backend, runs, { key: 'anna' })).ids).toEqual([])
    await runs.remove()
    expect(await Workflow.names(backend)).toEqual([])
  }))

it('a refused removal keeps the entry of a run that waits for a worker', () =>
  inVirtualTime(async ({ backend, flow }) => {
    const runs = flow()
    await runs.start(null, { id: 'r', key: 'anna' })
    await expect(runs.remove()).rejects.toMatchObject({ name: 'NotEmptyError' })
    expect((await listed(backend, runs, { key: 'anna' })).ids).toEqual(['r'])
  }))
