/** Workers in separate processes. `test/features/store-outages/kills.long.test.ts` lets them die. */
import { describe, expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { expectStats } from '../../support/queues.ts'
import { backendOn, freshServer, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'
import type { WorkerMessage } from '../../support/worker.ts'

ignoreStalls()

const program = await bundled(new URL('children/worker.ts', import.meta.url))

describe('workers in separate processes', () => {
  it('handle each of 1 000 messages once, and leave nothing behind at the end', async () => {
    const { url } = await freshServer()
    const queue = queueOn(backendOn(url), {}, 'shared')
    const workers = [1, 2, 3, 4].map(() => new Child<WorkerMessage>(program, [url]))
    await Promise.all(workers.map((child) => child.hear()))
    const entries = Array.from({ length: 1_000 }, (_, index) => ({ payload: 'x', id: `m${index}` }))
    for (let from = 0; from < entries.length; from += 100) await queue.enqueueAll(entries.slice(from, from + 100))
    await until('all are handled', async () => (await queue.stats()).ackedTotal === 1_000)
    for (const child of workers) {
      child.tell('stop')
      expect((await child.hear(({ released }) => released !== undefined)).released).toMatchObject({ abandoned: 0 })
      await child.end()
    }
    expect(workers.flatMap(({ said }) => said.flatMap(({ id }) => id ?? [])).sort()).toEqual(
      entries.map(({ id }) => id).sort(),
    )
    await expectStats(queue, { ackedTotal: 1_000, claimed: 0, ready: 0, dead: 0 })
  })
})
