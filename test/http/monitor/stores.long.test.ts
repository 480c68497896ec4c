/** The monitor on a server that forgets, dies or freezes in real time. */
import { type Backend, BackendUnavailableError } from 'millrace'
import { asyncScheduler } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { watchAhead } from '../../support/http/monitor/rig.ts'
import { allKeys, backendOn, freshServer, inspect } from '../../support/sources/redis/harness.ts'
import { until } from '../../support/wait.ts'

const watchStore = (store: Backend) => watchAhead(store, asyncScheduler.schedule.bind(asyncScheduler))

describe('on a Redis server of its own', () => {
  it('keeps no ephemeral queue or group alive', async () => {
    const server = await freshServer()
    const { make, monitor, nextPoll } = watchStore(backendOn(server.url))
    for (const name of ['reply', '@topic/news/tab']) await (await make(name, { ephemeral: { idleMs: 2_000 } })).add(1)
    await until('they are gone', async () => (await nextPoll()).queues.length === 0)
    await monitor.close()
    expect(await allKeys(inspect(server))).toEqual([])
  })

  it('rejects while the server is down, and brings back no queue that it has lost', async () => {
    const server = await freshServer()
    const { make, monitor, nextPoll } = watchStore(backendOn(server.url))
    await (await make('q')).add(1)
    await nextPoll()
    await server.kill()
    await expect(nextPoll()).rejects.toThrow(BackendUnavailableError)
    await server.restart()
    await expect.poll(async () => (await nextPoll()).queues).toEqual([])
    await monitor.close()
    expect(await allKeys(inspect(server))).toEqual([])
  })

  it('rejects while the server is frozen, and recovers', async () => {
    const server = await freshServer()
    const { make, nextPoll } = watchStore(backendOn(server.url))
    await (await make('q')).add(1)
    await nextPoll()
    server.freeze()
    await expect(nextPoll()).rejects.toThrow(BackendUnavailableError)
    server.thaw()
    await expect.poll(async () => (await nextPoll()).queues).toMatchObject([{ stats: { ready: 1 } }])
  })
})
