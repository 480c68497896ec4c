import { consume } from 'millrace'
import { Task, Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { workOn } from '../../support/diagnosis/shop.ts'
import { operatorOf, storeOf } from '../../support/http/routes/operator.ts'
import { until } from '../../support/wait.ts'

it.each(['small', 'large'.repeat(1_000)])(
  'shows the input of a run, and how its steps have ended (%#)',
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
      { step: 'fees', state: 'done', result: expect.objectContaining({ text: '[null,null]' }) },
      { step: 'tips', state: 'done', result: expect.objectContaining({ text: expect.stringContaining('declined') }) },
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
    expect(ended.input).toEqual(open.input)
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

it('shows the steps page by page, and cuts their results', async () => {
  const backend = storeOf('memory')
  const order = workOn(new Workflow('order', { backend }), async (run) => {
    for (const length of [600_000, 1, 1]) await run.do('load', () => 'x'.repeat(length))
  })
  await order.start(0, { id: 'r' })
  await order.outcome('r')
  const { ask } = operatorOf(backend)
  const show = (query: string) => ask(`/workflows/order/run?id=r&${query}`)
  expect(await show('limit=2')).toMatchObject({ page: { from: 2, total: 3, open: 0 }, ends: [{ step: 'load#3' }] })
  expect(JSON.stringify(await show('limit=2&from=0')).length).toBeLessThan(600_000)
  expect((await show('limit=1&from=0')).ends[0].result).toMatchObject({ bytes: 600_002, isCut: false })
})
