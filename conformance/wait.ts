/**
 * Waits for events, and checks that many scenarios share.
 */
import assert from 'node:assert/strict'
import type { QueuedMessage } from '../src/contract/api/queue.ts'
import type { QueueStats } from '../src/contract/driver/driver.ts'
import type { Queue } from '../src/queue.ts'
import { conserved } from '../src/testing/conserved.ts'
import type { FaultyBackend, Verb } from '../src/testing/faulty-backend.ts'
import { soon, tick } from './time.ts'

export { soon, tick, until } from './time.ts'

/**
 * Starts a consumer, and fulfils when the backend has answered its first claim. On an empty queue the consumer waits then.
 * If `start` makes a promise, it must return it inside an object. Otherwise this function would wait for it.
 */
export async function startWaiting<T>(backend: FaultyBackend, start: () => T): Promise<T> {
  const fault = backend.inject({ verb: 'claim', kind: 'hold-reply' })
  const started = start()
  await soon('the first claim', fault.reached)
  fault.release()
  await tick()
  return started
}

/** Calls the store twice in a row. So the calls that began before have had their chance, however slow the machine is. */
export async function roundTrips<T>(queue: Queue<T>): Promise<void> {
  for (const _ of range(2)) {
    await queue.size()
    await tick()
  }
}

/** Fails if the promise settles while the queue makes its `roundTrips`. */
export async function assertPending<T>(queue: Queue<T>, what: string, promise: PromiseLike<unknown>): Promise<void> {
  const settled = Promise.allSettled([promise]).then(([{ status }]) => status)
  assert.equal(await Promise.race([settled, roundTrips(queue).then(() => 'pending')]), 'pending', what)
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

/** Collects the values of an iterable. */
export function all<T>(iterable: AsyncIterable<T>): Promise<T[]> {
  return Array.fromAsync(iterable)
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
