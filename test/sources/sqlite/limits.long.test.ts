/** Limits on claims hold for many processes, some of which are killed. */
import { expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { CLAIM_BOUNDS, expectBoundsKept } from '../../support/claim-bounds.ts'
import { backendOn, connect, expectWhole, freshPath, queueOn } from '../../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import type { WorkerMessage } from '../../support/worker.ts'

ignoreStalls()

const program = await bundled(new URL('./children/limited.ts', import.meta.url))

it.each(Object.entries(CLAIM_BOUNDS))('eight processes and kills never exceed the %s', async (_, limits) => {
  const path = freshPath()
  const queue = queueOn<string>(backendOn(path), { maxDeliveries: 1_000, leaseMs: 1_000 }, 'limited')
  await expectBoundsKept(queue, limits, async () => {
    const child = new Child<WorkerMessage>(program, [path])
    await child.hear(({ ready }) => ready === true)
    return child
  })
  const database = connect(path)
  expectWhole(database)
  // A key that is not used any more leaves nothing behind, apart from its last starts.
  if (!limits.rate) expect(database.prepare('SELECT * FROM millrace_lines').all()).toEqual([])
  expect(database.prepare('SELECT * FROM millrace_places').all()).toEqual([])
})
