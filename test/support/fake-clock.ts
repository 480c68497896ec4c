/**
 * Plays a test on a fake clock. Time stands still while any code can run, and then jumps to the next timer. So a wait takes no
 * real time, and a bound on time is exact.
 *
 * The library runs as in production, on its real clock: the fake replaces the timers and the clocks that it reads. Sockets, files
 * and a first `import()` do not hold the clock, so the test must do without them.
 */
import { setImmediate } from 'node:timers/promises'
import { vi } from 'vitest'

/** Runs `body` on a fake clock, and fulfils with its result. Rejects if `body` still waits when no timer is left. */
export async function onFakeClock<T>(body: () => Promise<T>): Promise<T> {
  const toFake = ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'] as const
  const { now: realNow } = performance
  vi.useFakeTimers({ toFake: [...toFake], now: Math.ceil(performance.timeOrigin + performance.now()) })
  // Taken now, because a test may set `Date.now` wrong on purpose.
  const { now: fakeNow } = Date
  performance.now = () => fakeNow() - performance.timeOrigin
  try {
    let isOver = false
    const result = body().finally(() => {
      isOver = true
    })
    result.catch(() => {})
    for (await allHasRun(); !isOver; await allHasRun()) {
      if (vi.getTimerCount() === 0) throw new Error('the test waits, and no timer is left that could wake it')
      vi.advanceTimersToNextTimer()
    }
    return await result
  } finally {
    performance.now = realNow
    vi.useRealTimers()
  }
}

/** Fulfils when no promise and no `setImmediate` is left to run. */
async function allHasRun(): Promise<void> {
  do await setImmediate()
  while (process.getActiveResourcesInfo().includes('Immediate'))
}

/** Lets fake time pass. */
export function pass(ms: number): Promise<void> {
  assertFake()
  return new Promise((resolve) => setTimeout(resolve, ms))
}

/** Blocks the event loop: the clock jumps, and the timers that have become due fire afterwards. */
export function block(ms: number): void {
  assertFake()
  // Vitest has no call for this. `setSystemTime` would move the timers too.
  const { clock } = setTimeout as unknown as { clock: { now: number; timers?: Map<number, { callAt: number }> } }
  clock.now += ms
  for (const timer of clock.timers?.values() ?? []) timer.callAt = Math.max(timer.callAt, clock.now)
}

/** Returns a function that gives the fake milliseconds since this call. */
export function stopwatch(): () => number {
  assertFake()
  const startedAt = performance.now()
  return () => performance.now() - startedAt
}

function assertFake(): void {
  if (!vi.isFakeTimers()) throw new Error('this test must run inside onFakeClock()')
}
