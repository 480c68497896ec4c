/** On Redis, the workers of the last release and of today wait on one list. */
import { expect, it } from 'vitest'
import { NEWEST } from '../../../support/releases/versions.ts'
import { Fleet } from '../../../support/sources/redis/fleet.ts'
import { freshServer } from '../../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { Process } from './process.ts'

ignoreStalls()

it.each([
  ['a worker', (name: string) => ['work', name]],
  ['a merge', (name: string) => ['workOnMerge', [name, 'other']]],
])(
  "today's merge rests beside %s of the last release, and needs no poll when that worker has stopped",
  async (_, taskOf) => {
    const server = await freshServer()
    const old = new Process(NEWEST, server)
    const fleet = await new Fleet(server.url, async () => server).addMerge(1)
    const { producer } = fleet
    await old.ask(...taskOf(producer.name))
    const send = async (id: string) => {
      await producer.enqueue(id, { id })
      await until(`${id} is done`, async () => (await producer.outcome(id)).state === 'done')
    }
    let sent = 0
    while (fleet.handled.length < 5 || (await old.ask('handled')).length < 5) await send(`${sent++}a`)
    expect(await fleet.claimsAtRest()).toBeLessThan(10)

    const ofOld = await old.ask('stop')
    await send(`${sent++}a`)
    expect(ofOld.length + fleet.handled.length).toBe(sent)
  },
)
