import { aroundEach, expect, it } from 'vitest'
import { trafficBetween } from '../../src/diagnosis/trend.ts'
import { onFakeClock } from '../support/fake-clock.ts'
import { memoryQueue } from '../support/queues.ts'

aroundEach(onFakeClock)

it('counts no delayed message as an arrival that is cancelled or purged before it is due', async () => {
  const { queue } = memoryQueue()
  await queue.enqueueAll(['a', 'b', 'c'].map((id) => ({ id, payload: id, delayMs: 60_000 })))
  const before = await queue.stats()
  await queue.cancel('a')
  await queue.purge({ state: 'delayed' })
  await queue.enqueue('now')
  expect(trafficBetween(before, await queue.stats())).toEqual({ arrived: 1, finished: 0 })
})

it('counts a ready message as an arrival although it is purged', async () => {
  const { queue } = memoryQueue()
  const before = await queue.stats()
  await queue.enqueue('now')
  await queue.purge()
  expect(trafficBetween(before, await queue.stats())).toEqual({ arrived: 1, finished: 0 })
})

it.each(['runAll', 'deadLetterAll'])('counts no retry as an arrival whose wait %s has ended', async (verb) => {
  const { queue } = memoryQueue()
  await queue.enqueue('failed')
  await (await queue.receive()).requeue({ delayMs: 60_000 })
  const before = await queue.stats()
  await queue.retries[verb]()
  await queue.enqueue('now')
  expect(trafficBetween(before, await queue.stats()).arrived).toBe(1)
})
