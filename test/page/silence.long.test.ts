/** No trouble is silent in Chromium, each count leads to what it counts, and each bulk action reaches all. The workers run meanwhile. */
import express from 'express'
import { deadLetter, mergeMap, NonRetryableError, Queue, run } from 'millrace'
import { dashboard } from 'millrace/http'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { onDriver } from '../../src/diagnosis/open.ts'
import { bundled } from '../support/bundled.ts'
import { Child } from '../support/child.ts'
import { refuseOrders } from '../support/diagnosis/routed.ts'
import { listening } from '../support/http/mounted/mounts.ts'
import { fail, HOUR_MS, hang, queueOf, untilEnd, worker } from '../support/page/scenes/scene.ts'
import { onServer } from '../support/page/stores.ts'
import { serve, useBrowser } from '../support/page/tab.real-time.ts'
import { until } from '../support/wait.ts'
import { range } from '../support/workflow/world.ts'

const { newTab } = useBrowser()
const program = await bundled(new URL('children/worker.ts', import.meta.url))

const SERVICE = { handleSignals: false, drainMs: 0, graceMs: 0, onFailure() {} }
const LATER = { baseMs: HOUR_MS, maxMs: HOUR_MS }
/** Errors that differ in a name, so each has a group of its own. */
const nameOf = (number: number) => `${number}`.replace(/\d/g, (digit) => 'abcdefghij'[Number(digit)])

function workflowOn(backend, name: string, work, options = {}) {
  const workflow = new Workflow(name, { backend, onWarning() {} })
  untilEnd((signal) => workflow.runWorker(work, { ...SERVICE, ...options, signal }))
  return workflow
}

function taskOn(backend, name: string, handler) {
  const task = new Task(name, { backend, onWarning() {} })
  untilEnd((signal) => task.runWorker(handler, { ...SERVICE, retry: LATER, concurrency: 8, signal }))
  return task
}

/** Mounts the dashboard in an application's server. */
async function mounted(backend): Promise<string> {
  const ops = dashboard({ backend, authorize: () => true })
  onTestFinished(ops.close)
  return `${await listening(express().use('/ops', ops.listener))}/ops/`
}

async function openOn(address: string, view = '') {
  const tab = await newTab(address)
  await tab.load(view)
  return tab
}

