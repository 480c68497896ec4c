import type { DoContext, Workflow } from 'millrace/workflow'
import { expect } from 'vitest'
import { all, type Case } from '../../support/workflow/world.ts'

const ONCE = { maxDeliveries: 1 }

/** A service that is down until the run `r` has failed. `mend` then retries the run. */
function outage() {
  let isDown = true
  const call = async () => (isDown ? Promise.reject(new Error('down')) : 'up')
  const mend = async (flow: Pick<Workflow, 'outcome' | 'retry'>) => {
    expect((await flow.outcome('r')).state).toBe('failed')
    isDown = false
    expect(await flow.retry('r')).toBe('retrying')
  }
  return { call, mend }
}

export const retries: Record<string, Case> = {
  async 'a retry goes on at the failed closure, with its id and fresh attempts'({ play, note, log }) {
    const { call, mend } = outage()
    const send = ({ id, attempt }: DoContext) => call().finally(note(`${id} ${attempt}`))
    const { result } = await play(async (run) => [await run.do('a', note('a')), await run.do('b', send, ONCE)], mend)
    expect([result, log]).toEqual([
      ['a', 'up'],
      ['a', log[1], log[1]],
    ])
  },

  async 'a retry sends only the failed inputs of a map again'({ play, task, note, log }) {
    const { call, mend } = outage()
    const send = task<string, string>(({ payload }) => (payload === 'b' ? call() : note(payload)()), {
      retention: { maxOutcomes: 100 },
    })
    const { result } = await play((run) => run.map('all', send, [...'abc']), mend)
    expect([result, log.sort()]).toEqual([
      ['a', 'up', 'c'],
      ['a', 'c'],
    ])
  },

  async 'a retry begins the steps again that the failure has stopped'({ play }) {
    const { call, mend } = outage()
    const { result } = await play(
      (run) => Promise.all([run.waitFor('go'), run.do('a', call, ONCE)]),
      async (flow) => expect(await mend(flow).then(() => flow.send('r', 'go', 'value'))).toBe('sent'),
    )
    expect(result).toEqual(['value', 'up'])
  },

  async 'a retry forgets the steps of a catch'({ play, note, log }) {
    const { call, mend } = outage()
    const { result } = await play(
      (run) =>
        run.do('a', call, ONCE).catch((error) => run.do('alarm', note('alarm')).then(() => Promise.reject(error))),
      mend,
    )
    expect([result, log]).toEqual(['up', ['alarm']])
  },

  async 'a child run is retried through its parent, and begins anew only if it was undone'({ play, flow, note, log }) {
    for (const hasUndo of [false, true]) {
      const { call, mend } = outage()
      const child = flow(async (run) => {
        await run.do('a', note('a'))
        if (hasUndo) run.undo('undo', note('undo'))
        return run.do('b', call, ONCE)
      })
      const { result } = await play(
        (run) => run.step('child', child, null),
        async (parent) => {
          await parent.outcome('r')
          const [{ id }] = await all(child.list())
          expect(await child.retry(id).catch(String)).toContain(hasUndo ? 'undone' : 'retry its parent, run "r"')
          await mend(parent)
        },
      )
      expect([result, log.splice(0)]).toEqual(['up', hasUndo ? ['a', 'undo', 'a'] : ['a']])
    }
  },

  async 'a retry repeats only the failed undos of an undone run'({ flow, note, log }) {
    const { call, mend } = outage()
    const order = flow(async (run) => {
      run.undo('release', note('release'))
      run.undo('refund', () => call().then(note('refund')), ONCE)
      throw new Error('broken')
    })
    await order.start(null, { id: 'r' })
    await mend(order)
    expect([await order.outcome('r'), log]).toMatchObject([{ reason: 'Error: broken' }, ['release', 'refund']])
    expect([(await order.status('r'))?.undoFailed, await order.retry('r')]).toEqual([[], 'undone'])
  },

  async 'a run that is done or unknown is not retried'({ flow }) {
    const order = flow(async () => {})
    await order.start(null, { id: 'r' }).then(() => order.outcome('r'))
    expect([await order.retry('r'), await order.retry('other')]).toEqual(['finished', 'unknown'])
  },
}
