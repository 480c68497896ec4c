/** The dashboard states nothing false about healthy work, and leaves out nothing that waits. Chromium shows it, while real workers run. */
import { setTimeout as sleep } from 'node:timers/promises'
import { consume, mapPayload, NonRetryableError, pipe } from 'millrace'
import { Task, Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { refuseOrders } from '../support/diagnosis/routed.ts'
import { fail, hang, queueOf, untilEnd, worker } from '../support/page/scenes/scene.ts'
import { onServer } from '../support/page/stores.ts'
import { NARROW, serve, type Tab, textOf, useBrowser } from '../support/page/tab.real-time.ts'
import { until } from '../support/wait.ts'
import { range } from '../support/workflow/world.ts'

const { open } = useBrowser()

const SERVICE = { handleSignals: false, drainMs: 0, graceMs: 0, onFailure() {} }

function workflowOn(backend, name: string, work) {
  const workflow = new Workflow(name, { backend, onWarning() {} })
  untilEnd((signal) => workflow.runWorker(work, { ...SERVICE, signal }))
  return workflow
}

function taskOn(backend, name: string, handler, concurrency = 2) {
  const task = new Task(name, { backend, onWarning() {} })
  untilEnd((signal) => task.runWorker(handler, { ...SERVICE, concurrency, signal }))
  return task
}

const listsRuns = (tab: Tab, ids: string[]) =>
  expect.poll(async () => (await tab.namesIn('Runs').allInnerTexts()).sort()).toEqual(ids)

describe.each(['Redis', 'PostgreSQL'] as const)('on %s', (store) => {
  it('no view of a healthy map announces a failure or asks for a worker', async () => {
    const { backend, watched } = await onServer(store)
    const rows = taskOn(backend, 'rows', () => sleep(2))
    const imports = workflowOn(backend, 'imports', (run) =>
      run.mapSettled('save', rows, range(20_000), { concurrency: 2 }),
    )
    await imports.start(null, { id: 'r' })
    const tab = await open(await serve(watched), 'workflows/imports/runs/r')
    await tab.sees('of 20,000')
    for (const _ of range(15)) {
      await tab.page.reload()
      await tab.sees('of 20,000')
      expect(await tab.text()).not.toMatch(/Start a |fails|as failed/)
    }
  })

  it('a queue that drains one map catches up, and does not fall behind', async () => {
    const { backend, watched } = await onServer(store)
    const rows = taskOn(backend, 'rows', () => sleep(100))
    const imports = workflowOn(backend, 'imports', (run) => run.map('save', rows, range(1_000)))
    await rows.stats()
    const tab = await open(await serve(watched), 'queues/rows')
    await tab.sees('This queue is healthy.')
    await imports.start(null)
    await tab.sees('Catching up')
    // From 10 s on, a backlog counts as lasting. The dashboard still has the samples from before the map.
    do {
      expect(await tab.text()).not.toContain('Falling behind')
      await sleep(500)
    } while ((await rows.stats()).oldestReadyAgeMs < 14_000)
    await tab.sees(/The backlog of \d+ messages shrinks/)
  })

  it.each([2, 40])(
    'the number of attempts is conditional until a worker with %i has reported a failure',
    async (attempts) => {
      const { backend, watched } = await onServer(store)
      const queue = queueOf(backend)
      await queue.enqueue('a', { id: 'a' })
      const tab = await open(await serve(watched), 'queues/pay')
      await tab.sees('Max attempts 25, unless a worker sets its own', tab.get('region', 'Settings'))
      await tab.go('queues/pay/messages/a')
      await tab.sees('Unless its worker sets other limits, it has 25 attempts left')
      await consume(queue.source({ until: 'empty' }), fail, { retry: { attempts, delayMs: 600_000 }, onFailure() {} })
      await tab.sees(new RegExp(`It has ${attempts - 1} attempts? left: its worker`))
    },
  )

  it('"Send message" claims no enqueue for a known id after a try while the store was down, and keeps the payload', async () => {
    const { backend, watched, network } = await onServer(store)
    const queue = queueOf(backend)
    await queue.enqueue('old', { id: 'known' })
    const tab = await open(await serve(watched), 'queues/pay')
    tab.expectFaults(/status of 503/)
    await tab.press('Send message')
    await tab.get('textbox', 'Payload, as JSON').fill('"new"')
    await tab.get('textbox', 'Id', tab.get('dialog')).fill('known')
    await network.refuse().then(() => network.resetAll())
    await tab.confirm('Send message')
    await tab.sees('The change is not confirmed', tab.get('dialog'))
    await network.accept()
    await until('the dashboard reaches the store', () => watched.queues().catch(() => false))
    await tab.confirm('Send message')
    await tab.sees(
      'The queue has had a message “known” already. That may be from your earlier request, or it may be another',
      tab.get('dialog'),
    )
    expect(await tab.get('textbox', 'Payload, as JSON').inputValue()).toBe('"new"')

    await tab.get('textbox', 'Id', tab.get('dialog')).fill('other')
    await tab.confirm('Send message')
    await tab.sees('Message “other” is enqueued.')
    expect((await Array.fromAsync(queue.peek())).map(({ payload }) => payload)).toEqual(['old', 'new'])
  })

  it('the row of a queue counts its retries after a fix, and leads to them', async () => {
    const { backend, watched } = await onServer(store)
    const queue = queueOf(backend)
    await queue.enqueueAll(range(20).map((payload) => ({ payload, delayMs: 600_000 })))
    await queue.enqueueAll(range(50).map(() => ({ payload: 'before the fix' })))
    const calls = worker(queue, ({ payload }) => payload === 'after the fix' || fail())
    await calls.reach(50)
    await queue.enqueueAll(range(200).map(() => ({ payload: 'after the fix' })))
    await calls.reach(250)
    const tab = await open(await serve(watched))
    await tab.sees('70 50 retries', tab.row('pay'))
    expect(await tab.flaws(NARROW, 'light')).toEqual([])
    await tab.follow('50 retries')
    await tab.sees('50 messages wait for a retry.')
  })

  it('the finding and "Held up" have all five runs that wait for two handlers that hang', async () => {
    const { backend, watched } = await onServer(store)
    const ship = taskOn(backend, 'ship', hang)
    const order = workflowOn(backend, 'order', (run) => run.step('ship', ship, null))
    const ids = range(5).map((at) => `o-${at}`)
    for (const id of ids) await order.start(null, { id })
    await until('three messages have waited', async () => (await ship.stats()).oldestReadyAgeMs > 5_000)
    // Spares the test the minute after which a call counts as long.
    const now = Date.now
    const clock = vi.spyOn(Date, 'now').mockImplementation(() => now() + 60_000)
    onTestFinished(() => clock.mockRestore())
    const tab = await open(await serve(watched), 'workflows/order')
    await tab.sees('5 runs wait for a long call.')
    await tab.follow('List all')
    await tab.sees('Only the runs that wait for a long call in queue “ship”.')
    await listsRuns(tab, ids)
    await tab.go('workflows/order?state=held')
    await listsRuns(tab, ids)
  })

  it('a workflow without a worker lists its runs, which read "Not started"', async () => {
    const { backend, watched } = await onServer(store)
    const order = new Workflow('order', { backend })
    for (const id of ['a', 'b', 'c']) await order.start(null, { id })
    const tab = await open(await serve(watched), 'workflows/order')
    await tab.follow('List all')
    await tab.sees('Only the runs that wait for a worker in this workflow.')
    await listsRuns(tab, ['a', 'b', 'c'])
    await tab.sees('a Not started The run waits for a worker in this workflow', tab.row('a'))
    await tab.follow('a')
    await tab.sees(/Not started .*This run has not begun.*Start a worker for workflow order\./)
  })

  it('the list tells a done run with failed inputs from one without', async () => {
    const { backend, watched } = await onServer(store)
    const rows = taskOn(
      backend,
      'rows',
      ({ payload }) => payload < 7 || Promise.reject(new NonRetryableError('no price')),
    )
    const imports = workflowOn(
      backend,
      'imports',
      async (run, length) => void (await run.mapSettled('save', rows, range(length))),
    )
    for (const [id, length] of Object.entries({ whole: 7, partial: 10 }))
      await imports.start(length, { id }).then(() => imports.outcome(id))
    const tab = await open(await serve(watched), 'workflows/imports')
    await tab.sees('partial Done 3 failed inputs', tab.row('partial'))
    expect(await textOf(tab.row('whole'))).not.toContain('failed')
  })

  it('failed child runs lead to their parent, and a cancel is stated once', async () => {
    const { backend, watched } = await onServer(store)
    const pack = workflowOn(backend, 'pack', fail)
    const order = workflowOn(backend, 'order', async (run) => {
      await run.mapSettled('pack', pack, range(3))
      await run.waitFor('approval')
    })
    await order.start(null, { id: 'o-1' })
    await until('the map has ended', async () => (await order.status('o-1')).steps.length === 2)
    await order.cancel('o-1').then(() => order.outcome('o-1'))
    const tab = await open(await serve(watched), 'workflows/pack')
    await tab.sees('3 cannot be retried A child run can only be retried through its parent, such as order › o-1')
    await tab.follow('order › o-1')
    await tab.sees(/This run was cancelled \d+ s ago\./)
    expect(await tab.text()).not.toContain('the run was cancelled')
  })

  it('a purged routed letter does not read "Cancelled", also if it was the last one', async () => {
    const { backend, watched } = await onServer(store)
    const { refused } = await refuseOrders(backend, ['no zip', 'no zip'])
    const [first, last] = await Array.fromAsync(refused.peek())
    await refused.cancel(first.id)
    const tab = await open(await serve(watched), `queues/refused/messages/${first.id}`)
    await tab.sees(/Letter removed .*This message was a dead letter, and was purged or sent back/)
    await tab.go(`queues/refused/messages/${last.id}`)
    await tab.press('Purge')
    await tab.confirm('Purge dead letter')
    await tab.sees(/Letter removed .*This message was a dead letter, and was purged or sent back/)
  })

  it('stages have the names of their functions, and a key says why it cannot be paused', async () => {
    const { backend, watched } = await onServer(store)
    const queue = queueOf(backend)
    await queue.enqueueAll(range(500).map((payload) => ({ payload, key: 'anna' })))
    const download = () => sleep(100)
    const resize = () => sleep(5)
    const flow = pipe(queue.source(), mapPayload(download, { concurrency: 1 }), mapPayload(resize, { concurrency: 1 }))
    untilEnd((killSignal) => consume(flow, () => {}, { killSignal, publishReports: true, reportEveryMs: 1_000 }))
    const tab = await open(await serve(watched), 'queues/pay')
    await tab.sees(/download.*resize/, tab.get('region', 'Pipeline'))
    expect(await textOf(tab.get('region', 'Pipeline'))).not.toContain('mapPayload')
    await tab.enter('Any key', 'anna')
    await tab.sees('A single key can only be paused in a queue with the setting perKey', tab.get('region', 'Keys'))
  })
})
