import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { Readable } from 'node:stream'
import { promisify } from 'node:util'
import { Redis } from 'ioredis'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { brokerConformance } from 'millrace/testing'
import { afterAll, describe, expect, it } from 'vitest'
import { moveJobs } from '../../examples/brokers/from-bullmq.js'
import { redisStream } from '../../examples/brokers/redis-streams.ts'
import { BullQueue } from '../support/clients/bullmq.js'
import { programOf } from '../support/examples/recipes/excerpt.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()
const server = await startRedis()
const redis = new Redis(server.url)
afterAll(() => redis.quit().then(() => server.stop()))

brokerConformance({
  name: 'Redis Streams',
  describe,
  it: it.concurrent,
  leaseMs: 3_000,
  async open() {
    const stream = randomUUID()
    await redis.xgroup('CREATE', stream, 'workers', '0', 'MKSTREAM')
    return { broker: redisStream(redis, stream, 'workers'), send: (body) => redis.xadd(stream, '*', 'body', body) }
  },
})

it('moves the jobs of BullMQ in their order, with their priorities and due times', async () => {
  const old = new BullQueue('mails', { connection: redis })
  const mails = new Queue('mails', { backend: memoryBackend() })
  const { timestamp } = await old.add('remind', 'later', { delay: 3_600_000 })
  await old.add('digest', 'last', { priority: 7 })
  await old.addBulk(['first', 'second'].map((data) => ({ name: 'welcome', data })))
  await old.upsertJobScheduler('nightly', { every: 86_400_000 })

  expect(await moveJobs(old, mails)).toMatchObject({ acked: 4 })

  expect(await Readable.from(mails.peek({ state: 'ready' })).toArray()).toMatchObject([
    { payload: 'first', headers: { name: 'welcome' } },
    { payload: 'second' },
    { payload: 'last', priority: 7 },
  ])
  expect(await Readable.from(mails.peek({ state: 'delayed' })).toArray()).toMatchObject([
    { payload: 'later', dueAt: expect.closeTo(timestamp + 3_600_000, -5) },
  ])
  expect(await old.count()).toBe(1)
  await Promise.all([old.close(), mails.close()])
})

it('moves a job of BullMQ with its id, and with its name in the payload, as the manual shows', async () => {
  const oldQueue = new BullQueue('jobs', { connection: redis })
  await using jobs = new Queue('jobs', { backend: memoryBackend() })
  await oldQueue.add('mail', { row: 7 }, { jobId: 'welcome' })
  await programOf({ page: 'manual/from-bullmq', from: 'await moveJobs(' })({ moveJobs, oldQueue, jobs })
  expect(await jobs.get('welcome')).toMatchObject({ state: 'ready', payload: { kind: 'mail', row: 7 } })
  await oldQueue.close()
})

it('the real clients fit the types of the adapters', async () => {
  const compiling = promisify(execFile)(process.execPath, ['node_modules/typescript/bin/tsc', '-p', 'test/broker/rigs'])
  expect((await compiling.catch((error) => ({ stdout: `${error}${error.stdout}` }))).stdout).toBe('')
})
