/** Limits on claims hold for many processes, some of which are killed. */
import { expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { CLAIM_BOUNDS, expectBoundsKept } from '../../support/claim-bounds.ts'
import { allKeys, backendOn, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import type { WorkerMessage } from '../../support/worker.ts'

ignoreStalls()

const program = await bundled(new URL('./children/limited.ts', import.meta.url))

it.each(Object.entries(CLAIM_BOUNDS))('eight processes and kills never exceed the %s', async (_, limits) => {
  const server = await freshServer()
  const queue = queueOn(backendOn(server.url), { maxDeliveries: 1_000, leaseMs: 1_000 }, 'limited')
  await expectBoundsKept(queue, limits, async () => {
    const child = new Child<WorkerMessage>(program, [server.url])
    await child.hear(({ ready }) => ready === true)
    return child
  })
  // A key that is not used any more leaves nothing behind, apart from its last starts.
  const left = limits.rate ? ['lines', 'opening', 'starts'] : []
  const usual = ['ended', 'messages', 'queue']
  const names = (await allKeys(inspect(server))).map((key) => key.slice('millrace:{limited}:'.length))
  expect(names.filter((name) => !usual.includes(name) && !left.includes(name))).toEqual([])
})
