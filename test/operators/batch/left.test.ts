import { batch, flatMapPayload, pipe } from 'millrace'
import { share } from 'rxjs'
import { aroundEach, expect, it } from 'vitest'
import { onFakeClock, stopwatch } from '../../support/fake-clock.ts'
import { expectStats, filled } from '../../support/queues.ts'

aroundEach(onFakeClock)

it('releases the members that wait when its reader leaves, so the stop needs no grace', async () => {
  const { queue } = await filled(1)
  const flow = pipe(
    queue.source({ graceMs: 5_000 }),
    flatMapPayload(() => [1, 2, 3], { concurrency: 1 }),
    share(),
    batch({ size: 2, withinMs: 60_000, lookAhead: 4, by: ({ payload }) => String(payload % 2) }),
  )
  const elapsedMs = stopwatch()
  for await (const members of flow) {
    await Promise.all(members.map((member) => member.ack()))
    break
  }
  expect(elapsedMs()).toBeLessThan(5_000)
  await expectStats(queue, { ready: 1, claimed: 0 })
})
