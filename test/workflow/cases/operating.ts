import { Outage, RetryAfter } from 'millrace'
import { Workflow } from 'millrace/workflow'
import { expect } from 'vitest'
import { all, type Case, DAY, until } from '../../support/workflow/world.ts'

export const operating: Record<string, Case> = {
  'another process pauses a workflow with limits, and resumes it': async (world) => {
    const flow = world.flow((run) => run.do('note', world.note(run.id)), { perKey: { concurrency: 1 } })
    const operator = new Workflow(flow.name, { backend: world.backend })
    await flow.start(null, { id: 'before', key: 'k' }).then(() => flow.outcome('before'))
    await operator.pause()
    await flow.start(null, { id: 'r', key: 'k' })
    expect([await flow.isPaused(), await flow.outcome('r', { timeoutMs: 50 })]).toEqual([true, { state: 'pending' }])
    await operator.resume()
    expect([await flow.isPaused(), await flow.outcome('r')]).toEqual([false, { state: 'done', result: 'r' }])
  },

  'retry ends the RetryAfter of one run, and resume those of all': async (world) => {
    const flow = world.flow((run) =>
      run.do('ask', ({ attempt }) => (world.log.push(run.id) <= 3 ? Promise.reject(new RetryAfter(DAY)) : attempt)),
    )
    for (const id of 'abc') await flow.start(null, { id })
    for (const id of 'abc') await until(async () => (await flow.status(id))?.steps[0]?.postponed)
    await flow.retry('a')
    expect(await flow.outcome('a', { timeoutMs: DAY / 2 })).toEqual({ state: 'done', result: 1 })
    expect(await flow.resume()).toEqual({ woken: 2 })
    for (const id of 'bc') expect(await flow.outcome(id, { timeoutMs: DAY / 2 })).toEqual({ state: 'done', result: 1 })
    await world.forgetRuns(flow)
  },

  'a run in an outage is listed, and a cancel leaves nothing of it': async ({ play }) => {
    const end = await play(
      (run) => run.do('save', () => Promise.reject(new Outage()), { outlastOutages: true }),
      (flow) => until(async () => (await all(flow.list({ outage: true })))[0]).then(({ id }) => flow.cancel(id)),
    )
    expect(end.state).toBe('cancelled')
  },
}
