/** `millrace copy` between SQLite, PostgreSQL and Redis, and from the stores of earlier releases. */
import { Redis } from 'ioredis'
import { Queue, Topic } from 'millrace'
import { Schedules, Workflow } from 'millrace/workflow'
import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { EXPORT_PAGE_BYTES } from '../../src/contract/driver/copying.ts'
import { millrace } from '../support/cli/in-process.ts'
import { DriverClient } from '../support/driver-client.ts'
import { all, payloadsOf, workOff } from '../support/releases/stores/expectations.ts'
import { type Store, startStores, WORKFLOW_KINDS } from '../support/releases/stores/stores.ts'
import { ignorePostgresStalls } from '../support/servers/postgres/stalls.ts'
import { until } from '../support/wait.ts'
import { contentOf, DAY_MS, exported, fillShop, LONG_AGO, orderOf } from './shop.ts'

ignorePostgresStalls()

const { empty, written, postgres } = await startStores({ withPostgres: true })

/** A copy exports into one form and imports from it, so each store is once a source and once a target. Random stores take all ways. */
const DIRECTIONS = WORKFLOW_KINDS.map((from, index) => [from, WORKFLOW_KINDS[(index + 1) % WORKFLOW_KINDS.length]])

/** Also checks that the source stays as it is. */
async function copy(source: Store, target: Store) {
  const before = await source.dump()
  const printed = await millrace('copy', source.url, target.url)
  expect(await source.dump()).toBe(before)
  return printed
}

async function expectCopied(source: Store, target: Store): Promise<string> {
  const { code, out, err } = await copy(source, target)
  expect(code, err).toBe(0)
  return out
}

async function expectRunsToEnd(target: Store): Promise<void> {
  const { orders, ship, charged, work } = orderOf(target.backend())
  const stop = new AbortController()
  const working = [work(stop.signal), ship.work(() => 'shipped', { signal: stop.signal })]
  expect((await all(orders.list())).map(({ id }) => id).sort()).toEqual(['not-begun', 'ships', 'sleeps', 'waits'])
  for (const id of ['waits', 'not-begun']) await orders.send(id, 'go', 'gone')
  for (const [id, second] of Object.entries({ ships: 'shipped', waits: 'gone', 'not-begun': 'gone' }))
    expect(await orders.outcome(id)).toEqual({ state: 'done', result: [`charge of ${id}`, second] })
  expect((await orders.status('sleeps'))?.steps[1]).toMatchObject({ kind: 'sleep', isOver: false })
  expect(charged).toEqual(['not-begun'])
  stop.abort()
  await Promise.all(working)
}

it.each(DIRECTIONS)('the limits of keys move from %s to %s, and replace those of the target', async (from, to) => {
  const [source, target] = [empty(from), empty(to)]
  const open = (store: Store) => new Queue('jobs', { backend: store.backend(), perKey: { concurrency: 1 } })
  const [old, present] = [open(source), open(target)]
  const keys = ['\0', '😀', '\ufffd', ...Array.from({ length: 110 }, (_, n) => `k${n}`)]
  for (const key of keys) await old.setKeyLimits(key, { concurrency: 2, rateLimits: { api: 9 } })
  await old.enqueueAll([1, 2, 3].map((payload) => ({ payload, key: 'k1' })))
  await present.setKeyLimits('stale', { concurrency: 9 })
  const listed = await all(old.listKeyLimits())
  await Promise.all([old.close(), present.close()])
  await expectCopied(source, target)

  const copied = open(target)
  expect([listed.length, await all(copied.listKeyLimits())]).toEqual([keys.length, listed])
  const claims = [await copied.tryReceive(), await copied.tryReceive(), await copied.tryReceive()]
  expect(claims.map((each) => each?.payload)).toEqual([1, 2, undefined])
  await copied.close({ graceMs: 0 })
})

