/** A user's test may replace all timers and clocks with fakes, and never advance them. */
import { consume } from 'millrace'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { backendOn, freshPath, lock, queueOn } from '../../support/sources/sqlite/rig.ts'
import { gate } from '../../support/wait.ts'

const { setImmediate } = globalThis

// Vitest needs the real `nextTick`, so `children/mocked-timers.ts` fakes that function.
beforeEach(() => void vi.useFakeTimers({ toNotFake: ['queueMicrotask'] }))
afterEach(() => void vi.useRealTimers())

it('enqueues, wakes a consumer through another backend, and closes', async () => {
  const path = freshPath()
  const [producer, worker] = [queueOn(backendOn(path)), queueOn(backendOn(path))]
  const handled = gate<string>()
  const consuming = consume(worker.source(), async ({ payload }) => handled.open(payload)).catch(() => {})
  await worker.size()
  await producer.enqueue('a')
  expect(await handled.promise).toBe('a')
  await Promise.all([producer.close(), worker.close(), consuming])
})

it('waits for a lock', async () => {
  const path = freshPath()
  const queue = queueOn(backendOn(path))
  await queue.size()
  const { release } = lock(path)
  const enqueued = queue.enqueue('a')
  setImmediate(() => setImmediate(release))
  expect(await enqueued).toMatchObject({ status: 'enqueued' })
})

it('closes a queue whose first call has not reached a locked file', async () => {
  const path = freshPath()
  lock(path)
  const queue = queueOn(backendOn(path, { busyTimeoutMs: 50 }))
  queue.enqueue('a').catch(() => {})
  expect(await queue.close()).toMatchObject({ abandoned: 0 })
})

it('does not take fake time for a jump of the clock, which would move the leases of all processes', async () => {
  const queue = queueOn(backendOn(freshPath()), { leaseMs: 3_600_000 })
  await queue.enqueue('a', { id: 'a' })
  await queue.receive()
  const before = await queue.explain('a')
  vi.advanceTimersByTime(60_000)
  expect(await queue.explain('a')).toEqual(before)
})
