/** Jest runs this file. Its sandbox cannot load ES modules, and has another `Error` and another `Promise` than Node's own modules. */
const { readFile } = require('node:fs/promises')
const { promisify } = require('node:util')
const { gunzip, gzip } = require('node:zlib')
const { mergeMap, pipe, Queue } = require('millrace')
const { etcdBackend } = require('millrace/etcd')
const { dashboard } = require('millrace/http')
const { memoryBackend } = require('millrace/memory')
const { postgresBackend } = require('millrace/postgres')
const { redisBackend } = require('millrace/redis')
const { sqliteBackend } = require('millrace/sqlite')
const { crashSweep, marbles } = require('millrace/testing')
const { Task, Workflow } = require('millrace/workflow')
const { delay, Observable, of } = require('rxjs')

/** Fulfils with the arguments of the next warning that Node accepts. */
function nextWarning() {
  const { emitWarning } = process
  return new Promise((resolve) => {
    process.emitWarning = (...args) => {
      emitWarning(...args)
      process.emitWarning = emitWarning
      resolve(args)
    }
  })
}

async function failOnce(options) {
  const queue = new Queue('mails', { backend: memoryBackend(), ...options })
  const [warned, stop] = [nextWarning(), new AbortController()]
  await queue.enqueue(1)
  const worker = queue.work(() => Promise.reject(new Error('no such address')), { signal: stop.signal })
  await warned
  stop.abort()
  await worker
  await queue.close()
  return warned
}

it.each([
  ['memory', () => memoryBackend()],
  ['SQLite', () => sqliteBackend('mails.db')],
  ['PostgreSQL', () => postgresBackend(process.env.DATABASE_URL)],
  ['Redis', () => redisBackend(process.env.REDIS_URL)],
  ['etcd', () => etcdBackend({ hosts: process.env.ETCD_URL })],
])("passes a message through %s, with a codec of Node's promises", async (_, open) => {
  const codec = { name: 'gzip', encode: promisify(gzip), decode: promisify(gunzip) }
  const queue = new Queue('mails', { backend: open(), codec })
  await queue.enqueue('hello')
  expect(String(await queue.take())).toBe('hello')
  await queue.close()
})

it("has the test's own RxJS", async () => {
  const queue = new Queue('mails', { backend: memoryBackend() })
  expect(queue.source()).toBeInstanceOf(Observable)
  await queue.close()
})

it('plays marbles', () =>
  marbles(({ testQueue, expectObservable }) => {
    const slowly = mergeMap(({ payload }) => of(payload).pipe(delay(2)), 1)
    expectObservable(pipe(testQueue('ab').source(), slowly), '^-----!').toBe('--a-b')
  }))

it('finds a doubled effect and a random result in a crash sweep', async () => {
  const sweeping = crashSweep({
    fakes: ({ effect }) => effect,
    workflow: (effect) => (run) => run.do('mail', () => effect('mail')).then(Math.random),
  })
  await expect(sweeping).rejects.toMatchObject({ findings: [{ kind: 'twice', step: 'mail' }, { kind: 'replay' }] })
})

it('runs a workflow', async () => {
  const [backend, stop] = [memoryBackend(), new AbortController()]
  const [double, order] = [new Task('double', { backend }), new Workflow('order', { backend })]
  const workers = [
    double.work(({ payload }) => ({ sum: payload * 2 }), { signal: stop.signal }),
    order.work((run) => run.step('double', double, 21), { signal: stop.signal }),
  ]
  await order.start(null, { id: 'one' })
  expect(await order.outcome('one')).toStrictEqual({ state: 'done', result: { sum: 42 } })
  stop.abort()
  await Promise.all(workers)
  await backend.close()
})

it('outlives a branch of a workflow that fails before it is awaited', async () => {
  const [trip, stop] = [new Workflow('trip', { backend: memoryBackend() }), new AbortController()]
  const book = async (run) => {
    const car = run.sleep('car', 1).then(() => JSON.parse('{'))
    await run.sleep('hotel', 50)
    return car.catch(({ name }) => name)
  }
  const worker = trip.work(book, { signal: stop.signal })
  expect(await trip.outcome((await trip.start(null)).id)).toEqual({ state: 'done', result: 'SyntaxError' })
  stop.abort()
  await worker
})

it.each([
  ['/page.js', 'uPlot'],
  ['/metrics', 'millrace_store_up'],
  ['/openapi.json', '"paths"'],
])('serves %s', async (path, text) => {
  const ops = dashboard({ backend: memoryBackend(), authorize: () => true })
  expect(await (await ops.fetch(new Request(`http://localhost${path}`))).text()).toContain(text)
  await ops.close()
})

it('warns of a handler that fails', async () => {
  expect(String((await failOnce())[0])).toContain('no such address')
})

it.each([
  ['throws', () => JSON.parse('{'), 'JSON'],
  ["rejects with a promise of Node's", () => readFile('missing'), 'ENOENT'],
])('warns of an observer that %s', async (_, onWarning, text) => {
  expect(String((await failOnce({ onWarning }))[0])).toContain(text)
})
