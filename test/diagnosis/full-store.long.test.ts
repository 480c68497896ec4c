/** The finding of a store that is nearly full, on real stores with little space. */
import Database from 'better-sqlite3'
import { type Backend, consume, type Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { expect, it, onTestFinished } from 'vitest'
import { storeNearlyFull } from '../../src/diagnosis/rules/space.ts'
import { diagnoseStore } from '../../src/diagnosis/store/findings.ts'
import { millrace, openStore } from '../support/cli/in-process.ts'
import { operatorOf } from '../support/http/routes/operator.ts'
import { queueOn } from '../support/queues.ts'
import { startEtcd } from '../support/servers/etcd-server.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const PAYLOAD = 'x'.repeat(100_000)
const GB = 1e9

function closedAfterTest(backend: Backend, server?: { stop(): unknown }): Backend {
  onTestFinished(async () => {
    await backend.close()
    await server?.stop()
  })
  return backend
}

/** Fails if the store refuses a message before it has warned. */
async function fillUntilWarned(other: Queue, add: () => Promise<unknown>) {
  for (;;) {
    const [finding] = await other.diagnose()
    if (finding) return finding
    await add()
  }
}

async function finishOne(queue: Queue): Promise<void> {
  await queue.enqueue(PAYLOAD)
  await consume(queue.source({ until: 'empty' }), () => {})
}

it('Redis warns before a history fills it, in code, command and dashboard, and the remedy ends the trouble', async () => {
  const server = await startRedis({ args: ['--maxmemory', '12mb'] })
  const backend = closedAfterTest(redisBackend(server.url), server)
  const [mails, orders] = [queueOn(backend, { history: {} }, 'mails'), queueOn(backend, {}, 'orders')]
  const finding = await fillUntilWarned(orders, () => finishOne(mails))
  const sentence = expect.stringMatching(/left of maxmemory, which is 12 MiB.* MiB in the history of queue "mails"\.$/)
  const remedy = { text: 'To free space, set history.maxBytes of "mails" with configure, or raise maxmemory.' }
  expect(finding).toEqual({ code: 'nearly-full', severity: 'warning', sentence, remedy, isOfStore: true })

  // A refused message proves that the diagnosis also works on a full server.
  await expect(async () => {
    for (;;) await finishOne(mails)
  }).rejects.toThrow(/memory/)
  expect(
    (await millrace('status', server.url)).out.match(/^\[\w+] the store: .*history of queue "mails"/gm),
  ).toHaveLength(1)
  expect(JSON.parse((await millrace('status', server.url, '--json')).out)[1].findings).toMatchObject([{ sentence }])
  const { ask, send } = operatorOf(backend)
  await expect.poll(async () => (await ask('/queues')).findings).toMatchObject([{ sentence, remedy }])
  // `authorize` may allow a caller only this queue.
  for (const route of ['history', 'diagnose']) expect((await ask(`/queues/orders/${route}`)).findings).toEqual([])
  expect(await (await send('/metrics')).text()).toMatch(
    /^millrace_store_findings\{code="nearly-full",severity="\w+"} 1$/m,
  )

  await mails.configure({ history: { maxBytes: 2_000_000 } })
  for (let count = 0; count < 110; count += 1) await finishOne(mails)
  expect(await orders.diagnose()).toEqual([])
})

it.each([
  ['wait', 3_600_000],
  ['are due', 1],
])('Redis names the queue whose retries fill it with their errors, while they %s', async (_, delayMs) => {
  const server = await startRedis({ args: ['--maxmemory', '16mb'] })
  const backend = closedAfterTest(redisBackend(server.url), server)
  const [mails, orders] = [queueOn(backend, {}, 'mails'), queueOn(backend, {}, 'orders')]
  const reason = 'x'.repeat(2_000)
  let priority = 1_000
  const { sentence } = await fillUntilWarned(orders, async () => {
    // New messages pass the due retries.
    priority -= 1
    await mails.enqueueAll(Array.from({ length: 100 }, () => ({ payload: 1, priority })))
    const deliveries = await Promise.all(Array.from({ length: 100 }, () => mails.receive()))
    await Promise.all(deliveries.map((delivery) => delivery.requeue({ reason, delayMs })))
  })
  expect(sentence).toMatch(/ MiB in the backlog of queue "mails"\.$/)
})

it('SQLite warns before max_page_count, names the dead letters, and counts deleted rows as free', async () => {
  const database = new Database(':memory:')
  database.pragma('max_page_count = 500')
  const backend = closedAfterTest(sqliteBackend(database))
  const [scans, orders] = [queueOn(backend, {}, 'scans'), queueOn(backend, {}, 'orders')]
  const finding = await fillUntilWarned(orders, async () => {
    await scans.enqueue(PAYLOAD)
    await (await scans.tryReceive())?.deadLetter('no')
  })
  expect(finding.sentence).toMatch(/left of max_page_count, which is 2 MiB.* in the dead letters of queue "scans"\.$/)
  expect(finding.remedy.action).toEqual({ verb: 'dead', queue: 'scans' })
  await scans.configure({ retention: { maxDead: 1 } })
  expect(await orders.diagnose()).toEqual([])
})

it('SQLite reads the free space of its disk', async () => {
  const space = await (await openStore()).backend.space?.()
  expect(space).toMatchObject({ limit: 'its disk' })
  expect(space).toSatisfy(
    ({ maxBytes, freeBytes, usedBytes }) => usedBytes > 0 && 0 < freeBytes && freeBytes < maxBytes,
  )
})

it('etcd warns before its quota, and names the backlog', async () => {
  const server = await startEtcd({ args: ['--quota-backend-bytes', String(8 * 2 ** 20), '--backend-batch-limit', '1'] })
  const backend = closedAfterTest(etcdBackend({ hosts: server.url }), server)
  const [scans, orders] = [queueOn(backend, {}, 'scans'), queueOn(backend, {}, 'orders')]
  const { sentence, remedy } = await fillUntilWarned(orders, () => scans.enqueue(PAYLOAD.repeat(2)))
  expect(sentence).toMatch(/left of its quota, which is 8 MiB.* in the backlog of queue "scans"\./)
  expect(remedy.text).toContain('--quota-backend-bytes')
})

it('PostgreSQL warns only if it has been given a size', async () => {
  const server = await startPostgres()
  const backend = closedAfterTest(postgresBackend(server.url), server)
  expect([await queueOn(backend, {}, 'q').diagnose(), await backend.space?.()]).toEqual([[], undefined])
  const findingsOn = (url: string) => queueOn(closedAfterTest(postgresBackend(url)), {}, 'q').diagnose()
  expect(await findingsOn(`${server.url}?options=-c%20millrace.max_size=40GB`)).toEqual([])
  await server.query(`ALTER DATABASE postgres SET millrace.max_size = '5MB'`)
  const sentence = expect.stringMatching(
    /left of millrace.max_size, which is 5 MiB.* Most of the space is used by stored results or other data/,
  )
  expect(await findingsOn(server.url)).toMatchObject([{ severity: 'alarm', sentence }])
})

it.each([
  ['a small store on a large disk that is nine tenths full', 0.01, 100, undefined],
  ['a small store with less than 1 GB left', 0.01, 0.9, 'warning'],
  ['a small store with 200 MB left', 0.01, 0.2, 'alarm'],
  ['a store that has taken four fifths of what it can get', 400, 100, 'warning'],
])('%s', (_, used, free, severity) => {
  const space = { limit: 'its disk', remedy: '', maxBytes: 1_000 * GB, usedBytes: used * GB, freeBytes: free * GB }
  expect(storeNearlyFull(space, [])?.severity).toBe(severity)
})

it.each([
  ['on another host', false, 'cache.internal', [{ code: 'not-durable', severity: 'note', isOfStore: true }]],
  ['on this host', false, undefined, []],
  ['with appendonly', true, 'cache.internal', []],
])(
  'a Redis %s gets a note only if a crash would lose the data of production',
  async (_, appendOnly, address, findings) => {
    const server = await startRedis({ appendOnly })
    const backend = closedAfterTest(redisBackend(server.url), server)
    // Only the diagnosis reads this field. The connection still goes to the server of the test.
    if (address) Object.assign(backend, { server: { address } })
    expect(await diagnoseStore(backend)).toMatchObject(findings)
  },
)
