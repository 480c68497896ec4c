import { describe, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { type RedisServer, startRedis } from '../../support/servers/redis-server.ts'
import { startRelay } from '../../support/servers/relay.ts'
import type { Said } from '../../support/sources/redis/children/outages.ts'
import { backendOn, Client, endLeases } from '../../support/sources/redis/harness.ts'
import { REDIS } from '../../support/sources/redis/outage-store.ts'
import { Rig, urlOf } from '../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { followed, nameOf } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'
import { describeServerOutages } from './server.real-time.ts'

ignoreStalls()

const CHILD = await bundled(new URL('../../support/sources/redis/children/outages.ts', import.meta.url))

describeServerOutages(REDIS)

describe.concurrent('closing', () => {
  it('ends a source for good, even if a resume is on its way', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startRedis())
    const relay = await rig.use(startRelay(server.port))
    const queue = rig.queue(rig.backend(urlOf(relay)))
    const other = rig.queue(rig.backend(server.url), {}, queue.name)
    const first = followed(queue)
    await queue.pause()
    await other.enqueue('a', { id: 'a' })
    relay.reset()
    await queue.resume()
    await until('it has come', () => first.seen.length === 1)
    await queue.pause()
    await other.enqueue('b', { id: 'b' })
    const resuming = queue.resume().then(() => 'resumed', nameOf)
    await queue.close({ graceMs: 0 })
    expect(['resumed', 'ClosedError']).toContain(await resuming)
    await other.resume()
    expect((await other.receive())?.id).toBe('b')
    expect([first.seen, await first.ended]).toEqual([['a 1'], 'ClosedError'])
    await until('no connection stays', () => relay.subscribers === 0)
  })
})

describe('a process in an outage', () => {
  const started = () => new Child<Said>(CHILD, [server.url])
  let server: RedisServer
  const released = (said: Said): said is Extract<Said, object> => typeof said === 'object'

  it('does not crash, stops in order at SIGTERM, and otherwise ends by itself', async () => {
    const rig = new Rig(onTestFinished)
    server = await rig.use(startRedis({ appendOnly: true }))
    const queue = rig.queue(rig.backend(server.url), {}, 'child')
    const [idle, working] = [started(), started()]
    await queue.enqueue('a', { id: 'a' })
    await Promise.race([idle.hear(), working.hear()])
    await until('both listen', async () => {
      const channels = (await server.command('PUBSUB', 'NUMSUB', 'millrace:{child}:hints')) as [string, number]
      return Number(channels[1]) === 2
    })
    await server.kill()
    for (const child of [idle, working]) await child.hear((said): said is Said => said === 'reconnecting')
    for (const child of [idle, working]) child.process.kill('SIGTERM')
    await Promise.all([idle.end(), working.end()])
    const accounts = await Promise.all([idle.hear(released), working.hear(released)])
    expect(accounts.map(({ released }) => released)).toEqual([0, 0])
    expect(accounts.reduce((sum, { abandoned }) => sum + abandoned, 0)).toBeGreaterThanOrEqual(1)
    await server.restart()
    await endLeases(server, queue.name)
    await new Client(backendOn(server.url), queue.name).driver.sweep(1)
    expect((await queue.receive())?.attempt).toBe(2)
  })
})
