/**
 * Coordinates the closing of related queues: all queues of a backend, or all queues that subscribe to a topic (its
 * groups). All their consumers stop before any queue closes, because a handler that is still finishing may use any of
 * those queues.
 */
import type { Backend } from '../../contract/driver/driver.ts'
import { WeakList } from './weak-list.ts'

/**
 * What this file needs from an open queue. Other installed copies of Millrace in the same process rely on this
 * interface too, so it must never change.
 */
export interface Closable {
  /** Used only by {@link consumedOn}, which skips a queue without a name. */
  readonly name?: string
  readonly hasConsumers: boolean
  /**
   * Stops the queue's consumers, and never rejects. With `staysUsable`, the queue still accepts calls until it is
   * closed.
   */
  stopConsumers(staysUsable: boolean, graceMs?: number): Promise<unknown>
}

interface Siblings {
  readonly queues: WeakList<Closable>
  stopped?: Promise<unknown>
}

/** Global, because two copies of Millrace in one process may open queues on the same backend. */
const SIBLINGS = Symbol.for('millrace.siblings')
const shared = globalThis as { [SIBLINGS]?: WeakMap<Backend, Siblings> }

function siblingsOn(backend: Backend): Siblings {
  shared[SIBLINGS] ??= new WeakMap()
  return shared[SIBLINGS].getOrInsertComputed(backend, () => ({ queues: new WeakList() }))
}

/**
 * Registers an open queue with its backend. If the backend is already closing, the queue accepts calls, but no
 * consumers.
 */
export function register(backend: Backend, queue: Closable): void {
  const { queues, stopped } = siblingsOn(backend)
  queues.add(queue)
  if (stopped !== undefined) void queue.stopConsumers(true)
}

/** The names of the queues that this process consumes on a backend. */
export function consumedOn(backend: Backend): string[] {
  return [...siblingsOn(backend).queues].flatMap(({ name, hasConsumers }) => (hasConsumers && name) || [])
}

export function stopTogether(queues: readonly Closable[], graceMs?: number): Promise<unknown> {
  const mayHaveHandlers = queues.some(({ hasConsumers }) => hasConsumers)
  return Promise.all(queues.map((queue) => queue.stopConsumers(mayHaveHandlers, graceMs)))
}

/**
 * Stops the consumers of all queues on a backend. The promise is cached, because each of possibly many queues calls
 * this.
 */
export function stopConsumersOn(backend: Backend): Promise<unknown> {
  const siblings = siblingsOn(backend)
  siblings.stopped ??= stopTogether([...siblings.queues])
  return siblings.stopped
}
