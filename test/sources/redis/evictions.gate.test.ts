/** A `volatile-…` policy evicts any key that expires, as do those of a queue that was closed under another policy, or by 0.17.0. */
import { consume } from 'millrace'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { diagnoseStore } from '../../../src/diagnosis/store/findings.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { backendOn, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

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
  const small = await freshServer({ args: ['--maxmemory', '4mb'] })
  const [redis, backend] = [inspect(small), backendOn(small.url)]
  const names = Array.from({ length: 100 }, (_, index) => `tenant-${index}`)
  for (const queue of names.map((name) => queueOn(backend, {}, name))) {
    await queue.enqueue('old')
    await consume(queue.source({ until: 'empty' }), () => {})
    await queue.close()
  }
  await redis.config('SET', 'maxmemory-policy', 'volatile-lru')
  let cached = 0
  const cache = () => redis.set(`cache:${cached++}`, 'x'.repeat(4_000), 'EX', 3_600)

  while ((await redis.keys('*:queue')).length > 0.7 * names.length) await cache()
  const queues = names.map((name) => queueOn(backend, {}, name))
  for (const queue of queues) await queue.enqueue('new')
  for (const _ of Array(5_000)) await cache()
  expect(await Promise.all(queues.map((queue) => queue.tryTake()))).toEqual(names.map(() => 'new'))
})

/** Finishes the job `a` in a script, on a server that evicts keys. */
async function afterScript() {
  const small = await freshServer({ args: ['--maxmemory', '4mb', '--maxmemory-policy', 'volatile-ttl'] })
  const script = queueOn(backendOn(small.url), {}, 'q')
  await script.enqueue('old', { id: 'a' })
  await script.take()
  await script.close()
  return { redis: inspect(small), backend: backendOn(small.url) }
}

it('a cache that fills the server evicts no id of a closed queue', async () => {
  const { redis, backend } = await afterScript()
  for (const index of Array(100).keys()) await redis.set(`cache:${index}`, 'x'.repeat(100_000), 'EX', 86_400 * 365)
  expect(await queueOn(backend, {}, 'q').enqueue('again', { id: 'a' })).toMatchObject({ status: 'duplicate' })
})

it('a closed queue on such a server expires once the tidying has deleted its outcomes', async () => {
  const { redis, backend } = await afterScript()
  const queue = { name: 'q' }
  expect(await redis.pttl(keyOf(queue, 'queue'))).toBe(-1)
  // The third to tenth byte of an outcome are the time of its end.
  const outcome = await redis.hgetBuffer(keyOf(queue, 'messages'), 'a')
  await redis.hset(keyOf(queue, 'messages'), 'a', outcome.fill(0, 2, 10))
  const driver = backend.open('q', { close: () => driver.close() })
  while (await driver.tidy());
  expect(await redis.keys('*')).toEqual([keyOf(queue, 'queue')])
  expect(await redis.pttl(keyOf(queue, 'queue'))).toBeGreaterThan(0)
})

/** Rewrites the replies to `INFO` at the same length, as the proxy of a hosted server shows its own facts. */
async function behindProxy(policy: string, limitField: string) {
  const hosted = await freshServer({ args: ['--maxmemory-policy', 'allkeys-random'] })
  const [real, shown] = [
    /maxmemory:0\r\n.*?maxmemory_policy:allkeys-random\r\n/s,
    `${limitField}\r\nmaxmemory_policy:${policy}\r\n`,
  ]
  const rewrite = (text: string) => text.replace(real, ({ length }) => shown.padEnd(length, '\n'))
  const proxy = await startTcpProxy(hosted.port, () => ({
    requests() {},
    replies: (chunk) => ({ passed: [Buffer.from(rewrite(chunk.toString('latin1')), 'latin1')], cut: false }),
  }))
  onTestFinished(() => proxy.stop())
  return queueOn(backendOn(`redis://127.0.0.1:${proxy.port}`))
}

it.each([
  ['optimistic-volatile', 'maxmemory:9'],
  ['optimistic-volatile', 'maxmemory:0'],
  ['allkeys-lru', ''],
])('a hosted server with the policy %s and the field %j takes no lasting message', async (policy, limitField) => {
  const queue = await behindProxy(policy, limitField)
  await expect(queue.enqueue('order')).rejects.toThrow(new RegExp(`${policy}.*noeviction.*allowEviction`))
})

it.each(['noeviction', 'volatile-lru'])(
  'a hosted server that hides its limit takes messages under %s',
  async (policy) => {
    expect(await (await behindProxy(policy, '')).enqueue('order')).toMatchObject({ status: 'enqueued' })
  },
)

it.each([
  ['100mb', 'volatile-lru', [{ code: 'may-evict', severity: 'note', isOfStore: true }]],
  ['100mb', 'noeviction', []],
  ['0', 'volatile-lru', []],
])('a maxmemory of %s under %s has the findings %j', async (maxmemory, policy, findings) => {
  const { url } = await freshServer({ args: ['--maxmemory', maxmemory, '--maxmemory-policy', policy] })
  expect(await diagnoseStore(backendOn(url))).toMatchObject(findings)
})
