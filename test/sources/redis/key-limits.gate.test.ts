import { Redis } from 'ioredis'
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { afterAll, expect, it } from 'vitest'
import { startRedis } from '../../support/servers/redis-server.ts'
import { until } from '../../support/wait.ts'

const server = await startRedis()
const [admin, backend] = [new Redis(server.url), redisBackend(server.url)]
const PLAN = { rateLimits: { api: 100 } }

afterAll(async () => {
  await backend.close()
  admin.disconnect()
  await server.stop()
})

function expiring(name: string): Promise<boolean[]> {
  return Promise.all(
    ['queue', 'limits', 'limited'].map(async (suffix) => (await admin.pttl(`millrace:{${name}}:${suffix}`)) > 0),
  )
}

it('an idle queue keeps the settings that configure has given it', async () => {
  const queue = new Queue('monthly', { backend })
  await queue.configure({ rate: { limit: 5, perMs: 1_000 } })
  await queue.close()
  expect(await expiring('monthly')).toEqual([false, false, false])
})

it('an idle queue does not expire while a key has limits', async () => {
  const first = new Queue('idle', { backend })
  await first.stats()
  await first.close()
  await until('the settings expire', async () => (await expiring('idle'))[0])
  const second = new Queue('idle', { backend })
  await second.setKeyLimits('a', PLAN)
  await second.close()
  expect(await expiring('idle')).toEqual([false, false, false])
})

it('the limits of an ephemeral queue expire with that queue, and a removal leaves none', async () => {
  const queue = new Queue('brief', { backend, ephemeral: { idleMs: 3_600_000 } })
  await queue.setKeyLimits('a', PLAN)
  expect(await expiring('brief')).toEqual([true, true, true])
  await queue.remove()
  expect(await admin.keys('*{brief}*')).toEqual([])
})
