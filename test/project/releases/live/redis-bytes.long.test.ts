/** Sends the same random calls through the last release and through today's code, each with a server of its own. */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { Redis } from 'ioredis'
import { afterAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { range } from '../../../../conformance/wait.ts'
import type { RequestToken } from '../../../../src/contract/driver/driver.ts'
import { Random } from '../../../support/random.ts'
import { NEWEST, TODAY } from '../../../support/releases/versions.ts'
import { scaled } from '../../../support/scale.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { codeOf } from './process.ts'
import { type Call, RandomCalls } from './random-calls.ts'

ignoreStalls()

const sides = await Promise.all(
  [NEWEST, TODAY].map(async (release) => {
    const entry = pathToFileURL(join(codeOf(release), 'sources/redis/index.js'))
    const { redisBackend }: typeof import('millrace/redis') = await import(entry.href)
    const server = await startRedis()
    return { server, admin: new Redis(server.url), backend: redisBackend(server.url) }
  }),
)

/** Each script reads the time from a key, because the records hold instants. The hashes of those scripts, by port. */
const hashes = new Map<number | undefined, unknown>()
const send = Redis.prototype.callBuffer as (...args: unknown[]) => Promise<unknown>

async function sendWithClock(this: Redis, ...all) {
  const [command, script, ...args] = all as string[]
  if (command !== 'eval' && command !== 'evalsha') return send.apply(this, all)
  if (command === 'eval') {
    const withClock = String(script).replace("call('TIME')", "{ 0, call('HGET', 'clock', 'micros') }")
    hashes.set(this.options.port, await this.script('LOAD', withClock))
  }
  return send.call(this, 'evalsha', hashes.get(this.options.port) ?? script, ...args)
}

beforeEach(() => {
  const sending = vi.spyOn(Redis.prototype, 'callBuffer').mockImplementation(sendWithClock)
  return () => sending.mockRestore()
})

afterAll(async () => {
  for (const { server, admin, backend } of sides) {
    await backend.close()
    admin.disconnect()
    await server.stop()
  }
})

async function contentOf(admin: Redis, key: string): Promise<unknown> {
  const textOf = (bytes: Buffer): string => bytes.toString('latin1')
  const type = await admin.type(key)
  if (type === 'list') return (await admin.lrangeBuffer(key, 0, -1)).map(textOf)
  if (type === 'zset') return (await admin.zrangeBuffer(key, 0, '-1', 'WITHSCORES')).map(textOf)
  // The last release knows no addition.
  const fields = Object.entries(await admin.hgetallBuffer(key)).filter(([name]) => name !== 'additions')
  return Object.fromEntries(fields.map(([name, bytes]) => [name, textOf(bytes)]))
}

async function dump(admin: Redis): Promise<object> {
  const keys = await admin.keys('*')
  return Object.fromEntries(await Promise.all(keys.map(async (key) => [key, await contentOf(admin, key)])))
}

function asRefusal(error: Error): string {
  if (!/^(QueueFull|Limit|Unsupported|InvalidOption)Error$/.test(error.name)) throw error
  return error.name
}

/** Fulfils with a function that makes a call on both servers, and compares the answers. Some calls are sent twice. */
async function open(random: Random, name: string, inlet = name): Promise<(call: Call) => Promise<void>> {
  const clients = sides.map(({ admin, backend }) => {
    const owner = { close: async () => {} }
    return { admin, queue: backend.open(name, owner), inlet: backend.open(inlet, owner) }
  })
  onTestFinished(
    async () => void (await Promise.all(clients.flatMap(({ queue, inlet }) => [queue.close(), inlet.close()]))),
  )
  await Promise.all(sides.map(({ admin }) => admin.flushall()))
  // The instant lies in the future, so that no key expires by the real clock.
  let [micros, seq] = [Date.UTC(2038, 0) * 1_000, 0]
  return async (call) => {
    const token: RequestToken = { session: 'session', seq: ++seq, floor: seq }
    do {
      micros += random.pick([0, 300, 40_000, 40_000, -2_000])
      const [released, today] = await Promise.all(
        clients.map(async (client) => {
          await client.admin.hset('clock', 'micros', micros)
          return call(client, token).catch(asRefusal)
        }),
      )
      expect(today, `the answer to call ${seq}`).toEqual(released)
    } while (random.chance(0.1))
  }
}

async function expectSameBytes(): Promise<void> {
  const [released, today] = await Promise.all(sides.map(({ admin }) => dump(admin)))
  expect(Object.keys(released as object).length).toBeGreaterThan(1)
  expect(today).toEqual(released)
}

it.each(range(scaled(60)))(
  'Redis gives the answers and stores the bytes of the last release: seed %d',
  async (seed) => {
    const random = new Random(seed + 1)
    const calls = new RandomCalls(random, random.pick([1, 3, 40]))
    const play = await (random.chance(0.2) ? open(random, '@topic/news/mail', '@topic/news') : open(random, 'jobs'))
    await play(calls.open())
    for (const step of range(50)) {
      await play(calls.next())
      if (step % 5 === 4) await expectSameBytes()
    }
  },
)

it('Redis does so for more messages and keys than Lua can pass to one command', async () => {
  const random = new Random(1)
  const calls = new RandomCalls(random, 100_000)
  const play = await open(random, 'jobs')
  await play(calls.open({ perKey: { concurrency: null, whenFailed: 'wait' } }))
  await play(calls.enqueue(9_000, 'mixed'))
  await play(calls.claim(1_000))
  await play(calls.ack(1_000))
  await expectSameBytes()
})