it.each(DIRECTIONS)('a service moves from %s to %s with all that it has stored', async (from, to) => {
  const [source, target] = [empty(from), empty(to)]
  await fillShop(source.backend())
  const out = await expectCopied(source, target)
  expect(out).toMatch(/^jobs +6 +3 +0 +2$/m)
  expect(out).toContain('- The history of finished messages: jobs\n')
  expect(await expectCopied(source, target)).toBe(out)

  const backend = target.backend()
  expect(await contentOf(backend)).toEqual(await contentOf(source.backend()))
  const pages = await workOff(new Queue('pages', { backend }))
  expect(pages.map(({ id, attempt, payload }) => ({ id, attempt, payload }))).toMatchObject([
    { id: 'held', attempt: 2 },
    { id: 'next', attempt: 1 },
    { id: 'changed', attempt: 1, payload: 'second' },
  ])
  expect(await payloadsOf(backend, 'tenants')).toEqual(['b1'])
  const tenants = new Queue('tenants', { backend })
  await expect(tenants.enqueue('b3', { key: 'b' })).rejects.toMatchObject({ code: 'ERR_MILLRACE_QUEUE_FULL' })
  await tenants.retry('a9')
  await tenants.enqueue('held back', { key: 'without messages' })
  expect(await payloadsOf(backend, 'tenants')).toEqual(['a9', 'a2'])
  const news = new Topic('news', { backend })
  await news.publish('later')
  expect(await workOff(await news.group('push'))).toMatchObject([{ payload: 'headline' }, { payload: 'later' }])
  const listed = await new Schedules('shop', { backend }).list()
  expect(listed).toEqual(await new Schedules('shop', { backend: source.backend() }).list())
  expect(listed).toMatchObject([{ name: 'report' }])
  await expectRunsToEnd(target)
})

it('Redis keeps the order of more messages in one millisecond than it has steps', async () => {
  const [source, target] = [empty('sqlite'), empty('redis')]
  const payloads = Array.from({ length: 5_000 }, (_, index) => 5_000 - index)
  await new Queue('q', { backend: source.backend() }).enqueueAll(payloads.map((n) => ({ id: `${n}`, payload: n })))
  await expectCopied(source, target)
  const copied = await all(new Queue('q', { backend: target.backend() }).peek())
  expect(copied.map(({ payload }) => payload)).toEqual(payloads)
})

it('SQLite takes a dead letter whose error was cut inside an emoji', async () => {
  const [source, target] = [empty('postgres'), empty('sqlite')]
  const queue = new Queue('q', { backend: source.backend() })
  await queue.enqueue(1)
  await (await queue.receive())?.deadLetter('no paper 😀'.slice(0, -1))
  await expectCopied(source, target)
})

it('Redis keeps the order of each priority, where ageing gives several priorities the same place', async () => {
  const [source, target] = [empty('sqlite'), empty('redis')]
  const { driver } = new DriverClient(source.backend(), 'q')
  await driver.settings({ codec: 'json', ageing: { stepMs: 1, cap: 9 } })
  // More than a page.
  const messages = Array.from({ length: 600 }, (_, at) =>
    exported(`${999 - at}`, { priority: at % 3, arrivedAt: LONG_AGO - (at % 3) }),
  )
  await driver.importMessages({ messages, fence: 0 })
  await expectCopied(source, target)
  const copied = await all(new Queue('q', { backend: target.backend() }).peek())
  const byPriority = (list: { id: string; priority: number }[]) =>
    list.toSorted((a, b) => a.priority - b.priority).map(({ id }) => id)
  expect(byPriority(copied)).toEqual(byPriority(messages))
})

it.each(WORKFLOW_KINDS)('a page of %s counts logs, cursors and errors', async (kind) => {
  const { driver } = new DriverClient(empty(kind).backend(), 'q')
  const text = 'x'.repeat(100_000)
  const death = { at: LONG_AGO, reason: 'no', attempts: 1 }
  const parts = [{ log: [{ at: 1, attempt: 1, text }] }, { cursor: Buffer.from(`"${text}"`) }, { errors: [text] }]
  const letters = [...parts, { death: { ...death, stack: text } }, { death: { ...death, reason: text } }]
  const messages = Array.from({ length: 30 }, (_, at) =>
    exported(`${at}`, { state: 'dead', death, ...letters[at % 5] }),
  )
  await driver.settings({ codec: 'json' })
  await driver.importMessages({ messages, fence: 0 })
  const { items } = await driver.exportMessages({ state: 'dead', limit: 500 })
  expect(items.length).toBeLessThanOrEqual(Math.ceil(EXPORT_PAGE_BYTES / text.length))
})

it.each(WORKFLOW_KINDS)('%s is known under another spelling, and shows a topic without groups', async (kind) => {
  const [source, target] = [empty(kind), empty('sqlite')]
  await new Topic('news', { backend: source.backend(), maxDeliveries: 9 }).publish('unheard')
  const same = source.url.replace('127.0.0.1', 'localhost').replace('sqlite:', 'file://')
  expect(await millrace('copy', source.url, same)).toMatchObject({
    code: 1,
    err: expect.stringContaining('same store'),
  })
  await expectCopied(source, target)
  expect(await new DriverClient(target.backend(), '@topic/news').driver.settings({})).toMatchObject({
    maxDeliveries: 9,
  })
})

