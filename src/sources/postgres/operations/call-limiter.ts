/**
 * Semaphores that limit how many PostgreSQL calls of one backend are in flight. `Calls` and `Executor` use them.
 *
 * Time spent waiting here does not count towards a call's timeout. Without them, the last calls of a burst would time
 * out waiting for a connection or a lock, although the server is only busy.
 */

import { BackendUnavailableError } from '../../../contract/errors/errors.ts'
import { topicOf } from '../../../contract/reserved/names.ts'
import { REAL_CLOCK } from '../../../contract/runtime/clock.ts'

/**
 * The semaphore admits this many database calls per pooled connection, so a few calls wait inside the `pg` pool. If the
 * pool cannot supply a connection, those calls fail with an error that names the cause.
 */
const CALLS_PER_CONNECTION = 4
/**
 * How often to tell the engine that waiting calls are making progress, so that it does not time them out. The interval
 * is much shorter than the engine's timeout.
 */
const REPORT_EVERY_MS = 1_000
/**
 * The name of the semaphore that guards the connection pool. Each other semaphore guards one topic, and has that
 * topic's name.
 */
const POOL = ''

interface Waiter {
  readonly queue: string
  resolve(): void
  reject(error: unknown): void
}

interface Semaphore {
  inFlight: number
  readonly waiters: Waiter[]
}

export class CallLimiter {
  readonly poolSize: number
  readonly onProgress: (queues: ReadonlySet<string>) => void
  readonly #semaphores = new Map<string, Semaphore>()
  #answers = 0
  #reportedAt = Number.NEGATIVE_INFINITY

  /**
   * `onProgress` is called while the server is busy but responding. It gets the names of the queues whose calls are
   * still waiting, so that the engine does not time those calls out.
   */
  constructor(poolSize: number, onProgress: (queues: ReadonlySet<string>) => void) {
    this.poolSize = poolSize
    this.onProgress = onProgress
  }

  /** Runs a call that needs a pooled connection, when the semaphore admits it. */
  toPool<T>(queue: string, call: () => Promise<T>): Promise<T> {
    return this.#run(POOL, CALLS_PER_CONNECTION * this.poolSize, queue, call)
  }

  /**
   * Runs `make`, which creates a group (a subscribed queue) of a topic. Only one runs at a time for each topic. Each
   * creation reads the list of the topic's groups, so concurrent creations would conflict, and their retries would fill
   * the pool.
   */
  toTopic<T>(group: string, make: () => Promise<T>): Promise<T> {
    return this.#run(topicOf(group) as string, 1, group, make)
  }

  async #run<T>(name: string, limit: number, queue: string, call: () => Promise<T>): Promise<T> {
    const semaphore = this.#semaphores.get(name) ?? { inFlight: 0, waiters: [] }
    const { waiters } = semaphore
    this.#semaphores.set(name, semaphore)
    if (semaphore.inFlight < limit) semaphore.inFlight += 1
    else await new Promise<void>((resolve, reject) => waiters.push({ queue, resolve, reject }))
    const answersBefore = this.#answers
    try {
      const answer = await call()
      this.#answers += 1
      if (waiters.length > 0) this.#reportProgress()
      return answer
    } catch (error) {
      // In an outage, reject all waiting calls too, and let the engine retry them. Otherwise they would run long after
      // their callers have given up.
      const isOutage = error instanceof BackendUnavailableError && this.#answers === answersBefore
      if (isOutage) for (const { reject } of waiters.splice(0)) reject(error)
      throw error
    } finally {
      const next = waiters.shift()
      if (next) next.resolve()
      else if (--semaphore.inFlight === 0) this.#semaphores.delete(name)
    }
  }

  /**
   * Reports progress for the calls that wait at any semaphore, not only the pool's. A call that holds a topic's
   * semaphore may be waiting for the pool, so the calls behind it depend on the pool too.
   */
  #reportProgress(): void {
    if (REAL_CLOCK.now() < this.#reportedAt + REPORT_EVERY_MS) return
    this.#reportedAt = REAL_CLOCK.now()
    const waiters = [...this.#semaphores.values()].flatMap((semaphore) => semaphore.waiters)
    this.onProgress(new Set(waiters.map(({ queue }) => queue)))
  }
}
