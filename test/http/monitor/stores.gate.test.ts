/** The monitor on real stores. */
import { mkdtempSync, readdirSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Backend } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { Subscription } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { watchAhead } from '../../support/http/monitor/rig.ts'
import { KINDS, startStores } from '../../support/releases/stores/stores.ts'
import { backendOn, freshServer, inspect } from '../../support/sources/redis/harness.ts'
import { until } from '../../support/wait.ts'

const { empty } = await startStores({ withPostgres: true })

/** No timer of this monitor fires, so it waits for a slow store. */
const watchStore = (store: Backend) => watchAhead(store, () => new Subscription())

describe.each([...KINDS, 'postgres'] as const)('on %s', (kind) => {
  it('counts all messages whose delay has ended while no worker ran', async () => {
    const { make, summaryOf, backend } = watchStore(empty(kind).backend())
    const [worker, count] = [await make('q'), kind === 'etcd' ? 500 : 2_500]
    await worker.add(count, { delayMs: 1 })
    const dueAt = Date.now() + 2
    await until('they are due', () => Date.now() > dueAt)
    // The clock stands still, so that a busy machine does not end the reads early.
    backend.scheduler.now = () => dueAt
    expect((await summaryOf('q')).stats).toMatchObject({ ready: count, delayed: 0 })
  })

  it('finds troubles, and changes nothing in the store', async () => {
    const store = empty(kind)
    const { make, monitor, nextPoll, codesOf } = watchStore(store.backend())
    const [worker] = [await make('troubled'), await make('idle')]
    await worker.add(3)
    await worker.kill('Error: no')
    await worker.driver.pause()
    const before = await store.dump()
    await nextPoll()
    await nextPoll()
    expect([await codesOf('troubled'), await codesOf('idle')]).toEqual([['paused', 'failing'], []])
    await expect(monitor.history('none')).rejects.toThrow('there is no queue "none"')
    await monitor.close()
    expect(await store.dump()).toBe(before)
  })
})

it('makes no SQLite file', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'monitor-'))
  const { names } = watchStore(sqliteBackend(join(folder, 'none.db')))
  expect([await names(), readdirSync(folder)]).toEqual([[], []])
})

describe('on a Redis server of its own', () => {
  it('gives a queue with a key of the wrong type its error', async () => {
    const server = await freshServer()
    const { make, nextPoll } = watchStore(backendOn(server.url))
    for (const name of ['damaged', 'sound']) await (await make(name)).add(1)
    const redis = inspect(server)
    const [ready = ''] = await redis.keys('*{damaged}:ready')
    await redis.set(ready, 'text')
    expect((await nextPoll()).queues).toMatchObject([
      { name: 'damaged', error: expect.stringContaining(ready) },
      { name: 'sound', stats: { ready: 1 } },
    ])
  })
})
