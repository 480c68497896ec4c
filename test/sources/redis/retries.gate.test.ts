/** The index of retries, which the releases before 0.16.0 have not kept. */
import { expect, it } from 'vitest'
import { backendOn, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { all } from '../../support/workflow/world.ts'

const HOUR_MS = 3_600_000
const [STATE, INDEX, FAILED] = ['millrace:{q}:queue', 'millrace:{q}:retries', 'millrace:{q}:failed']

/** More reminders than one call searches are due before the retry `a`. */
async function hiddenRetry(options = {}) {
  const server = await freshServer()
  const [redis, queue] = [inspect(server), queueOn(backendOn(server), options, 'q')]
  await queue.enqueue(0, { id: 'a' })
  await (await queue.receive()).requeue({ delayMs: 2 * HOUR_MS })
  await queue.enqueueAll(Array.from({ length: 2_500 }, () => ({ payload: 0, delayMs: HOUR_MS })))
  async function list() {
    await redis.config('RESETSTAT')
    const ids = (await all(queue.retries)).map(({ id }) => id)
    const reads = Number(/cmdstat_hget:calls=(\d+)/.exec(await redis.info('commandstats'))[1])
    return { ids, hasSearched: reads > 2_500 }
  }
  return { redis, queue, list }
}

it('lists retries without reading the scheduled messages, and keeps no entry of an ended wait', async () => {
  const { redis, queue, list } = await hiddenRetry()
  expect(await list()).toEqual({ ids: ['a'], hasSearched: false })
  await queue.retries.runAll()
  await (await queue.receive()).requeue({ delayMs: 1 })
  await queue.receive()
  expect(await redis.exists(INDEX, FAILED)).toBe(0)
})

it('searches all delayed messages once in a queue that has no index', async () => {
  const { redis, list } = await hiddenRetry()
  await redis.multi().del(INDEX).hdel(STATE, 'indexedAt').exec()
  expect(await list()).toEqual({ ids: ['a'], hasSearched: true })
  expect(await list()).toEqual({ ids: ['a'], hasSearched: false })
})

it('drops the entry of a retry that an earlier release has ended', async () => {
  const { redis, queue, list } = await hiddenRetry()
  const [member, dueAt] = await redis.zrangeBuffer(INDEX, 0, 0, 'WITHSCORES')
  await queue.cancel('a')
  await redis.zadd(INDEX, dueAt, member)
  expect([(await list()).ids, await redis.exists(INDEX)]).toEqual([[], 0])
})

it('lets the index of an ephemeral queue expire with its other keys', async () => {
  const { redis } = await hiddenRetry({ ephemeral: true })
  expect(await redis.pttl(INDEX)).toBeGreaterThan(2 * HOUR_MS)
  expect(await redis.pttl(FAILED)).toBeGreaterThan(2 * HOUR_MS)
})

it('counts partially behind a backlog that an earlier release has left, until a listing has searched it', async () => {
  const server = await freshServer()
  const [redis, queue] = [inspect(server), queueOn(backendOn(server), {}, 'q')]
  await queue.enqueue(0, { priority: 9 })
  await (await queue.receive()).requeue({ delayMs: 0 })
  await queue.enqueueAll(Array.from({ length: 2_500 }, () => ({ payload: 0, priority: 1 })))
  await redis.multi().del(FAILED).hdel(STATE, 'failedIndexedAt').exec()
  expect(await queue.retries.count()).toEqual({ count: 0, isPartial: true })
  expect(await all(queue.retries)).toHaveLength(1)
  await redis.config('RESETSTAT')
  expect(await queue.retries.count()).toEqual({ count: 1, isPartial: false })
  expect(Number(/cmdstat_hget:calls=(\d+)/.exec(await redis.info('commandstats'))[1])).toBeLessThan(20)
})
