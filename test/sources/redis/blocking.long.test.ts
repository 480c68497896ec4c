/** The server does nothing else while the script runs. So no request may work through all that a queue has stored. */
import type { Redis } from 'ioredis'
import { describe, expect, it } from 'vitest'
import { DEFAULT_SETTINGS } from '../../../src/contract/settings/settings.ts'
import {
  backendOn,
  Client,
  freshServer,
  inspect,
  stopTidying,
  untilLater,
} from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { idsOf } from '../../support/traffic.ts'

ignoreStalls()

async function ownQueue(): Promise<{ readonly queue: Client; readonly redis: Redis }> {
  const server = await freshServer()
  return { queue: new Client(backendOn(server.url), 'q'), redis: inspect(server) }
}

/** Returns the commands that the server has run for the work, each as its name and arguments. */
async function commandsOf(redis: Redis, work: () => Promise<unknown>): Promise<string[][]> {
  await redis.config('SET', 'slowlog-max-len', '1000000')
  await redis.config('SET', 'slowlog-log-slower-than', '0')
  await work()
  const entries = (await redis.slowlog('GET', 1_000_000)) as [number, number, number, string[]][]
  return entries.map(([, , , command]) => command)
}

describe('with thousands of outcomes', () => {
  it('a call reads only the oldest while none is past its retention', async () => {
    const { queue, redis } = await ownQueue()
    await queue.enqueue(...idsOf(2_000))
    await queue.drain(500)
    // The script checks the outcomes once a second.
    await untilLater(redis, 1_000)
    const commands = await commandsOf(redis, () => queue.stats())
    const reads = commands.filter(([name, key]) => name === 'HMGET' && key?.endsWith(':messages'))
    expect(reads).toEqual([['HMGET', 'millrace:{q}:messages', 'm0']])
  })

  it('a batch that takes their ids again does not walk their list for each id', async () => {
    const { queue, redis } = await ownQueue()
    const ids = idsOf(2_000)
    await queue.enqueue(...ids)
    await Promise.all(ids.map((id) => queue.driver.cancel(id, queue.token())))
    await stopTidying(redis, queue.name)
    const commands = await commandsOf(redis, () => queue.enqueue(...ids))
    const entriesRead = commands
      .filter(([name]) => name === 'LPOS' || name === 'LRANGE')
      .map(([name, , from, to]) => (name === 'LPOS' || to === '-1' ? ids.length : Number(to) - Number(from) + 1))
    expect(entriesRead.reduce((sum, count) => sum + count)).toBeLessThan(10 * ids.length)
    const entries = await redis.lrange('millrace:{q}:ended', 0, -1)
    expect([entries.length, entries.filter((entry) => ids.includes(entry))]).toEqual([ids.length, []])
    expect(await queue.drain(500)).toEqual(ids)
  })

  it('a longer retention brings none back that was forgotten', async () => {
    const { queue } = await ownQueue()
    await queue.enqueue(...idsOf(5_000))
    await queue.drain(500)
    for (const maxOutcomes of [0, 10_000])
      await queue.driver.configure({ retention: { outcomesMs: 3_600_000, maxOutcomes } })
    expect(await queue.driver.outcome('m4999', false)).toEqual({ state: 'unknown' })
  })
})

it('a queue that drops its oldest messages refuses one that can never fit without touching them', async () => {
  const { queue, redis } = await ownQueue()
  await queue.driver.configure({ limits: { ...DEFAULT_SETTINGS.limits, maxBytes: 100_000, whenFull: 'dropOldest' } })
  await queue.enqueue(...idsOf(2_000))
  const tooLarge = () => queue.enqueue({ id: 'large', bytes: new Uint8Array(100_001) })
  const commands = await commandsOf(redis, () => expect(tooLarge()).rejects.toMatchObject({ limit: 'maxBytes' }))
  expect(commands.length).toBeLessThan(100)
})
