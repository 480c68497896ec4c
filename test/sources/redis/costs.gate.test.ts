/** What rare calls cost the server, in commands. */
import { afterAll, describe, expect, it } from 'vitest'
import { callsIn, infoOf } from '../../support/servers/redis-info.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { backendByHand, backendOn, Client, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { idsOf } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

/** Counts these commands during `work`. */
async function countDuring(commands: readonly string[], work: () => Promise<unknown>): Promise<number[]> {
  await server.command('CONFIG', 'RESETSTAT')
  await work()
  const info = infoOf(String(await server.command('INFO', 'commandstats')))
  return commands.map((command) => callsIn(info, command))
}

describe('a loop of lone receives', () => {
  async function afterFirstReceive() {
    const { backend, clock } = backendByHand(server.url)
    const queue = queueOn(backend)
    const channels = async () => ((await server.command('PUBSUB', 'CHANNELS', `*{${queue.name}}*`)) as string[]).length
    const receiving = queue.receive()
    await until('it listens', async () => (await channels()) === 2)
    await queue.enqueue('first')
    await (await receiving).ack()
    return { queue, clock, channels }
  }

  it('costs one request for a claim and one for its ack, and leaves its channels a moment later', async () => {
    const { queue, clock, channels } = await afterFirstReceive()
    await queue.enqueueAll(idsOf(5).map((payload) => ({ payload })))
    const receiveAll = async () => {
      for (const _ of idsOf(5)) await (await queue.receive()).ack()
    }
    expect(await countDuring(['evalsha', 'subscribe', 'unsubscribe'], receiveAll)).toEqual([10, 0, 0])
    await until('it has left them', async () => {
      clock.advance(100)
      return (await channels()) === 0
    })
  })

  it('hears of a new message and of its cancel on those channels', async () => {
    const { queue } = await afterFirstReceive()
    const peer = queueOn(backendOn(server.url), {}, queue.name)
    const hints: string[] = []
    const redis = inspect(server)
    await redis.on('message', (_, hint) => hints.push(hint)).subscribe(`millrace:{${queue.name}}:hints`)
    const receiving = queue.receive()
    await queue.size()
    await peer.enqueue('a', { id: 'a' })
    await until('the server has woken it', () => hints.includes('ready'))
    const { signal } = await receiving
    await peer.cancel('a')
    await until('the signal aborts', () => signal.aborted)
  })
})

describe('a new message with the id of an outcome', () => {
  async function withOutcomes() {
    const queue = new Client(backendOn(server.url))
    const ids = idsOf(1_500)
    await queue.enqueue(...ids)
    await queue.drain(50)
    const redis = inspect(server)
    const key = `millrace:{${queue.name}}:ended`
    const reuse = (reused: string[]) => queue.enqueue(...reused.map((id) => ({ id, ifExists: 'keepOpen' as const })))
    const listed = async () => (await redis.lrange(key, 0, -1)).filter((id) => ids.includes(id))
    return { ids, redis, key, reuse, listed }
  }

  it('finds its entry without a walk through the list, also among blank entries', async () => {
    const { ids, reuse, listed } = await withOutcomes()
    const kept = [ids[1], ids[1_201]]
    const steps = [[ids[700]], ids.slice(2, 700), ids.slice(702, 1_201), [ids[701], ids[0]], ids.slice(1_202)]
    for (const step of steps) expect(await countDuring(['lpos'], () => reuse(step))).toEqual([0])
    expect(await listed()).toEqual(kept)
  })

  it('also finds it behind the empty entries of an earlier release', async () => {
    const { ids, redis, key, reuse, listed } = await withOutcomes()
    await redis.rpush(key, ...new Array(20_000).fill(''))
    await reuse(ids.slice(0, 1))
    await reuse(ids.slice(2))
    expect(await listed()).toEqual([ids[1]])
  })
})
