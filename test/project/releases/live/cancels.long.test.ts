/** On PostgreSQL, a process of the last release is the only one that is left to apply the cancels of today's transactions. */
import { Queue } from 'millrace'
import { postgresSchema } from 'millrace/postgres'
import { Schedules } from 'millrace/workflow'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { NEWEST } from '../../../support/releases/versions.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { importFrom } from './process.ts'

ignoreStalls()

const server = await startPostgres()
afterAll(() => server.stop())
const release = await importFrom(NEWEST, ['index', 'workflow/index', 'sources/postgres/index'])
const WAITING = { expect: { state: 'delayed' } }
const HOUR_MS = 3_600_000

async function share(options = {}) {
  const rig = new Rig(onTestFinished)
  await server.query(postgresSchema(rig.schema))
  const backend = release.postgresBackend(server.url, { schema: rig.schema })
  onTestFinished(() => backend.close())

  /** Today's backend closes before the commit, so it applies nothing. */
  async function commit(work): Promise<void> {
    const [today, client] = [rig.backend(server.url), await rig.session(server.url)]
    await client.query('BEGIN')
    await work(client, new Queue('jobs', { backend: today }), new Schedules('shop', { backend: today }))
    await today.close()
    await client.query('COMMIT')
  }
  const old = new release.Queue('jobs', { backend, leaseMs: HOUR_MS, ...options })
  const add = (id: string, more = {}) => old.enqueue(id, { id, ...more })
  const inbox = () => server.query(`SELECT FROM ${rig.schema}.inbox`)
  return { rig, old, add, commit, inbox, schedules: new release.Schedules('shop', { backend }) }
}

const payloadsIn = (queue) => Array.fromAsync(queue.peek(), ({ payload }) => payload)

it.each([{}, { perKey: { concurrency: 1 }, history: {} }, { limits: { maxLength: 4, whenFull: 'dropOldest' } }])(
  'it ends the waiting messages, and no other, in a queue with %j',
  async (options) => {
    const { old, add, commit, inbox } = await share(options)
    const odd = 'a\\"\0é'
    for (const id of ['kept', odd, 'replaced']) await add(id, { key: 'k' })
    await add('delayed', { delayMs: HOUR_MS })
    await commit(async (client, jobs) => {
      for (const id of ['unknown', odd, 'delayed', 'replaced']) await jobs.cancelWithin(client, id)
      await jobs.cancelWithin(client, 'kept', { expect: { state: 'claimed' } })
      await jobs.enqueueWithin(client, 'newer', { id: 'replaced', key: 'k' })
    })
    expect([await old.tryTake(), await old.tryTake(), await old.tryTake()]).toEqual(['kept', 'newer', undefined])
    expect(await old.stats()).toMatchObject({ ready: 0, delayed: 0, dead: 0 })
    expect(await inbox()).toEqual([])
  },
)

it('it leaves an outcome and a dead letter alone', async () => {
  const { old, add, commit } = await share()
  for (const id of ['done', 'dead']) await add(id)
  await (await old.receive()).ack()
  await (await old.receive()).deadLetter('no')
  await commit((client, jobs) => Promise.all(['done', 'dead'].map((id) => jobs.cancelWithin(client, id))))
  expect([await old.get('done'), await old.get('dead')]).toMatchObject([{ state: 'done' }, { state: 'dead' }])
})

it('it ends a running job with its follow-up, unless expect spares the job', async () => {
  const { old, add, commit } = await share({ onWarning() {} })
  for (const id of ['ended', 'spared', 'followed']) await add(id)
  const [ended, spared, followed] = [await old.receive(), await old.receive(), await old.receive()]
  for (const id of ['ended', 'followed']) await add(id, { ifExists: 'again' })
  await commit(async (client, jobs) => {
    await jobs.cancelWithin(client, 'ended')
    for (const id of ['spared', 'followed']) await jobs.cancelWithin(client, id, WAITING)
  })
  expect([await ended.release(), await spared.release(), await followed.ack()]).toEqual(['stale', 'settled', 'settled'])
  expect(await payloadsIn(old)).toEqual(['spared'])
})

it('an ack in a transaction that commits after the cancel counts', async () => {
  const { rig, old, add, commit } = await share()
  await add('a')
  const client = await rig.session(server.url)
  await client.query('BEGIN')
  await (await old.receive()).ackWithin(client)
  await commit((other, jobs) => jobs.cancelWithin(other, 'a'))
  const reading = old.stats()
  await client.query('COMMIT')
  await reading
  expect(await old.outcome('a')).toMatchObject({ state: 'done' })
})

it('it sets, changes and removes schedules, and sends their slots', async () => {
  const { old, commit, schedules } = await share()
  for (const name of ['changed', 'removed']) await schedules.set(name, old, 'before', { cron: '0 0 1 1 *' })
  await commit(async (client, jobs, today) => {
    await today.setWithin(client, 'changed', jobs, 'after', { everyMs: 5 })
    await today.setWithin(client, 'new', jobs, 'new', { cron: '0 0 1 1 *' })
    await today.removeWithin(client, 'removed')
  })
  expect(await schedules.list()).toMatchObject([{ name: 'changed' }, { name: 'new' }])
  const stop = new AbortController()
  const working = schedules.work({ signal: stop.signal })
  expect(await old.take()).toBe('after')
  stop.abort()
  await working
})
