/** A large SQLite store moves to PostgreSQL through three kills, in a small heap. `MILLRACE_SCALE=20` plays 100,000 messages. */
import { Queue } from 'millrace'
import { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { bundleCommand, start } from '../support/cli/running.ts'
import { DriverClient } from '../support/driver-client.ts'
import { startStores } from '../support/releases/stores/stores.ts'
import { scaled } from '../support/scale.ts'
import { ignorePostgresStalls } from '../support/servers/postgres/stalls.ts'
import { until } from '../support/wait.ts'
import { DAY_MS } from './shop.ts'

ignorePostgresStalls()

const { empty } = await startStores({ withPostgres: true })
const { program } = await bundleCommand()

const MESSAGES = scaled(5_000)
const RUNS = scaled(40)
const BATCH = 5_000
/** Less than the payloads of 100,000 messages. */
const HEAP = '--max-old-space-size=48'
const KILLER = new URL('children/kill-copy.mjs', import.meta.url)

const payloadOf = (index: number) => String(index).padEnd(1_000, '.')
const runIds = Array.from({ length: RUNS }, (_, index) => `run-${index}`)

/** The first half of the runs sleeps until the test wakes them. The others wake by themselves, on a slow machine before the copy. */
const hasAlarm = (id: string) => runIds.indexOf(id) < RUNS / 2

async function withWorker(workflow: Workflow<string>, effects: string[], meanwhile: () => Promise<void>) {
  const stop = new AbortController()
  const working = workflow.work(
    async (run, input) => {
      const before = await run.do('before', () => effects.push(`before ${run.id}`) && run.id)
      const nap = run.sleep('nap', hasAlarm(run.id) ? DAY_MS : scaled(2_000)).then(() => 'rested')
      const woken = await Promise.race([nap, run.waitFor('alarm')])
      return [input, before, woken, await run.do('after', () => effects.push(`after ${run.id}`) && 'after')]
    },
    { signal: stop.signal, concurrency: 50 },
  )
  await meanwhile()
  stop.abort()
  await working
}

it('each message arrives once and in order, and each sleeping run ends right', { timeout: 600_000 }, async () => {
  const [source, target] = [empty('sqlite'), empty('postgres')]
  const effects: string[] = []
  const old = source.backend()
  const queue = new Queue('jobs', { backend: old })
  for (let from = 0; from < MESSAGES; from += BATCH)
    await queue.enqueueAll(Array.from({ length: BATCH }, (_, index) => ({ payload: payloadOf(from + index) })))
  const sleepers = new Workflow<string>('sleeper', { backend: old })
  await Promise.all(runIds.map((id) => sleepers.start(`input of ${id}`, { id })))
  await withWorker(sleepers, effects, async () => {
    for (const id of runIds) await until(`${id} sleeps`, async () => (await sleepers.status(id))?.steps.length >= 3)
  })
  await old.close()

  const copy = (...flags: string[]) =>
    start(process.execPath, [HEAP, ...flags, program, 'copy', source.url, target.url])
  for (const killsAt of [0, 0.3, 0.6]) {
    const { ended } = copy(`--import=${KILLER}?after=${killsAt * MESSAGES}`)
    expect(await ended).toMatchObject({ code: 'SIGKILL', out: '' })
  }
  const backend = target.backend()
  const jobs = new DriverClient(backend, 'jobs')
  expect((await jobs.stats()).ready).toBeGreaterThan(MESSAGES / 2)
  expect(await copy().ended).toMatchObject({ code: 0, out: expect.stringContaining('Both stores have the same') })

  let seen = 0
  for await (const { payload } of new Queue('jobs', { backend }).peek()) if (payload !== payloadOf(seen++)) break
  expect([seen, await jobs.stats()]).toMatchObject([MESSAGES, { ready: MESSAGES, enqueuedTotal: MESSAGES }])
  const moved = new Workflow<string>('sleeper', { backend })
  await withWorker(moved, effects, async () => {
    await Promise.all(runIds.filter(hasAlarm).map((id) => moved.send(id, 'alarm', 'ring')))
    for (const id of runIds)
      expect(await moved.outcome(id)).toEqual({
        state: 'done',
        result: [`input of ${id}`, id, hasAlarm(id) ? 'ring' : 'rested', 'after'],
      })
  })
  expect(effects.sort()).toEqual(runIds.flatMap((id) => [`before ${id}`, `after ${id}`]).sort())
})
