/** A worker that is late makes the server wake all. So on a busy machine these counts would be higher. */
import { expect, it } from 'vitest'
import { pause } from '../../support/real-time.js'
import { Fleet } from './fleet.js'
import { backendOn, Client, freshServer } from './harness.js'

const [WORKERS, MESSAGES] = [30, 10]

it('wakes few of thirty workers for an enqueue, the end of a delay, and the end of a lease', async () => {
  const server = await freshServer()
  const fleet = new Fleet(server.url, async () => server)
  const holder = new Client(backendOn(server.url), fleet.producer.name)
  await fleet.producer.enqueueAll(Array.from({ length: MESSAGES }, () => ({ payload: 'held' })))
  const held = await holder.claim(MESSAGES)
  await fleet.addWorkers(WORKERS)
  const causes: Record<string, (index: number) => Promise<unknown>> = {
    enqueue: () => fleet.producer.enqueue('a'),
    delay: () => fleet.producer.enqueue('a', { delayMs: 20 }),
    lease: (index) => holder.driver.renew([{ ...held[index], leaseMs: 20 }]),
  }
  for (const [name, cause] of Object.entries(causes)) {
    fleet.claims = 0
    for (let index = 0; index < MESSAGES; index += 1)
      await Promise.all([fleet.untilHandled(fleet.handled.length + 1), cause(index), pause(50)])
    expect.soft(fleet.claims / MESSAGES, name).toBeLessThan(WORKERS / 3)
  }
})
