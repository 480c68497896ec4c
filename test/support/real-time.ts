/**
 * Pauses, stopwatches and deadlines in real time. A slow machine can fail a test that uses them, so only long tests may.
 * After `ignoreStalls()` they keep steady time, as the timers of the library do.
 */
import { REAL_CLOCK, sleep } from '../../src/contract/runtime/clock.ts'

/** After this time a wait counts as a hang. It is far above what any machine needs, and below the timeout of a test. */
export const HANG_MS = 100_000

/** Lets time pass. Only for checks that an event does not happen. Every other test has an event to wait for. */
export function pause(ms: number): Promise<void> {
  // The rest of a time span is negative on a slow machine, and Node warns of that.
  return new Promise((resolve) => setTimeout(resolve, Math.max(0, ms)))
}

/** Lets time pass on the library's clock, so that its timers of at most this delay have fired. */
export function elapse(ms: number): Promise<void> {
  return sleep(REAL_CLOCK, ms)
}

/** Blocks the event loop, and leaves the processor to other tests. */
export function block(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
}

/** Fulfils with the milliseconds that the work took. */
export async function timed(work: () => PromiseLike<unknown>): Promise<number> {
  const began = REAL_CLOCK.now()
  await work()
  return REAL_CLOCK.now() - began
}

/** Waits until the condition holds. Fails with the name of the condition after `deadlineMs`. */
export async function within(
  deadlineMs: number,
  what: string,
  condition: () => boolean | Promise<boolean>,
): Promise<void> {
  const begin = REAL_CLOCK.now()
  while (!(await condition())) {
    const waitedMs = REAL_CLOCK.now() - begin
    if (waitedMs > deadlineMs) throw new Error(`not within ${deadlineMs} ms: ${what}`)
    // The pauses grow, because the condition may call a slow server.
    await pause(Math.min(100, Math.max(2, waitedMs / 8)))
  }
}
