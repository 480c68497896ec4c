/** The ack of a large message names its key, so that the script need not read the payload. */
import { afterAll, expect, it } from 'vitest'
import { startRedis } from '../../support/servers/redis-server.ts'
import { backendOn, Client, inspect, stopTidying } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

const [SMALL, LARGE] = [Buffer.alloc(1), Buffer.alloc(10_000)]
const KEYS = ['a', '1,:\n"\\\0é🎉', 'small']

/** Each key has a claimed message, and a second one that waits for its ack. One more claim has no key. */
async function withClaims(settings = {}) {
  const queue = new Client(backendOn(server.url))
  await queue.driver.configure({ perKey: { concurrency: 1, whenFailed: 'wait' }, ...settings })
  const messagesOf = (name: string) =>
    KEYS.map((key, index) => ({ id: `${name} ${index}`, key, bytes: key === 'small' ? SMALL : LARGE }))
  await queue.enqueue(...messagesOf('first'), { id: 'no key', bytes: LARGE }, ...messagesOf('second'))
  return { queue, claims: await queue.claim(10), redis: inspect(server), prefix: `millrace:{${queue.name}}` }
}

it('reads only the small messages', async () => {
  const { queue, claims, redis, prefix } = await withClaims()
  await stopTidying(redis, queue.name)
  await redis.config('SET', 'slowlog-log-slower-than', '0')
  await queue.ack(...claims)
  const commands = ((await redis.slowlog('GET', 128)) as string[][][]).map((entry) => entry[3])
  const reads = commands.filter(([name, key]) => name.endsWith('GET') && key === `${prefix}:messages`)
  expect(reads.flatMap((command) => command.slice(2))).toEqual(['first 2'])
})

it.each([{}, { history: { keepMs: 60_000, maxMessages: 10 } }])('opens each key again, with %j', async (settings) => {
  const { queue, claims, redis, prefix } = await withClaims(settings)
  expect(await queue.ack(...claims)).toEqual(['acked', 'acked', 'acked', 'acked'])
  expect(await queue.drain()).toEqual(['second 0', 'second 1', 'second 2'])
  expect([await redis.hlen(`${prefix}:lines`), await queue.driver.usedBytes?.()]).toEqual([0, 0])
})

it('does not believe the key in a token of another process', async () => {
  const { queue, claims } = await withClaims()
  const changed = claims.map(({ id, token }) => ({ id, token: token.replace(/,[^:]*/, ',') }))
  await new Client(backendOn(server.url), queue.name).ack(...changed)
  expect(await queue.drain()).toHaveLength(KEYS.length)
})

it('keeps the limit of a key after the server has evicted its messages and its count', async () => {
  const { queue, claims, redis, prefix } = await withClaims()
  await redis.del(`${prefix}:messages`, `${prefix}:lines`)
  await queue.ack(claims[0])
  await queue.enqueue({ id: 'x', key: 'a' }, { id: 'y', key: 'a' })
  expect(await queue.claim(10)).toMatchObject([{ id: 'x' }])
})
