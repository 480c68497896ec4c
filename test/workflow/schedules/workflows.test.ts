import { Task, Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { HOUR, ignoreClose, inVirtualTime, wait } from './world.ts'

const HOURLY = { cron: '0 * * * *' }

describe('a schedule', () => {
  it('sends to a task', () =>
    inVirtualTime(async (world) => {
      const twice = new Task<number, number>('twice', { backend: world.backend })
      twice.work(({ payload }) => 2 * payload).catch(ignoreClose)
      await world.schedules.set('report', twice, 21, HOURLY)
      world.work()
      await wait(1.5 * HOUR)
      expect(await twice.stats()).toMatchObject({ ackedTotal: 1 })
    }))

  it("starts a run for each slot, and with overlap: 'skip' none while the last run goes on", () =>
    inVirtualTime(async (world) => {
      const workflow = new Workflow<string, string>('nightly', { backend: world.backend })
      workflow.work((run, input) => run.sleep('rest', 1.5 * HOUR).then(() => `${input} done`)).catch(ignoreClose)
      await world.schedules.set('report', workflow, 'daily', { ...HOURLY, overlap: 'skip' })
      world.work()
      await wait(3.25 * HOUR)
      expect(world.events).toMatchObject([{ type: 'sent' }, { why: 'overlap' }, { type: 'sent' }])
      const { id } = await world.schedules.runNow('report')
      for (const run of ['shop/report/2027-01-01T01:00:00.000Z', 'shop/report/2027-01-01T03:00:00.000Z', id])
        expect(await workflow.outcome(run)).toEqual({ state: 'done', result: 'daily done' })
    }))

  it('gives its runs a key, so they wait for the limit of that key', () =>
    inVirtualTime(async (world) => {
      const workflow = new Workflow('nightly', { backend: world.backend, perKey: { concurrency: 1 } })
      workflow.work((run) => run.sleep('rest', 1.5 * HOUR)).catch(ignoreClose)
      await world.schedules.set('report', workflow, 1, { ...HOURLY, key: 'k' })
      world.work()
      await wait(2.25 * HOUR)
      const second = 'shop/report/2027-01-01T02:00:00.000Z'
      expect(await workflow.status(second)).toMatchObject({ key: 'k', queued: { reason: 'perKey' } })
      await workflow.outcome(second)
      expect((await workflow.status(second))?.startedAt).toBe(Date.parse('2027-01-01T02:30Z'))
    }))

  it('refuses an input that is no JSON, a long name, and options that a run does not have', () =>
    inVirtualTime(async ({ schedules, backend }) => {
      const workflow = new Workflow('nightly', { backend })
      await expect(schedules.set('report', workflow, new Date(), HOURLY)).rejects.toThrow('JSON')
      await expect(schedules.set('report', workflow, 1, { ...HOURLY, ttlMs: 1 })).rejects.toMatchObject({
        field: 'set.ttlMs',
      })
      await expect(schedules.set('x'.repeat(137), workflow, 1, HOURLY)).rejects.toThrow('at most 140 bytes')
      expect(await backend.queues()).toEqual([])
    }))
})