describe.each(['Redis', 'PostgreSQL'] as const)('on %s', (store) => {
  it('a killed worker shows in its schedules, and its run can still be cancelled', async () => {
    const { backend, watched, url } = await onServer(store)
    await new Schedules('shop', { backend }).set('report', queueOf(backend), 1, { cron: '@yearly' })
    const order = new Workflow('order', { backend })
    await order.start(null, { id: 'o-1' })
    const child = new Child(program, [url])
    await child.hear()
    const tab = await openOn(await serve(watched), 'schedules')
    await tab.sees('report shop')
    await until('the closure has its lease', async () => (await order.status('o-1')).steps.length > 0)

    await child.kill()
    // Spares the test the 50 s of the pulse.
    await onDriver(backend, '@schedules/shop', (driver) => driver.retry('worker/', { session: 's', seq: 1, floor: 1 }))
    await tab.sees('report No worker shop · No process runs schedules.runWorker().')
    await tab.go('')
    await tab.sees(/1 schedule needs? attention/)

    await tab.go('workflows/order/runs/o-1')
    await tab.press('Cancel run')
    await tab.confirm('Cancel run')
    await tab.sees('This run has a cancel request, but no worker has seen it yet.')
    new Child(program, [url])
    await tab.sees('This run was cancelled')
    expect(await order.status('o-1')).toMatchObject({ state: 'cancelled', isUndone: true })
    await tab.go('schedules')
    await tab.sees('report shop')
  })

  it('a mounted dashboard lists the stuck runs of each finding, behind 110 newer ones', async () => {
    const { backend, watched } = await onServer(store)
    const ship = new Task('ship', { backend })
    const pack = workflowOn(backend, 'pack', fail, { blockWhen: () => true })
    const order = workflowOn(backend, 'order', (run, kind) =>
      kind === 'sleep' ? run.sleep('nap', HOUR_MS / 2) : run.step(kind, { ship, pack }[kind], null),
    )
    for (const [kind, runs] of Object.entries({ ship: 3, pack: 2, sleep: 110 }))
      for (const at of range(runs)) await order.start(kind, { id: `${kind}-${at}` })
    const tab = await openOn(await mounted(watched), 'workflows/order')
    const listsRuns = (ids: string[]) =>
      expect.poll(async () => (await tab.namesIn('Runs').allInnerTexts()).sort()).toEqual(ids)
    const findingOf = (hasText: string) => tab.get('list', 'Findings').getByRole('listitem').filter({ hasText })

    await tab.follow('List all', findingOf('3 runs wait for queue "ship"'))
    await listsRuns(['ship-0', 'ship-1', 'ship-2'])
    await tab.sees('Step “ship” waits for a worker in queue “ship”')
    await tab.follow('List all', findingOf('2 runs wait for workflow "pack"'))
    await listsRuns(['pack-0', 'pack-1'])
    await tab.follow('Held up')
    await listsRuns(['pack-0', 'pack-1', 'ship-0', 'ship-1', 'ship-2'])
    expect(await tab.flaws(390, 'light')).toEqual([])
  })

  it('a workflow is healthy with harmless retries or many sleeping runs, and failing if each call throws', async () => {
    const { backend, watched } = await onServer(store)
    const stepOn = (name: string, handler) => {
      const task = taskOn(backend, `${name}-calls`, handler)
      return workflowOn(backend, name, (run, number) => run.step('call', task, number))
    }
    const flaky = stepOn('flaky', ({ payload }) => (payload % 10 === 5 ? fail() : payload))
    const broken = stepOn('broken', ({ payload }) => payload.address.zip)
    const sleepy = workflowOn(backend, 'sleepy', (run) => run.sleep('nap', HOUR_MS / 2))
    for (const number of range(150)) await sleepy.start(number)
    for (const number of range(60)) await flaky.start(number)
    await broken.start(1)
    await until(
      'the flaky calls are over',
      async () => (await Array.fromAsync(flaky.list({ state: 'done' }))).length === 54,
    )

    const tab = await openOn(await serve(watched), 'workflows')
    await tab.sees(/broken Failing .*has failed 1 time in queue "broken-calls": TypeError/)
    await tab.sees('flaky Healthy 0 6 54')
    await tab.sees('sleepy Healthy 0 150')
    await tab.go('queues/flaky-calls')
    await tab.sees('This queue is healthy.')
  })

  it('the letters of a removed queue count once, and can all be purged or sent back', async () => {
    const { backend, watched } = await onServer(store)
    const { orders, refused } = await refuseOrders(backend, ['no zip', 'no zip', 'no zip'])
    const removed = [orders]
    for (const [name, letters] of Object.entries({ trials: 2, mails: 4 })) {
      const home = new Queue(name, { backend, onWarning() {} })
      await home.enqueueAll(range(letters).map((payload) => ({ payload })))
      await run(home.source({ until: 'empty' }).pipe(deadLetter({ to: refused, when: () => true }), mergeMap(fail, 1)))
      if (name === 'trials') removed.push(home)
    }
    for (const home of removed) await home.remove({ force: true })

    const tab = await openOn(await serve(watched), 'dead')
    await tab.sees(/ 5 Show dead letters/, tab.row('refused'))
    await tab.sees(/ 4 Show dead letters/, tab.row('mails'))
    await tab.go('queues/refused/dead')
    await tab.press('Purge all', tab.get('region', 'Failed in “trials”'))
    await tab.confirm('Purge 2 dead letters')
    await tab.sees('Purged 2 dead letters.')
    await tab.press('Send back all', tab.get('region', 'Failed in “orders”'))
    await tab.sees(
      'This store has no queue “orders”, so sending the message back creates that queue',
      tab.get('dialog'),
    )
    await tab.confirm('Send back 3 dead letters')
    await tab.sees('Sent back 3 dead letters.')
    expect(await new Queue('orders', { backend }).stats()).toMatchObject({ ready: 3 })
    expect(await backend.queues()).not.toContain('trials')

    const [{ id }] = await Array.fromAsync(refused.peek())
    await tab.go(`queues/refused/messages/${id}`)
    await tab.press('Purge')
    await tab.confirm('Purge dead letter')
    await tab.sees('This message was a dead letter, and was purged or sent back')
    expect(await tab.text()).not.toContain('may still be running')
  })

  it('"Give up all" reaches 130 errors at once, and names the retries that were running', async () => {
    const { backend, watched } = await onServer(store)
    const queue = queueOf(backend)
    await queue.enqueueAll(range(134).map((payload) => ({ payload, id: `m-${payload}` })))
    const refuse = (job) => (job.attempt > 1 ? hang(job) : Promise.reject(new Error(`no ${nameOf(job.payload)}`)))
    await worker(queue, refuse).reach(134)
    for (const at of range(4)) await queue.retry(`m-${at}`)
    await until('four retries run', async () => (await queue.stats()).claimed === 4)

    const tab = await openOn(await serve(watched), 'queues/pay?state=retries')
    await tab.press('Give up all')
    await tab.confirm('Give up 130 messages')
    await tab.sees('Gave up 130 messages. 4 more were running during the count')
    expect(await queue.stats()).toMatchObject({ dead: 130, claimed: 4 })
  })

  it('"Retry all" resumes the failed runs of each error', async () => {
    const { backend, watched } = await onServer(store)
    let isFixed = false
    const pay = (name: string) => () => isFixed || Promise.reject(new NonRetryableError(`no ${name}`))
    const order = workflowOn(backend, 'order', (run, name) => run.do('pay', pay(name)))
    for (const id of ['card', 'funds']) await order.start(id, { id }).then(() => order.outcome(id))
    isFixed = true
    const tab = await openOn(await serve(watched), 'workflows/order')
    await tab.press('Retry all')
    await tab.confirm('Retry 2 runs')
    await tab.sees(/(Done.*){3}/, tab.get('region', 'Runs'))
    expect(await Array.fromAsync(order.list({ state: 'done' }))).toHaveLength(2)
  })

  it('"Send message" drops no new text after a lost answer, and brings no removed queue back', async () => {
    const { backend, watched } = await onServer(store)
    const queue = queueOf(backend)
    await queue.enqueue('first')
    const tab = await openOn(await serve(watched), 'queues/pay')
    tab.expectFaults(/ERR_FAILED|status of 404/)
    const send = async (text: string) => {
      await tab.get('textbox', 'Payload, as JSON').fill(JSON.stringify(text))
      await tab.confirm('Send message')
    }
    await tab.page.route('**/push', (route) => route.fetch().then(() => route.abort()), { times: 1 })
    await tab.press('Send message')
    await send('typo')
    await tab.sees('The change is not confirmed')
    await send('right')
    await tab.sees('An earlier request with a different payload may also have been enqueued')
    expect((await Array.fromAsync(queue.peek())).map(({ payload }) => payload)).toEqual(['first', 'typo', 'right'])

    await tab.go('queues/pay')
    await tab.press('Send message')
    await queue.remove({ force: true })
    await send('late')
    await tab.sees('The store has no queue "pay". Nothing changed.')
    expect(await backend.queues()).not.toContain('pay')
  })

  it('the views of runs tell a pause, the first end and the way back, and large text cuts no button', async () => {
    const { backend, watched } = await onServer(store)
    let isFixed = false
    const order = workflowOn(backend, 'order', async (run) => {
      run.undo('refund', () => isFixed || Promise.reject(new NonRetryableError('no card')))
      await run.waitFor('approval')
    })
    for (const id of ['o-1', 'o-2']) await order.start(null, { id })
    await until('a run waits', async () => (await order.status('o-1')).steps.length > 0)
    await order.cancel('o-1').then(() => order.outcome('o-1'))
    const { endedAt } = await order.status('o-1')
    isFixed = true
    await order.retry('o-1').then(() => order.outcome('o-1'))
    expect(await order.status('o-1')).toMatchObject({ firstEndedAt: endedAt, isUndone: true })
    await order.pause()
    await new Schedules('shop', { backend }).set('report', queueOf(backend), 1, { cron: '@yearly' })

    const tab = await openOn(await serve(watched), 'workflows?idPrefix=o-2')
    await tab.sees('o-2 order Paused', tab.get('table', 'Runs'))
    await tab.go('workflows/order/runs/o-1')
    await tab.sees(/Ended .* Undos retried/)
    tab.expectFaults(/status of 404/)
    await tab.go('workflows/order/runs/typo')
    await tab.follow('Show its workflow')
    await tab.sees(/latest start or end first .* Started Ended/)

    await tab.go('schedules')
    await tab.page.evaluate("document.documentElement.style.setProperty('--type-s', '1.5rem')")
    const isWhole = (button) =>
      button.getBoundingClientRect().right <= button.closest('td').getBoundingClientRect().right
    expect(await tab.get('button', 'Run now').evaluate(isWhole)).toBe(true)
  })
})

it('an outage of PostgreSQL in the middle of "Send back all" is told, and a second try sends each other letter once', async () => {
  const { backend, watched, network } = await onServer('PostgreSQL')
  const { orders, refused } = await refuseOrders(backend, Array(250).fill('no zip'))
  const tab = await openOn(await serve(watched), 'queues/orders/dead')
  tab.expectFaults(/status of 503/)
  let steps = 0
  await tab.page.route('**/requeue-dead', async (route) => {
    if (++steps === 2) await network.refuse().then(() => network.resetAll())
    await route.continue()
  })
  await tab.press('Send back all')
  await tab.confirm('Send back 250 dead letters')
  await tab.sees('The store cannot be reached. Sent back 200 of 250 dead letters. The last request was not confirmed')

  await network.accept()
  await tab.sees('50 dead letters', tab.get('region', 'In “refused”').locator('.card-head'))
  await tab.press('Send back all')
  await tab.confirm('Send back 50 dead letters')
  await tab.sees('Sent back 50 dead letters.')
  expect([(await orders.stats()).ready, (await refused.stats()).ready]).toEqual([250, 0])
})
