/** The example of an application's jobs as a process. The test plays its mail server. */
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { sqliteBackend } from 'millrace/sqlite'
import { expect, it } from 'vitest'
import { openJobs } from '../../../examples/jobs/jobs.ts'
import { bundled } from '../../support/bundled.ts'
import { STEADY } from '../../support/child.ts'
import { ProcessGroup } from '../../support/process-group.real-time.ts'
import { elapse } from '../../support/real-time.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { until } from '../../support/wait.ts'

const program = await bundled(new URL('../../../examples/jobs/main.ts', import.meta.url))

it('the status route shows a report and a video that end while a mail waits for its server', async (test) => {
  let mailStatus = 503
  const mailServer = createServer((_, response) => response.writeHead(mailStatus).end())
  await once(mailServer.listen(0, '127.0.0.1'), 'listening')
  test.onTestFinished(() => mailServer.close().closeAllConnections())
  const env = { PORT: '0', SCENE_MS: '0', MAIL_URL: `http://127.0.0.1:${mailServer.address().port}/` }
  const cwd = mkdtempSync(join(tmpdir(), 'millrace-jobs-'))
  const service = new ProcessGroup(test, [process.execPath, STEADY, program], { env, cwd })
  const url = await service.hear(/http:\S+/)
  const read = async (path: string) => (await fetch(url + path)).json()
  const untilState = (id: string, state: string) =>
    until(`${id} is ${state}`, async () => (await read(`/jobs/${id}`)).state === state)

  for (const path of ['/mails/ada@example.org', '/reports/2027-01', '/videos'])
    await fetch(url + path, { method: 'POST' })
  await Promise.all([untilState('mail-1', 'delayed'), untilState('report-2', 'done'), untilState('video-3', 'done')])
  const events = await fetch(`${url}/jobs/mail-1/events`)
  mailStatus = 200
  expect(await events.text()).toMatch(/^id: end\ndata: .*"state":"done"/m)

  expect(await read('/jobs/mail-1')).toMatchObject({ attempts: 1, payload: { to: 'ada@example.org' } })
  expect(await read('/jobs/video-3')).toMatchObject({ result: 'video-3.mp4' })
  expect([await read('/failed'), (await fetch(`${url}/jobs/mail-9`)).status]).toEqual([[], 404])
  service.signalAll('SIGTERM')
  expect(await service.ended).toBe(0)
})

it('an open event stream does not hold up the stop of the server', async (test) => {
  const cwd = mkdtempSync(join(tmpdir(), 'millrace-jobs-'))
  const service = new ProcessGroup(test, [process.execPath, STEADY, program], { env: { PORT: '0' }, cwd })
  const url = await service.hear(/http:\S+/)
  await using jobs = openJobs(sqliteBackend(join(cwd, 'jobs.db')))
  await jobs.enqueue({ kind: 'report', row: 1, month: '2027-01' }, { id: 'later', delayMs: 3_600_000 })
  const events = await fetch(`${url}/jobs/later/events`)
  expect(events.status).toBe(200)
  events.text().catch(() => {})

  service.signalAll('SIGTERM')
  expect(await service.ended).toBe(0)
})

it('the server takes jobs during a slow restart of Redis, and then lists them page by page', async (test) => {
  const redis = await startRedis({ appendOnly: true })
  test.onTestFinished(() => redis.stop())
  const env = { PORT: '0', JOBS_REDIS_URL: redis.url }
  const cwd = mkdtempSync(join(tmpdir(), 'millrace-jobs-'))
  const service = new ProcessGroup(test, [process.execPath, STEADY, program], { env, cwd })
  const url = await service.hear(/http:\S+/)
  const list = async (query: string) => (await fetch(`${url}/jobs?${query}`)).json()
  expect(await list('state=dead')).toEqual({ jobs: [], total: 0 })

  await redis.kill()
  const posts = Array.from({ length: 12 }, () => fetch(`${url}/reports/2027-01`, { method: 'POST' }))
  // By default, an enqueue gives up after 10 s.
  await elapse(12_000).then(() => redis.restart())
  expect(await Promise.all(posts)).toMatchObject(Array(12).fill({ status: 202 }))

  await until('all reports have ended', async () => (await list('state=finished')).total === 12)
  const first = await list('state=finished')
  const second = await list(`state=finished&after=${first.next}`)
  const ids = new Set([...first.jobs, ...second.jobs].map(({ id }) => id))
  expect([first.jobs.length, ids.size, second.next]).toEqual([10, 12, undefined])
  expect(await list('state=dead&after=7')).toEqual({ error: expect.stringContaining('after') })
  service.signalAll('SIGTERM')
  expect(await service.ended).toBe(0)
})
