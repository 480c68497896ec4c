/** The cost of waiting. */
import type { Delivery } from 'millrace'
import { describe, expect, it } from 'vitest'
import { pause, timed } from '../../support/real-time.ts'
import { named, startProxy } from '../../support/servers/proxy.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { skipBeside } from '../../support/sources/redis/harness.ts'
import { isScript, Rig } from '../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { holdingTime } from '../../support/steady-time.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

const BLOCKING = named('blpop', 'brpop', 'blmove', 'brpoplpush', 'blmpop', 'bzpopmin', 'bzpopmax', 'bzmpop', 'xread')

describe('waiting', () => {
  it('of 200 sources on 20 queues costs less than one command a second, on two connections', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startRedis())
    const proxy = await rig.use(startProxy(server.port))
    const backend = rig.backend(proxy.url)
    const queues = Array.from({ length: 20 }, (_, index) => rig.queue(backend, {}, `idle-${index}`))
    const seen: Delivery<string>[] = []
    for (const queue of queues) {
      for (let count = 0; count < 10; count += 1)
        queue.source().subscribe({ next: (delivery) => void seen.push(delivery), error: () => {} })
    }
    const channels = async () => (await server.command('PUBSUB', 'CHANNELS', 'millrace:{idle-*:hints')) as string[]
    await until('all listen', async () => (await channels()).length === 20)
    const claims = () => proxy.count(isScript)
    await until('all wait', async () => {
      const before = claims()
      await pause(300)
      // On a busy machine the pause can end before this process has read the replies to its subscriptions.
      for (let turn = 0; turn < 5; turn += 1) await server.command('PING')
      return claims() === before && before > 20
    })
    // Long enough for two pings on the connection for hints.
    const before = claims()
    const commands = proxy.count()
    const seconds = (await timed(() => skipBeside(server, 11_000))) / 1_000
    expect(claims() - before).toBeLessThan(seconds)
    expect(claims() - before).toBeGreaterThan(0)
    expect(proxy.count() - commands).toBeLessThan(seconds + 3)
    expect(proxy.count(BLOCKING)).toBe(0)
    expect(proxy.connections).toBe(2)
    const subscribers = proxy.commands.filter(({ name }) => name === 'subscribe').map(({ connection }) => connection)
    expect(new Set(subscribers).size).toBe(1)
    const everMade = new Set(proxy.commands.map(({ connection }) => connection))
    expect(everMade.size).toBe(2)

    // One message for each queue. A hint wakes one of its sources, not all.
    const quiet = claims()
    // No poll falls due meanwhile, so only hints cause claims.
    const calls = await holdingTime(async () => {
      await Promise.all(queues.map((queue) => queue.enqueue('a')))
      for (let last = -1; seen.length < 20 || last < claims();) {
        last = claims()
        for (let turn = 0; turn < 5; turn += 1) await server.command('PING')
      }
      return claims() - quiet
    })
    // A source whose claim is filled wakes the next one, so a message costs a few claims. The other sources keep waiting.
    expect(calls).toBeLessThanOrEqual(20 * 5)
    await Promise.all(queues.map((queue) => queue.close({ graceMs: 0 })))
    await until('no connection stays', () => proxy.connections === 0)
  })
})
