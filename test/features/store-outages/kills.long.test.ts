/** Workers in separate processes die while they hold claims. */
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { withoutPoll } from '../../support/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { OutageRig, type Server } from '../../support/store-outages/store.ts'
import { STORES } from '../../support/store-outages/stores.ts'
import { idsOf } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'
import type { WorkerMessage } from '../../support/worker.ts'

ignoreStalls()

/** The lease is the shortest that etcd grants. */
const OPTIONS = { leaseMs: 2_000, maxDeliveries: 2 }
const program = await bundled(new URL('children/worker.ts', import.meta.url))

describe.each(STORES)('on %s, workers in separate processes', (name, store) => {
  let server: Server
  beforeAll(async () => {
    server = await store.start()
    return () => server.stop()
  })

  function shared() {
    const rig = new OutageRig(store, onTestFinished)
    const { port } = server
    const queue = rig.queue(withoutPoll(store.backend(port)), { ...OPTIONS, leaseMs: 60_000 })
    const worker = (what: 'hold' | 'exit') =>
      new Child<WorkerMessage>(program, [name, String(port), queue.name, what, JSON.stringify(OPTIONS)])
    return { queue, worker }
  }

  it('lose five claims when one is killed, which return without a poll when their lease ends', async () => {
    const { queue, worker } = shared()
    const ids = idsOf(5)
    await queue.enqueueAll(ids.map((id) => ({ payload: 'x', id })))
    const holder = worker('hold')
    await holder.hear(({ id }) => id === ids.at(-1))
    const back = Promise.all(ids.map(() => queue.receive()))
    await queue.size()
    await holder.kill()
    const deliveries = await back
    expect(deliveries.map((delivery) => [delivery?.id, delivery?.attempt]).sort()).toEqual(ids.map((id) => [id, 2]))
    for (const delivery of deliveries) expect(await delivery?.ack()).toBe('settled')
  })

  it('leave a dead letter after the last attempt if a message kills each process that handles it', async () => {
    const { queue, worker } = shared()
    await queue.enqueue('poison', { id: 'poison' })
    for (const attempt of [1, 2]) {
      const child = worker('exit')
      await expect(child.end()).rejects.toThrow('ended with 1')
      expect(child.said.at(-1)).toEqual({ id: 'poison', attempt })
    }
    const consumer = queue.receive()
    await until('it is dead', async () => (await queue.stats()).dead === 1)
    const letters: unknown[] = []
    for await (const { id, attempts } of queue.deadLetters) letters.push([id, attempts])
    expect(letters).toEqual([['poison', 2]])
    await queue.enqueue('fine')
    expect((await consumer)?.payload).toBe('fine')
  })
})