it('a queue moves although the cached names of a large Redis lack it', async () => {
  const [source, target] = [empty('redis'), empty('sqlite')]
  for (const name of ['listed', 'of an old process']) await new Queue(name, { backend: source.backend() }).enqueue(1)
  await source.load('["ZADD","millrace:names","0","listed","1",""]')
  await expectCopied(source, target)
  expect(await target.backend().queues()).toEqual(['listed', 'of an old process'])
})

it('an ephemeral queue stays behind', async () => {
  const [source, target] = [empty('redis'), empty('sqlite')]
  const backend = source.backend()
  await new Queue('lasting', { backend }).enqueue(1)
  await new Queue('passing', { backend, ephemeral: { idleMs: DAY_MS } }).enqueue(1)
  expect(await expectCopied(source, target)).toContain('- Ephemeral queues, with their messages: passing\n')
  expect(await target.backend().queues()).toEqual(['lasting'])
})

it('a Redis without memory refuses the copy, which goes on when there is room', async () => {
  const [source, target] = [empty('sqlite'), empty('redis')]
  await new Queue('q', { backend: source.backend() }).enqueue('a')
  await new Queue('q', { backend: target.backend() }).stats()
  const server = new Redis(target.url)
  onTestFinished(() => server.config('SET', 'maxmemory', '0').then(() => server.disconnect()))
  await server.config('SET', 'maxmemory', '1')
  expect(await copy(source, target)).toMatchObject({ code: 1, err: expect.stringContaining('memory') })
  await server.config('SET', 'maxmemory', '0')
  await expectCopied(source, target)
})

it('a PostgreSQL source with an inbox is refused, and copied after the step that the error names', async () => {
  const [source, target] = [empty('postgres'), empty('sqlite')]
  const client = new pg.Client(postgres.url)
  await client.connect()
  onTestFinished(() => client.end())
  const backend = source.backend()
  await client.query('BEGIN')
  await new Queue('within', { backend }).enqueueWithin(client, 'committed')
  await new Workflow('order', { backend }).startWithin(client, 'waits', { id: 'committed' })
  await backend.close()
  await client.query('COMMIT')
  expect(await copy(source, target)).toMatchObject({ code: 1, err: expect.stringContaining('npx millrace status') })
  await millrace('status', source.url)
  await expectCopied(source, target)
  expect(await payloadsOf(target.backend(), 'within')).toEqual(['committed'])
  expect(await orderOf(target.backend()).orders.status('committed')).toMatchObject({ state: 'running' })
})

it.each(['sqlite', 'redis', 'postgres'] as const)(
  '%s takes dead letters that are past their retention',
  async (kind) => {
    const [source, target] = [empty('sqlite'), empty(kind)]
    const retention = { outcomesMs: 1, maxOutcomes: 1, deadMs: DAY_MS, maxDead: 1 }
    const { driver } = new DriverClient(source.backend(), 'q')
    await driver.settings({ codec: 'json', retention })
    const died = (id: string, at: number) => exported(id, { state: 'dead', death: { at, reason: 'no', attempts: 1 } })
    await driver.importMessages({ messages: [died('old', 1), died('a', Date.now()), died('b', Date.now())], fence: 0 })
    expect(await expectCopied(source, target)).toMatch(/^q +0 +0 +0 +3$/m)
    const copied = new DriverClient(target.backend(), 'q')
    expect(await copied.driver.settings({})).toMatchObject({ retention })
    expect(await copied.stats()).toMatchObject({ enqueuedTotal: 3 })
  },
)

