import { consume } from 'millrace'
import { Task, Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { until } from '../../support/wait.js'
import { operatorOf, storeOf } from './operator.js'

it.each(['small', 'large'.repeat(1_000)])(
  'shows the input of an open run, and how its steps have ended (%#)',
  async (note) => {
    const backend = storeOf('memory')
    const stop = new AbortController()
    const { signal } = stop
    const task = new Task<string>('charge', { backend, maxDeliveries: 1 })
    const order = new Workflow<{ note: string }>('order', { backend })
    const charge = ({ payload }: { payload: string }) => {
      if (payload === 'bad') throw new Error('declined')
    }
    const working = [
      consume(task.source(), charge, { signal, onFailure: () => {} }),
      order.work(
        async (run) => {
          await run.step('first card', task, 'bad').catch(() => {})
          await run.step('second card', task, 'good')
          await run.map('fees', task, ['good', 'good'])
          await run.mapSettled('tips', task, ['good', 'bad'])
          await run.waitFor('approval')
        },
        { signal },
      ),
    ]
    onTestFinished(async () => void (await Promise.all([stop.abort(), ...working])))
    await order.start({ note }, { id: 'r' })
    await until('the run waits', async () => (await order.status('r'))?.steps.length === 5)
    const ends = [
      { step: 'first card', state: 'failed', reason: 'Error: declined' },
      { step: 'second card', state: 'done' },
      { step: 'fees', state: 'done' },
    ]
    const { ask } = operatorOf(backend)
    const open = await ask('/workflows/order/run?id=r')
    expect([open.ends, open.input.text]).toEqual([ends, JSON.stringify({ note })])
    expect(await operatorOf(backend, { hidePayloads: true }).ask('/workflows/order/run?id=r')).not.toHaveProperty(
      'input',
    )

    await ask('/workflows/order/cancel-run', { id: 'r' })
    await order.outcome('r')
    const ended = await ask('/workflows/order/run?id=r')
    expect(ended.ends).toMatchObject([...ends, { step: 'approval', state: 'cancelled' }])
    expect(ended).not.toHaveProperty('input')
  },
)

it('names the steps that began together with the step before them, also after the run has ended', async () => {
  const backend = storeOf('memory')
  const stop = new AbortController()
  const order = new Workflow('order', { backend })
  const working = order.work(
    async (run) => {
      const all = (...names: string[]) => Promise.all(names.map((name) => run.sleep(name, 0)))
      await all('a')
      await all('b1', 'b2', 'b3')
      await all('c1', 'c2')
    },
    { signal: stop.signal },
  )
  onTestFinished(async () => void (await Promise.all([stop.abort(), working])))
  await order.start(0, { id: 'r' })
  await order.outcome('r')
  expect((await operatorOf(backend).ask('/workflows/order/run?id=r')).alongside).toEqual(['b2', 'b3', 'c2'])
})
