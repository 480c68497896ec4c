/** A source with `until` polls for its end. The longer it has waited, the less often it polls. */
import { drain, merge, mergeMap, pipe, type Queue, run } from 'millrace'
import { aroundEach, expect, it } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../../support/fake-clock.ts'
import { memoryQueue, queueOn } from '../../support/queues.ts'

aroundEach(onFakeClock)

const HOUR_MS = 3_600_000

const workUntilIdle = (queue: Queue<string>, work: () => unknown = () => {}) =>
  run(pipe(queue.source({ until: 'idle' }), mergeMap(work, 1)))

it("a source with until: 'idle' polls every 2 s for a message that is due in an hour, and gets it on time", async () => {
  const { queue, backend } = memoryQueue()
  await queue.enqueue('a', { delayMs: HOUR_MS })
  const elapsed = stopwatch()
  const ending = workUntilIdle(queue)
  await pass(60_000)
  const before = backend.calls.length
  await pass(60_000)
  expect(backend.calls.slice(before).filter((verb) => verb === 'claim')).toHaveLength(30)
  expect(await ending).toMatchObject({ acked: 1 })
  expect(elapsed()).toBeLessThanOrEqual(HOUR_MS + 1)
})

it.each([
  [100, 200],
  [1_500, 200],
  [8_000, 1_000],
  [600_000, 2_000],
])('after another consumer has worked for %i ms, the source ends within %i ms', async (workMs, lateMs) => {
  const { queue } = memoryQueue()
  await queue.enqueue('a')
  const delivery = await queue.receive()
  const ending = workUntilIdle(queue)
  await pass(workMs)
  await delivery.ack()
  const elapsed = stopwatch()
  await ending
  expect(elapsed()).toBeLessThanOrEqual(lateMs)
})

it('after a long delay, both workers end promptly, although only one gets the message', async () => {
  const { queue, backend } = memoryQueue()
  await queue.enqueue('a', { delayMs: 60_000 })
  const elapsed = stopwatch()
  await Promise.all([queue, queueOn(backend, {}, queue.name)].map((each) => workUntilIdle(each, () => pass(50))))
  expect(elapsed()).toBeLessThanOrEqual(60_000 + 50 + 200)
})

it('a source ends promptly after another consumer has retried the last message', async () => {
  const { queue } = memoryQueue()
  await queue.enqueue('a', { id: 'a' })
  const first = await queue.receive()
  const ending = workUntilIdle(queue)
  await pass(1_000)
  await first.requeue({ delayMs: HOUR_MS })
  await pass(60_000)
  const [, second] = await Promise.all([queue.retry('a'), queue.tryReceive()])
  await pass(50)
  await second.ack()
  const elapsed = stopwatch()
  await ending
  expect(elapsed()).toBeLessThanOrEqual(200)
})

it('a source that has handled a message polls often again', async () => {
  const { queue } = memoryQueue()
  await queue.enqueue('a', { id: 'late', delayMs: HOUR_MS })
  const ending = workUntilIdle(queue)
  await pass(60_000)
  await queue.enqueue('b')
  await pass(10)
  await queue.cancel('late')
  const elapsed = stopwatch()
  await ending
  expect(elapsed()).toBeLessThanOrEqual(200)
})

it('an empty source of a drain polls rarely while another source works, and ends with that source', async () => {
  const [empty, busy] = [memoryQueue(), memoryQueue()]
  await busy.queue.enqueue('a')
  const elapsed = stopwatch()
  await drain(
    pipe(
      merge([empty.queue.source(), busy.queue.source()]),
      mergeMap(() => pass(600_000), 2),
    ),
  )
  expect(elapsed()).toBe(600_000)
  expect(empty.backend.calls.length).toBeLessThan(400)
})
