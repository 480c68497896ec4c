/**
 * Waits with a time limit, and checks that many scenarios share.
 */
import assert from 'node:assert/strict'
import { setImmediate, setTimeout as timer } from 'node:timers/promises'
import type { QueueStats } from '../../contract/driver.js'
import type { QueuedMessage } from '../../contract/queue.js'
import type { Queue } from '../../queue.js'
import { conserved } from '../conserved.js'
import type { FaultyBackend, Verb } from '../faulty-backend.js'
import type { Bench } from './kit.js'

/** The default time limit of a wait. It is long, because only a failing test reaches it. */
export const TIME_LIMIT_MS = 10_000
/** How much later than expected something may happen on a busy machine. */
export const SLACK_MS = 1_500
/** How much too early a timer may seem to fire, because two clocks round differently. */
export const EARLY_MS = 3

/** Monotonic milliseconds. */
export function now(): number {
  return performance.now()
}

/** Waits for one turn of the event loop. */
export async function turn(): Promise<void> {
  await setImmediate()
}

/** Lets time pass. Only for tests about time itself. */
export async function pass(ms: number): Promise<void> {
  await timer(ms)
}

/** Waits for a promise, and fails if it takes longer than `ms`. */
export async function within<T>(ms: number, what: string, promise: PromiseLike<T>): Promise<T> {
  const abort = new AbortController()
  const late = timer(ms, undefined, { signal: abort.signal }).then(
    () => assert.fail(`${what}: not within ${ms} ms`),
    () => undefined as never,
  )
  try {
    return await Promise.race([promise, late])
  } finally {
    abort.abort()
  }
}

/** Waits for a promise, and fails if it takes too long. */
export function soon<T>(what: string, promise: PromiseLike<T>): Promise<T> {
  return within(TIME_LIMIT_MS, what, promise)
}

/** Waits until the condition holds, and fails if that takes too long. */
export async function until(what: string, holds: () => boolean | Promise<boolean>, ms = TIME_LIMIT_MS): Promise<void> {
  const begin = now()
  while (!(await holds())) {
    const waited = now() - begin
    if (waited > ms) assert.fail(`${what}: not within ${ms} ms`)
    await timer(breath(waited))
  }
}

/** How long to wait before the next check. The pauses grow, to leave a slow store in peace. */
function breath(waitedMs: number): number {
  return Math.min(100, Math.max(2, waitedMs / 8))
}

/** Fails if the promise settles within `ms`. */
export async function stays(ms: number, what: string, promise: PromiseLike<unknown>): Promise<void> {
  const settled = promise.then(
    () => 'fulfilled',
    () => 'rejected',
  )
  const state = await Promise.race([settled, timer(ms, 'pending')])
  assert.equal(state, 'pending', what)
}

/**
 * Starts a consumer, and fulfils when the backend has answered its first claim. On an empty queue the consumer waits then.
 * If `start` makes a promise, it must return it inside an object. Otherwise this function would wait for it.
 */
export async function startWaiting<T>(backend: FaultyBackend, start: () => T): Promise<T> {
  const fault = backend.inject({ verb: 'claim', kind: 'hold-reply' })
  const started = start()
  await soon('the first claim', fault.reached)
  fault.release()
  await turn()
  return started
}

export function callsOf(backend: FaultyBackend, verb: Verb): number {
  return backend.calls.filter((call) => call === verb).length
}

/** Checks that the promise rejects with an `AbortError` whose cause is the signal's reason. */
export async function rejectsAsCancelled(promise: PromiseLike<unknown>, reason: unknown): Promise<void> {
  await assert.rejects(Promise.resolve(promise), (error: Error) => {
    assert.equal(error.name, 'AbortError')
    assert.equal(error.cause, reason)
    return true
  })
}

/** Checks that no message is lost: those in the four states and those that have ended add up to all. */
export function assertConserved(stats: QueueStats, what = 'conservation'): void {
  assert.ok(conserved(stats), `${what}: ${JSON.stringify(stats)}`)
}

/**
 * The shortest lease that the store and a busy machine can keep. It is longer beside other scenarios, because their calls of a
 * synchronous store hold up the renewals.
 */
export function shortLeaseMs({ features, isConcurrent }: Bench, ms = 250): number {
  return Math.max(ms, features.leaseStepMs * 2, isConcurrent ? SLACK_MS : 0)
}

/** Collects the values of an iterable. */
export async function all<T>(iterable: AsyncIterable<T>): Promise<T[]> {
  const items: T[] = []
  for await (const item of iterable) items.push(item)
  return items
}

/** Returns the ids of the messages in a state, as `peek` lists them. */
export async function idsIn<T>(queue: Queue<T>, state: QueuedMessage<T>['state']): Promise<string[]> {
  return (await all(queue.peek({ state }))).map(({ id }) => id)
}

/** As `Math.random`, but with the same numbers for the same seed. */
export function seeded(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
}

/** Returns `count` whole numbers from `first` on. */
export function range(count: number, first = 0): number[] {
  return Array.from({ length: count }, (_, index) => first + index)
}
