/** Under a `volatile-…` policy, a full server evicts any key of a closed queue, because those keys expire. */
import { consume } from 'millrace'
import { afterAll, expect, it } from 'vitest'
import { diagnoseStore } from '../../../src/diagnosis/store/findings.js'
import { startRedis } from '../../support/servers/redis-server.js'
import { backendOn, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.js'
import { ignoreStalls } from '../../support/steady-clock.js'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

const keyOf = (queue, suffix) => `millrace:{${queue.name}}:${suffix}`

/** Returns an open queue that a script has used and closed, and that has then lost these keys. */
async function afterEviction(lost: string[], options = {}) {
  const redis = inspect(server)
  const backend = backendOn(server.url)
  const queue = queueOn(backend, options)
  await queue.size()
  const script = queueOn(backendOn(server.url), {}, queue.name)
  await script.enqueue('old', { id: 'a' })
  await script.take()
  await script.close()
  await expect.poll(() => redis.pttl(keyOf(queue, 'messages'))).toBeGreaterThan(0)
  await redis.del(lost.map((suffix) => keyOf(queue, suffix)))
  return { queue, backend, redis }
}

const WAYS = {
  'an enqueue': (queue) => queue.enqueue('new'),
  'an enqueue of a new process': (queue) => queueOn(backendOn(server.url), {}, queue.name).enqueue('new'),
  async 'a forward'(queue, backend) {
    const from = queueOn(backend)
    await from.enqueue('first')
    await (await from.receive()).forward(queue, 'new')
  },
}
const LOST = [['queue'], ['messages'], ['ended'], ['queue', 'messages'], ['queue', 'ended']]

it.each(Object.keys(WAYS).flatMap((way) => LOST.map((lost) => [way, lost])))(
  'after %s, no key expires in a queue that had lost %j',
  async (way, lost) => {
    const { queue, backend, redis } = await afterEviction(lost)
    await WAYS[way](queue, backend)
    for (const key of await redis.keys(keyOf(queue, '*'))) expect(await redis.pttl(key), key).toBe(-1)
    expect(await queue.take()).toBe('new')
  },
)

it('an evicted outcome does not take a new message of its id along', async () => {
  const { queue } = await afterEviction(['messages'], { retention: { maxOutcomes: 1 } })
  await queue.enqueue('waits', { id: 'a', priority: 1 })
  await queue.enqueue('first')
  expect(await queue.take()).toBe('first')
  expect(await queue.tryTake()).toBe('waits')
})

it('outcomes whose list was evicted do not stay for ever', async () => {
  const { queue, redis } = await afterEviction(['ended'])
  await queue.enqueue('new', { id: 'b' })
  expect(await redis.hkeys(keyOf(queue, 'messages'))).toEqual(['b'])
})

it('a cache that fills the server again and again costs no confirmed message', async () => {
  const small = await freshServer({ args: ['--maxmemory', '4mb', '--maxmemory-policy', 'volatile-lru'] })
  const [redis, backend] = [inspect(small), backendOn(small.url)]
  const names = Array.from({ length: 100 }, (_, index) => `tenant-${index}`)
  for (const queue of names.map((name) => queueOn(backend, {}, name))) {
    await queue.enqueue('old')
    await consume(queue.source({ until: 'empty' }), () => {})
    await queue.close()
  }
  let cached = 0
  const cache = () => redis.set(`cache:${cached++}`, 'x'.repeat(4_000), 'EX', 3_600)

  while ((await redis.keys('*:queue')).length > 0.7 * names.length) await cache()
  const queues = names.map((name) => queueOn(backend, {}, name))
  for (const queue of queues) await queue.enqueue('new')
  for (const _ of Array(5_000)) await cache()
  expect(await Promise.all(queues.map((queue) => queue.tryTake()))).toEqual(names.map(() => 'new'))
})

it.each([
  ['100mb', 'volatile-lru', [{ code: 'may-evict', severity: 'note', isOfStore: true }]],
  ['100mb', 'noeviction', []],
  ['0', 'volatile-lru', []],
])('a maxmemory of %s under %s has the findings %j', async (maxmemory, policy, findings) => {
  const { url } = await freshServer({ args: ['--maxmemory', maxmemory, '--maxmemory-policy', policy] })
  expect(await diagnoseStore(backendOn(url))).toMatchObject(findings)
})
