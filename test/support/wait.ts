/** Ways to wait for an event. None of them bounds the time that a correct test may take. */
import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'
import { HANG_MS, within } from './real-time.ts'

/** Waits until the condition holds. Only a test that hangs fails here, with the name of the condition. */
export function until(what: string, condition: () => boolean | Promise<boolean>): Promise<void> {
  return within(HANG_MS, what, condition)
}

/** A promise that a test settles. */
export function gate<T = void>(): { readonly promise: Promise<T>; open(value: T): void; fail(error: unknown): void } {
  const { promise, resolve: open, reject: fail } = Promise.withResolvers<T>()
  return { promise, open, fail }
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
  const timer = setTimeout(() => hang.fail(new Error('the work waits for a timer')), HANG_MS)
  try {
    return await Promise.race([work(), hang.promise])
  } finally {
    clearTimeout(timer)
    install(setTimeout, sleep)
  }
}

/** One tick of the event loop. */
export function tick(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}
