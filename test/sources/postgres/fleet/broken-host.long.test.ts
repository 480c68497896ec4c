/** A fleet on a quiet queue, in which the workers of some hosts fail each job. */
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { until } from '../../../support/wait.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

const JOBS_ON_BROKEN = 10

it.each([
  { hosts: ['broken', 'healthy', 'healthy'], concurrency: 4 },
  { hosts: ['broken', 'healthy'], concurrency: 1 },
  { hosts: ['broken', 'broken', 'healthy'], concurrency: 4, perKey: { concurrency: 1 } },
])('at most a tenth of the jobs that begin on a broken host die, in %j', async ({ hosts, concurrency, perKey }) => {
  const rig = new Rig(onTestFinished)
  const producer = rig.client(server.url, { perKey })
  const stop = new AbortController()
  const begunOnBroken: string[] = []
  const workers = hosts.map((host) => {
    const handle = ({ id, attempt }) => {
      if (host === 'healthy') return
      if (attempt === 1) begunOnBroken.push(id)
      throw new Error('ffmpeg is missing')
    }
    return rig.client(server.url).work(handle, { concurrency, retry: () => 150, signal: stop.signal, onFailure() {} })
  })
  await producer.stats()
  const line = () => server.query(`SELECT waiters FROM ${rig.schema}.queue_states ORDER BY version DESC`)
  await until('all workers wait', async () => (await line())[0]?.waiters?.length === hosts.length)

  while (begunOnBroken.length < JOBS_ON_BROKEN) {
    await producer.enqueue('job', { key: 'k' })
    await until('the job has ended', async () => {
      const { ready, delayed, claimed } = await producer.stats()
      return ready + delayed + claimed === 0
    })
  }
  stop.abort()
  await Promise.all(workers)

  expect((await producer.stats()).dead).toBeLessThanOrEqual(JOBS_ON_BROKEN / 10)
})
