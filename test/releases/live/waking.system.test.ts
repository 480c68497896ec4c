/** On Redis today's workers wait on a list that earlier releases do not know. */
import { expect, it } from 'vitest'
import { Fleet } from '../../sources/redis/fleet.js'
import { freshServer } from '../../sources/redis/harness.js'
import { ignoreStalls } from '../../support/steady-clock.js'
import { WITHOUT_TURNS } from '../versions.js'
import { Process } from './process.js'

ignoreStalls()

it.each(WITHOUT_TURNS)('the queue wakes all waiters after an enqueue or an empty claim of %s', async (release) => {
  const server = await freshServer()
  const old = new Process(release, server)
  for (const count of [1, 4]) {
    const fleet = new Fleet(server.url, async () => server)
    const { name } = fleet.producer
    await old.ask('hold', name)
    await fleet.producer.resume()
    await fleet.addListeners(count)
    const allWake = Array(count).fill('ready')
    await old.ask('add', name, [['from old']])
    expect(await fleet.takeHints()).toEqual(allWake)

    await fleet.producer.purge({ state: 'ready' })
    expect(await old.ask('hold', name)).toBeUndefined()
    for (const listener of fleet.listeners) await listener.wait()
    await fleet.takeHints()
    await fleet.producer.enqueue('from today')
    expect(await fleet.takeHints()).toEqual(allWake)
  }
})
