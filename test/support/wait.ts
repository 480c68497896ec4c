import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'

/** Waits until the condition holds. Fails with its name after the deadline, which by default only ends a test that hangs. */
export async function until(
  what: string,
  condition: () => boolean | Promise<boolean>,
  deadlineMs = 20_000,
): Promise<void> {
  const begin = performance.now()
  while (!(await condition())) {
    const waitedMs = performance.now() - begin
    if (waitedMs > deadlineMs) throw new Error(`not within ${deadlineMs} ms: ${what}`)
    // The pauses grow, because the condition may call a slow server.
    await pause(Math.min(100, Math.max(2, waitedMs / 8)))
  }
}

/** A promise that a test settles. */
export function gate<T = void>(): { readonly promise: Promise<T>; open(value: T): void; fail(error: unknown): void } {
  let open!: (value: T) => void
  let fail!: (error: unknown) => void
  const promise = new Promise<T>((resolve, reject) => {
    open = resolve
    fail = reject
  })
  return { promise, open, fail }
}

/** Lets time pass. Only for checks that something does not happen. Everything else has an event to wait for. */
export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}

/** Blocks the event loop, and leaves the processor to other tests. */
export function block(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
}

/** Runs work while no new timer fires. So work that sleeps never ends, and slow work ends on any machine. */
export async function withoutTimers<T>(work: () => Promise<T>): Promise<T> {
  const { setTimeout } = globalThis
  const { setTimeout: sleep } = timers
  const install = (callbacks: unknown, promises: unknown) => {
    Object.assign(globalThis, { setTimeout: callbacks })
    Object.assign(timers, { setTimeout: promises })
    syncBuiltinESMExports()
  }
  install(
    () => setTimeout(() => {}, 3_600_000).unref(),
    () => new Promise(() => {}),
  )
  const hang = gate<never>()
  const timer = setTimeout(() => hang.fail(new Error('the work waits for a timer')), 20_000)
  try {
    return await Promise.race([work(), hang.promise])
  } finally {
    clearTimeout(timer)
    install(setTimeout, sleep)
  }
}

/** One turn of the event loop. */
export function turn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}
