/** The timeline of a run in Chromium. */
import { Outage, RetryAfter } from 'millrace'
import { Task, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { workOn } from '../support/diagnosis/shop.ts'
import { onSqlite } from '../support/page/stores.ts'
import { serve, useBrowser } from '../support/page/tab.real-time.ts'

const { open } = useBrowser()

it('pages through a timeline, retries the run, and posts a value', async () => {
  const { backend, watched } = onSqlite()
  const child = workOn(new Workflow<number>('child', { backend }), (_, n) => n || Promise.reject(new Error('zero')))
  let receipt: unknown = 1n
  const agent = workOn(new Workflow('agent', { backend }), async (run) => {
    for (let turn = 0; turn < 100; turn += 1) await run.do('think', () => ({ said: `<b>${turn}</b>` }))
    await run.mapSettled('tools', child, [0, 1, 2])
    await run.do('charge', () => receipt)
    return run.receive('line')
  })
  await agent.start('a question', { id: 'r' })
  await agent.outcome('r')
  const tab = await open(await serve(watched), 'workflows/agent/runs/r')
  const steps = tab.get('region', 'Steps')
  await tab.sees(/100 earlier steps.*2 of 3 done, 1 failed.*charge Took effect/, steps)
  await tab.sees('a question', tab.get('region', 'Input'))
  await tab.press('Earlier')
  await tab.sees(/think Done Callback · \S+ m?s.*2 later steps/, steps)
  await steps.locator('summary').first().click()
  await tab.sees('"said": "<b>0</b>"', steps)

  receipt = 1
  await tab.press('Retry run')
  await tab.confirm('Retry run')
  await tab.press('Send value')
  await tab.page.getByLabel('Value, as JSON').fill('"thanks"')
  await tab.confirm('Send value')
  expect(await agent.outcome('r')).toEqual({ state: 'done', result: 'thanks' })
})

it('tells the sent inputs of a map from those that wait for its concurrency', async () => {
  const { backend, watched } = onSqlite()
  const rows = new Task<number>('rows', { backend })
  const imports = workOn(new Workflow('imports', { backend }), (run) =>
    run.map('save', rows, Array(20).fill(0), { concurrency: 4 }),
  )
  await imports.start(null, { id: 'r' })
  for (let left = 6; left > 0; left -= 1) await (await rows.receive()).ack()
  const tab = await open(await serve(watched), 'workflows/imports/runs/r')
  await tab.sees(/6 of 20 done, 4 sent and open, 10 waiting for its concurrency of 4/, tab.get('region', 'Steps'))
})

it('tells an undone run from one that can be retried', async () => {
  const { backend, watched } = onSqlite()
  const order = workOn(new Workflow<string>('order', { backend }), async (run, id) => {
    if (id === 'paid') run.undo('refund', () => {})
    throw new Error('broken')
  })
  for (const id of ['paid', 'unbilled']) await order.start(id, { id }).then(() => order.outcome(id))
  const tab = await open(await serve(watched), 'workflows/order')
  await tab.sees(/paid Failed undone/)
  await tab.sees(/unbilled Failed retryable/)
  await tab.sees('1 cannot be retried')
  await tab.press('Retry')
  await tab.confirm('Retry 1 run')
})

it('shows a queued run with its key and its reason, and cancels it', async () => {
  const { backend, watched } = onSqlite()
  const order = workOn(new Workflow('order', { backend, perKey: { concurrency: 1 } }), (run) => run.waitFor('go'))
  for (const id of ['first', 'second']) await order.start(null, { id, key: '<b>acme' })
  await expect.poll(async () => (await order.status('first'))?.steps.length).toBe(1)
  const tab = await open(await serve(watched), 'workflows/order?state=queued')
  await tab.sees(/second Queued <b>acme/)
  await tab.get('link', 'second').click()
  await tab.sees(/is queued, because key .*acme.* is using all the concurrency slots that perKey allows/)
  await tab.press('Cancel run')
  await tab.confirm('Cancel run')
  expect((await order.outcome('second')).state).toBe('cancelled')
})

it('names an outage, pauses and resumes the workflow, and ends the wait of one run and of all', async () => {
  const { backend, watched } = onSqlite()
  let isDown = true
  const order = workOn(new Workflow('order', { backend, onWarning() {} }), (run) => {
    const error = run.id === 'down' ? new Outage('<b>no database') : new RetryAfter(86_400_000)
    return run.do('save', () => (isDown ? Promise.reject(error) : null), { outlastOutages: true })
  })
  for (const id of ['down', 'refused']) await order.start(null, { id })
  await expect.poll(async () => (await order.status('down'))?.outage).toBeDefined()
  const server = await serve(watched)
  const tab = await open(server, 'workflows/order?state=outage')
  await tab.sees(/Step "save" of run "down" has been in an outage .*<b>no database/)
  await tab.sees(/down In outage Outage: <b>no database/)
  await tab.press('End all waits')
  await tab.sees('has ended the wait of')
  await tab.press('Pause workflow')
  await tab.sees('The workflow is paused.')
  await tab.press('Resume workflow')
  await tab.sees('Pause workflow')
  const ofRun = await open(server, 'workflows/order/runs/refused')
  await ofRun.sees(/has waited out a RetryAfter .* Its next call is in 24 h/)
  isDown = false
  await ofRun.press('Retry now')
  expect((await order.outcome('refused')).state).toBe('done')
})
