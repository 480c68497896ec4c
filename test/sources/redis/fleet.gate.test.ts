import { afterAll, describe, expect, it } from 'vitest'
import { startRedis } from '../../support/servers/redis-server.ts'
import { Fleet, fleetCases } from '../../support/sources/redis/fleet.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

describe('a single server', () => {
  fleetCases(server.url, async () => server)

  it('wakes the others at once if the chosen waiter has lost its connection', async () => {
    const fleet = await new Fleet(server.url, async () => server).addListeners(3)
    fleet.listeners.shift()?.subscription.unsubscribe()
    const channels = () => server.command('PUBSUB', 'CHANNELS', `*{${fleet.producer.name}}:hints:*`)
    await until('the server has noticed', async () => ((await channels()) as string[]).length === 2)
    await fleet.producer.enqueue('a')
    expect(await fleet.takeHints()).toEqual(['ready', 'ready'])
  })

  it('wakes all waiters if an access list allows only the channel of the queue', async () => {
    await server.command('ACL', 'SETUSER', 'narrow', 'on', '>word', '~*', 'resetchannels', '&*:hints', '+@all')
    const fleet = await new Fleet(server.url.replace('//', '//narrow:word@'), async () => server).addListeners(2)
    await fleet.producer.enqueue('a')
    expect(await fleet.takeHints()).toEqual(['ready', 'ready'])
  })
})