it.each([
  ['sqlite', 'redis'],
  ['redis', 'postgres'],
  ['postgres', 'sqlite'],
] as const)('from %s to %s runs keep their places under a limit, and the others their turns', async (from, to) => {
  const [source, target] = [empty(from), empty(to)]
  const begun: string[] = []
  function open(store: Store) {
    const backend = store.backend()
    const runs = new Workflow('job', { backend, perKey: { concurrency: 1 }, limits: { maxRunning: 2 } })
    const stop = new AbortController()
    const working = runs.work(
      async (run) => {
        await run.do('begin', () => begun.push(run.id))
        return Promise.race([run.sleep('nap', DAY_MS), run.waitFor('alarm')])
      },
      { signal: stop.signal },
    )
    const sleeps = (id: string) => until(`${id} sleeps`, async () => (await runs.status(id))?.steps.length === 3)
    const close = () => Promise.resolve(stop.abort()).then(() => working.then(() => backend.close()))
    return { runs, sleeps, close }
  }
  const old = open(source)
  for (const id of ['a1', 'b1', 'a3', 'a2']) {
    await old.runs.start(null, { id, key: id.charAt(0) })
    if (id.endsWith('1')) await old.sleeps(id)
    else await until(`${id} is queued`, async () => (await old.runs.status(id))?.queued?.reason === 'perKey')
  }
  await old.close()
  expect(await expectCopied(source, target)).toMatch(/^@turns\/job +2 +0 +2 +0$/m)

  const { runs, sleeps, close } = open(target)
  await runs.start(null, { id: 'c1', key: 'c' })
  await until('c1 is queued', async () => (await runs.status('c1'))?.queued?.reason === 'maxRunning')
  for (const [ends, begins] of [['b1', 'c1'], ['a1', 'a3'], ['a3', 'a2'], ['a2'], ['c1']]) {
    expect(begun).not.toContain(begins)
    await runs.send(ends, 'alarm', ends)
    expect(await runs.outcome(ends)).toEqual({ state: 'done', result: ends })
    if (begins) await sleeps(begins)
  }
  expect(begun).toEqual(['a1', 'b1', 'c1', 'a3', 'a2'])
  const tickets = new DriverClient(target.backend(), '@turns/job')
  await until('all places are free', async () => (await tickets.stats()).claimed === 0)
  await close()
})

it('no error shows a password', async () => {
  const source = empty('sqlite')
  await new Queue('q', { backend: source.backend() }).enqueue('a')
  const wrong = [empty('postgres'), empty('redis')].map(({ url }) => url.replace(/\/\/(.*@)?/, '//nobody:s3cr3t@'))
  const pairs = wrong.flatMap((url) => [
    [source.url, url],
    [url, source.url],
    [url, url],
    [source.url, `x${url}`],
  ])
  for (const urls of [...pairs, [source.url, ...wrong]]) {
    const { code, out, err } = await millrace('copy', ...urls)
    expect([code, err.length > 0]).toEqual([1, true])
    expect(out + err).not.toContain('s3cr3t')
  }
})

it('etcd is refused on either side', async () => {
  const [file, etcd] = [empty('sqlite'), empty('etcd')]
  await new Queue('q', { backend: file.backend() }).enqueue('a')
  for (const [from, to] of [
    [file, etcd],
    [etcd, file],
  ])
    expect(await copy(from, to)).toMatchObject({ code: 1, err: expect.stringContaining('not with etcd') })
})

describe('the store of an earlier release', () => {
  it.each([
    ...['57a0385', '3bc13bf', '55cebfad'].flatMap((name) => [
      [name, 'sqlite', 'redis'],
      [name, 'redis', 'postgres'],
    ]),
    ['55cebfad', 'postgres', 'redis'],
    ['3bc13bf-runs', 'sqlite', 'postgres'],
    ['55cebfad-runs', 'sqlite', 'redis'],
    ['55cebfad-runs', 'redis', 'postgres'],
    ['55cebfad-runs', 'postgres', 'sqlite'],
  ])('%s is copied from %s to %s, and keeps its format', async (name, from, to) => {
    const [source, target] = [await written(name, from), empty(to)]
    await expectCopied(source, target)
    for (const queue of await source.backend().queues()) {
      const counting = [source, target].map(async (store) => {
        const { ready, delayed, claimed, dead, paused } = await new DriverClient(store.backend(), queue).stats()
        return { queue, ready, delayed, claimed, dead, paused }
      })
      expect(await counting[1]).toEqual(await counting[0])
    }
  })

  it.each(['sqlite', 'redis'] as const)('0.1.0 on %s is refused with the step to take', async (kind) => {
    const { code, err } = await copy(await written('6f59bc4', kind), empty('sqlite'))
    expect([code, err]).toEqual([1, expect.stringContaining('npx millrace upgrade')])
  })

  it('a schema of 0.4.0 that the role cannot migrate takes no copy', async () => {
    const [source, target] = [empty('sqlite'), await written('55cebfad', 'postgres')]
    await new Queue('q', { backend: source.backend() }).enqueue('a')
    const schema = new URL(target.url).searchParams.get('millraceSchema')
    await postgres.query(`SET search_path = ${schema}; TRUNCATE queues, queue_states, messages, key_queues, inbox;
      CREATE ROLE service LOGIN PASSWORD 'p'; GRANT USAGE ON SCHEMA ${schema} TO service;
      GRANT ALL ON ALL TABLES IN SCHEMA ${schema} TO service`)
    const { code, err } = await millrace('copy', source.url, target.url.replace(/\/\/(.*@)?/, '//service:p@'))
    expect([code, err]).toEqual([1, expect.stringContaining('postgresSchema()')])
  })
})
