/** The page calls nothing healthy that fails, and a green notice is true. Workers run meanwhile. */
import { type Backend, Outage, Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { NonRetryableError, Schedules, Task, Workflow } from 'millrace/workflow'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { workOn } from '../support/diagnosis/shop.ts'
import { claim, onServer, onSqlite } from '../support/page/stores.ts'
import { serve, textOf, useBrowser } from '../support/page/tab.real-time.ts'
import { upTo } from '../support/pipelines.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startCluster } from '../support/servers/redis-cluster.ts'
import { until } from '../support/wait.ts'
import { all, viewOf } from '../support/workflow/world.ts'

const { open } = useBrowser()
const [cluster, postgres] = await Promise.all([startCluster(), startPostgres()])
afterAll(() => Promise.all([cluster.stop(), postgres.stop()]))

let stores = 0
function twice(connect: (name: string) => Backend) {
  const name = `page${stores++}`
  const [backend, watched] = [connect(name), connect(name)]
  onTestFinished(async () => void (await Promise.all([backend.close(), watched.close()])))
  return { backend, watched }
}
const nodes = cluster.nodes.map(({ host, port }) => `${host}:${port}`)
const WITH_WORKFLOWS = {
  SQLite: onSqlite,
  'Redis Cluster': () => twice((hashTag) => redisBackend(`redis+cluster://${nodes}`, { hashTag })),
  PostgreSQL: () => twice((schema) => postgresBackend(postgres.url, { schema })),
}
const ALL = { ...WITH_WORKFLOWS, etcd: () => onServer('etcd') }

function untilTestEnds(work: (options) => Promise<unknown>): void {
  const stop = new AbortController()
  const working = work({ signal: stop.signal, graceMs: 0, onFailure() {} })
  onTestFinished(async () => {
    stop.abort()
    await working
  })
}

describe.each(Object.entries(WITH_WORKFLOWS))('on %s', (_, openStore) => {
  it('a cancel ends a run that has restarted since its dialog opened, and runs its undo', async () => {
    const { backend, watched } = openStore()
    const sync = workOn(new Workflow<number>('sync', { backend }), async (run, round) => {
      run.undo('unlock', () => {})
      await run.sleep('nap', 200)
      return run.restart(round + 1)
    })
    await sync.start(0, { id: 'r' })
    const tab = await open(await serve(watched), 'workflows/sync/runs/r')
    await tab.press('Cancel run')
    const { input } = await sync.status('r')
    await until('it has restarted', async () => (await sync.status('r')).input > input)
    await tab.confirm('Cancel run')
    await tab.sees('is being cancelled')
    expect(await sync.outcome('r')).toMatchObject({ state: 'cancelled' })
  })

  it('a workflow shows the steps that wait for a fix, a service or a worker', async () => {
    const { backend, watched } = openStore()
    const tasks = Object.fromEntries(
      ['pack', 'bill', 'ship'].map((name) => [name, new Task(name, { backend, onWarning() {} })]),
    )
    const errors = { pack: new TypeError('no box'), bill: new Outage('no bank') }
    for (const [name, error] of Object.entries(errors))
      untilTestEnds((options) =>
        tasks[name].runWorker(() => Promise.reject(error), { ...options, handleSignals: false }),
      )
    const order = workOn(new Workflow<string>('order', { backend }), (run, name) => {
      run.undo('refund', () => {})
      return run.step(name, tasks[name], null)
    })
    for (const name in tasks) for (const n of upTo(5)) await order.start(name, { id: `${name}-${n}` })
    const tab = await open(await serve(watched), 'workflows/order?state=outage')
    await tab.sees(/5 runs wait for a fix\..*no box/)
    await tab.sees(/5 runs wait out an outage\..*no bank/)
    await tab.sees('Start a worker for queue "ship".')
    await tab.sees(/pack-0 Waits for a fix/)
    expect(await all(order.list({ outage: true }))).toHaveLength(10)
    await tab.go('workflows')
    await tab.sees(/order (Failing|No worker)/)
  })

  it('failed runs form one group although their steps name customers, and lead to their child and their undo', async () => {
    const { backend, watched } = openStore()
    let isDown = true
    const refuse = (text: string) => isDown && Promise.reject(new NonRetryableError(text))
    const pay = workOn(new Workflow<string>('pay', { backend }), (run, who) =>
      run.do(`charge ${who}`, () => refuse('no card')),
    )
    const order = workOn(new Workflow<string>('order', { backend }), (run, who) => {
      if (who !== 'paid') return run.step(`bill ${who}`, pay, who)
      run.undo('refund', () => refuse('no account'))
      throw new Error('no stock')
    })
    for (const id of ['acme', 'bolt', 'paid']) await order.start(id, { id }).then(() => order.outcome(id))
    const tab = await open(await serve(watched), 'workflows/order/runs/acme')
    await tab.sees('has failed in run')
    await tab.follow('Show child run')
    await tab.sees(/charge acme Failed/)
    await tab.go('workflows/order?state=undoFailed')
    await tab.sees(/refund: .*no account/, tab.get('table', 'Runs'))
    await tab.sees('2 errors in 3 runs')
    isDown = false
    await tab.press('Retry', tab.get('listitem').filter({ hasText: 'step "#"' }))
    await tab.confirm('Retry 2 runs')
    for (const id of ['acme', 'bolt'])
      await until(`${id} is done`, async () => (await order.status(id)).state === 'done')
  })
})

describe.each(Object.entries(ALL))('on %s', (_, openStore) => {
  it('"Send message" keeps its text through a close, until it is sent', async () => {
    const { backend, watched } = await openStore()
    const queue = new Queue('orders', { backend, limits: { maxLength: 1 } })
    await queue.enqueue(0)
    const tab = await open(await serve(watched), 'queues/orders')
    tab.expectFaults(/status of 429/)
    const payload = tab.page.getByLabel('Payload, as JSON')
    await tab.press('Send message')
    await payload.fill('"typed"')
    await tab.confirm('Close')
    await tab.press('Send message')
    await tab.confirm('Send message')
    await tab.sees('The queue is full: it holds at most 1 message. Try again later.')
    await queue.take()
    await tab.confirm('Send message')
    await tab.sees('is enqueued')
    expect(await queue.take()).toBe('typed')
    await tab.go('queues/orders')
    await tab.press('Send message')
    expect(await payload.inputValue()).toBe('')
  })

  it('a message that is being cancelled offers no retry', async () => {
    const { backend, watched } = await openStore()
    const queue = new Queue('orders', { backend })
    await queue.enqueue(0, { id: 'a' })
    const driver = backend.open('orders', { close: async () => {} })
    onTestFinished(() => driver.close())
    await driver.claim({
      token: { session: 's', seq: 1, floor: 1 },
      max: 1,
      leaseMs: 600_000,
      take: false,
      consumer: 'w',
    })
    const tab = await open(await serve(watched), 'queues/orders/messages/a')
    await tab.lists(tab.get('main').getByRole('button'), ['Cancel', 'Retry'])
    await tab.press('Cancel')
    await tab.confirm('Cancel message')
    await tab.sees('Cancelling')
    await tab.lists(tab.get('main').getByRole('button'), [])
  })
})

it('"Send message" advises no option of the API in an outage', async () => {
  const { backend, watched, network } = await onServer('Redis')
  await new Queue('orders', { backend }).enqueue(0)
  const tab = await open(await serve(watched), 'queues/orders')
  tab.expectFaults(/status of 503/)
  await tab.press('Send message')
  await tab.page.getByLabel('Payload, as JSON').fill('1')
  await network.stop()
  await tab.confirm('Send message')
  await tab.sees('The store cannot be reached. The change is not confirmed', tab.get('dialog'))
})

it('a letter that is too large to edit says so', async () => {
  const { backend, watched } = onSqlite()
  const queue = new Queue('orders', { backend })
  await queue.enqueue('x '.repeat(150_000), { id: 'a' })
  await (await claim(queue)).deadLetter('bad')
  const tab = await open(await serve(watched), 'queues/orders/messages/a')
  await tab.sees('It is too large to edit here.')
})

it('a tab lists a blocked run behind 100 newer ones', async () => {
  const { backend, watched } = onSqlite()
  const order = workOn(new Workflow('order', { backend, onWarning() {} }), (run, isBlocked) =>
    isBlocked ? new Promise(() => {}) : run.sleep('nap', 86_400_000),
  )
  await order.start(true, { id: 'old' })
  await until('it is blocked', async () => (await order.status('old')).blocked)
  for (const _ of upTo(101)) await order.start(false)
  const tab = await open(await serve(watched), 'workflows/order')
  await tab.follow('Blocked')
  await tab.lists(tab.namesIn('Runs'), ['old'])
})

it('the search over all workflows names a failed read, and follows the store', async () => {
  const { backend, watched } = onSqlite()
  const order = new Workflow('order', { backend })
  await order.start(null, { id: 'first' })
  const tab = await open(await serve(watched))
  tab.expectFaults(/status of 503/)
  await tab.page.route('**/runs?*', (route) => route.fulfill({ status: 503, json: { message: 'no store' } }))
  await tab.go('workflows?idPrefix=late')
  await tab.sees(/None found so far.*cannot be searched: no store/)
  await tab.page.unrouteAll()
  await tab.sees('No runs found')
  await order.start(null, { id: 'later' })
  await tab.lists(tab.namesIn('Runs'), ['later'])
})

it('a schedule shows the run for which it skips its slots, and a run the start that waits behind it', async () => {
  const { backend, watched } = onSqlite()
  const report = workOn(new Workflow('report', { backend }), (run) => run.waitFor('go'))
  const schedules = new Schedules('shop', { backend })
  await schedules.set('sales', report, null, { everyMs: 1_000, overlap: 'skip' })
  untilTestEnds((options) => schedules.work(options))
  const tab = await open(await serve(watched))
  await tab.sees(/1 schedule needs attention.*sales Skipping/)
  await tab.follow('Show it')
  await tab.sees('waits for a value')
  await report.start(null, { id: (await schedules.list())[0].skipsFor.id, ifExists: 'again' })
  await tab.sees('A later start of this id waits')
  await tab.go('workflows/report')
  await tab.sees('next start waits')
})

/** After `kill` no call of the worker reaches the store. */
function mortal(store: Backend) {
  const { promise: revived, resolve } = Promise.withResolvers<void>()
  let isKilled = false
  const backend = viewOf(store, (_, call) => (isKilled ? revived.then(call) : call()))
  return {
    backend,
    kill() {
      isKilled = true
      onTestFinished(() => resolve())
    },
  }
}

it('a run whose only worker has died asks for a worker', async () => {
  const { backend: store, watched } = onSqlite()
  const { backend, kill } = mortal(store)
  const order = new Workflow('order', { backend, leaseMs: 1_000, onWarning() {} })
  untilTestEnds((options) => order.work((run) => run.do('ship', () => new Promise(() => {})), options))
  await order.start(null, { id: 'r' })
  const tab = await open(await serve(watched), 'workflows/order/runs/r')
  await tab.sees('is in attempt 1')
  kill()
  await tab.sees(/No worker has taken the work.*Start a worker for workflow order/)
})

it('a backlog is never healthy after its workers have died', async () => {
  const { backend: store, watched } = onSqlite()
  const { backend, kill } = mortal(store)
  const queue = new Queue('jobs', { backend, onWarning() {} })
  await queue.enqueueAll(upTo(1_000).map((payload) => ({ payload })))
  untilTestEnds((options) => queue.work(() => new Promise((resolve) => setTimeout(resolve, 200)), options))
  const tab = await open(await serve(watched), 'queues/jobs')
  await tab.sees('Catching up')
  kill()
  const seen = new Set<string>()
  await until('no worker is found', async () => {
    const text = await textOf(tab.get('main'))
    for (const each of ['is healthy', 'No message has finished']) if (text.includes(each)) seen.add(each)
    return text.includes('No worker takes messages')
  })
  expect([...seen]).toEqual(['No message has finished'])
})
