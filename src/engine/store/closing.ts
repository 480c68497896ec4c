/**
 * Closes queues together: those of a backend, or the groups of a topic. All consumers stop before any queue closes, because a
 * handler that may finish can use each of them.
 */
import type { Backend } from '../../contract/driver/driver.ts'
import { WeakList } from './weak-list.ts'

/** Other copies of Millrace call this too, so it must never change. */
export interface Closable {
  /** Only for {@link consumedOn}, which does without it. */
  readonly name?: string
  readonly hasConsumers: boolean
  /** Never rejects. With `staysUsable` the queue takes calls until it is closed. */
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

/** A queue that opens while its backend closes takes calls, and no consumers. */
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

/** Stops them once for each backend. Once for each queue would take long with many queues. */
export function stopConsumersOn(backend: Backend): Promise<unknown> {
  const siblings = siblingsOn(backend)
  siblings.stopped ??= stopTogether([...siblings.queues])
  return siblings.stopped
}
