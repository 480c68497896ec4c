/** Kills Redis at each step of the move of one job from BullMQ. */
import { Readable } from 'node:stream'
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { it } from 'vitest'
import { moveJobs } from '../../../../examples/brokers/from-bullmq.js'
import { BullQueue } from '../../../support/clients/bullmq.js'
import { elapse } from '../../../support/real-time.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'

ignoreStalls()
/** Longer than a broker's source waits for a `receive`. */
const OUTAGE_MS = 36_000
const IDS = ['1', '2', '3', '4']

it.concurrent.for([
  ['read', '2'],
  ['read', '4'],
  ['forward', '2'],
])('each job moves once if Redis dies before the %s of job %s', async ([step, id], { expect, onTestFinished }) => {
  const server = await startRedis({ appendOnly: true })
  const old = new BullQueue('jobs', { connection: { url: server.url } })
  // BullMQ would print each failed attempt to reconnect.
  old.on('error', () => {})
  const jobs = new Queue('jobs', { backend: redisBackend(server.url) })
  onTestFinished(() => Promise.all([old.close(), jobs.close()]).then(() => server.stop()))
  await old.addBulk(IDS.map((data) => ({ name: 'pdf', data })))
  let restarting: Promise<void> | undefined
  const reach = (reached: string, jobId: string) => {
    if (reached !== step || jobId !== id || restarting !== undefined) return
    server.killAndBlock()
    restarting = elapse(OUTAGE_MS).then(() => server.restart())
  }
  const getJob = old.getJob.bind(old)
  old.getJob = (jobId: string) => reach('read', jobId) ?? getJob(jobId)

  await moveJobs(old, jobs, (job) => reach('forward', job.id) ?? { id: job.id, payload: job.data })
  await restarting

  const moved = await Readable.from(jobs.peek()).toArray()
  expect(moved.map(({ id, payload }) => [id, payload]).sort()).toEqual(IDS.map((id) => [id, id]))
  expect(await old.count()).toBe(0)
})
