/** How long requests wait for a sentinel. The servers are real, and the test moves the clock. */
import { BackendUnavailableError } from 'millrace'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import type { HandClock } from '../../../support/hand-clock.ts'
import type { Tap } from '../../../support/servers/proxied-connection.ts'
import { beginFailover, startSentinel } from '../../../support/servers/redis-sentinel.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'
import { RespExchange } from '../../../support/servers/resp-exchange.ts'
import { startTcpProxy } from '../../../support/servers/tcp-proxy.ts'
import { backendByHand, Client, settledAfter, watched } from '../../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { tick, until } from '../../../support/wait.ts'

ignoreStalls()

const deployment = await startSentinel({ downAfterMs: 3_600_000 })
const [sentinel] = deployment.sentinels as [RedisServer]
afterAll(() => deployment.stop())

/** Passes on all replies, and of the events only the first one of a failover. */
function untilLeaderDies(): Tap {
  const exchange = new RespExchange(() => 'a command')
  return {
    requests: (chunk) => exchange.requests(chunk),
    replies: (chunk) => {
      const frames = exchange.replies(chunk).filter(({ to, bytes }) => to || bytes.includes('+elected-leader'))
      return { passed: frames.map(({ bytes }) => bytes), cut: false }
    },
  }
}

/** Repeats a call that has failed. ioredis gives the sentinel a second of real time, which a slow machine may miss. */
async function answerOf(client: Client, clock: HandClock, call = watched(client.stats())): Promise<unknown> {
  const result = await call.result
  if (!(result instanceof BackendUnavailableError)) return result
  clock.advance(100)
  return answerOf(client, clock)
}

async function connected() {
  const line = await startTcpProxy(sentinel.port, untilLeaderDies)
  onTestFinished(() => line.stop())
  const { backend, clock } = backendByHand({
    ...deployment.options,
    sentinels: [{ host: '127.0.0.1', port: line.port }],
  })
  const client = new Client(backend)
  await answerOf(client, clock)
  return { line, clock, client }
}

it('a reply waits 1 s for a lost sentinel that is silent, and later replies do not wait', async () => {
  const { line, clock, client } = await connected()
  line.hold()
  line.resetAll()
  let stats = watched(client.stats())
  await until('the client has noticed the loss', async () => {
    if (stats.isSettled) stats = watched(client.stats())
    await tick()
    return clock.delays.includes(1_000)
  })
  // Gives the reply the time to arrive.
  await deployment.master.command('PING')
  expect(await settledAfter(clock, 1_000, stats.result)).toMatchObject({ ready: 0 })
  expect(await client.stats()).toMatchObject({ ready: 0 })
})

it('a request waits 5 s for the end of a failover whose leader has died', async () => {
  const { clock, client } = await connected()
  await deployment.refusePromotion()
  await beginFailover(sentinel)
  await until('the client has heard of it', () => clock.delays.includes(5_000))
  clock.advance(1_000)
  const stats = watched(client.stats())
  await tick()
  clock.advance(3_999)
  // Other calls to both servers give the request the time to get through, if it did not wait.
  for (const server of [sentinel, deployment.master, deployment.master]) await server.command('PING')
  expect([stats.isSettled, clock.delays]).toEqual([false, [1, 1_001]])
  clock.advance(1)
  expect(await answerOf(client, clock, stats)).toMatchObject({ ready: 0 })
})
