/** `workflow.list({ key })`. */
import type { Run, RunFilter, Workflow } from 'millrace/workflow'
import { expect } from 'vitest'
import { all, type Case, DAY, until, untilStep, wait } from '../../support/workflow/world.ts'

async function idsOf(flow: Pick<Workflow, 'list'>, filter: RunFilter): Promise<string[]> {
  return (await all(flow.list(filter))).map(({ id }) => id)
}

async function byKind(run: Run, kind: string): Promise<void> {
  if (kind === 'fail') throw new Error('broken')
  if (kind === 'wait') await run.waitFor('go')
}

export const keys: Record<string, Case> = {
  async "a key's runs are listed in every state, the newest start first, also before a worker has seen them"(world) {
    const { flow, deploy, forgetRuns } = world
    const runs = flow<string, void>()
    for (const id of ['wait', 'fail', 'done']) {
      await runs.start(id, { id, key: 'anna' })
      await runs.start('done', { id: `${id} of ben`, key: 'ben' })
      await wait(2)
    }
    await runs.start('done', { id: 'later', key: 'anna', delayMs: DAY })
    await runs.start('done', { id: 'no key' })
    expect(await idsOf(runs, { key: 'anna' })).toEqual(['later', 'done', 'fail', 'wait'])

    deploy(runs, byKind)
    await Promise.all(['fail', 'done'].map((id) => runs.outcome(id)))
    expect(await idsOf(runs, { key: 'anna' })).toEqual(['later', 'done', 'fail', 'wait'])
    expect(await idsOf(runs, { key: 'anna', limit: 2 })).toEqual(['later', 'done'])
    expect(await idsOf(runs, { key: 'anna', state: 'failed', limit: 1 })).toEqual(['fail'])
    expect(await idsOf(runs, { key: 'eve' })).toEqual([])
    await Promise.all(['wait', 'later'].map((id) => runs.cancel(id).then(() => runs.outcome(id))))
    await forgetRuns(runs)
  },

  async 'a run is listed only under its present key, and leaves no entry for another key'({ flow, forgetRuns }) {
    const runs = flow(byKind)
    const listed = async () => Promise.all(['anna', 'ben', 'eve'].map((key) => idsOf(runs, { key })))
    await runs.start('done', { id: 'r', key: 'anna', delayMs: DAY })
    await runs.start('done', { id: 'r', key: 'eve' })
    expect(await listed()).toEqual([['r'], [], []])
    await runs.start('done', { id: 'r', key: 'ben', ifExists: 'again' })
    await runs.outcome('r')
    expect(await listed()).toEqual([[], ['r'], []])
    await runs.start('done', { id: 'r', key: 'eve', ifExists: 'keepOpen' })
    await runs.outcome('r')
    expect(await listed()).toEqual([[], [], ['r']])
    await forgetRuns(runs)
  },

  async 'a child run is listed under the key that it inherits, before a worker has seen it'(world) {
    const { flow, deploy, forgetRuns } = world
    const child = flow<string, void>()
    const parent = flow((run) => run.step('child', child, 'done'))
    await parent.start(null, { id: 'r', key: 'anna' })
    const { openId } = await untilStep(parent, 'child')
    expect(await idsOf(child, { key: 'anna' })).toEqual([openId])
    deploy(child, byKind)
    await until(async () => (await parent.status('r'))?.end)
    await forgetRuns(parent)
    await forgetRuns(child)
  },
}
