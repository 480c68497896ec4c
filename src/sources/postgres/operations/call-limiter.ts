/**
 * Lets the calls of many queues wait for each other inside the process, where the wait counts against no time limit.
 *
 * In the pool or at a lock, the last calls of a burst could not tell a busy server from a silent one, and would time out.
 */

import { BackendUnavailableError } from '../../../contract/errors/errors.ts'
import { topicOf } from '../../../contract/reserved/names.ts'
import { REAL_CLOCK } from '../../../contract/runtime/clock.ts'

/** A few calls wait in the pool itself, whose error names the cause if the pool has no connection to give. */
const CALLS_PER_CONNECTION = 4
/** Much shorter than the time for which the engine waits for an answer. */
const REPORT_EVERY_MS = 1_000
/** The name of the pool's semaphore. The others have the names of their topics. */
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

  /** `onProgress` gets the queues whose calls wait while the server answers earlier ones. */
  constructor(poolSize: number, onProgress: (queues: ReadonlySet<string>) => void) {
    this.poolSize = poolSize
    this.onProgress = onProgress
  }

  /** Runs a call that needs a connection. */
  toPool<T>(queue: string, call: () => Promise<T>): Promise<T> {
    return this.#run(POOL, CALLS_PER_CONNECTION * this.poolSize, queue, call)
  }

  /** Makes the groups of a topic one at a time. Each counts the others, so together they would conflict, and fill the pool. */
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
      // The engine repeats the rejected calls. Otherwise they would run long after their callers have given up.
      const isOutage = error instanceof BackendUnavailableError && this.#answers === answersBefore
      if (isOutage) for (const { reject } of waiters.splice(0)) reject(error)
      throw error
    } finally {
      const next = waiters.shift()
      if (next) next.resolve()
      else if (--semaphore.inFlight === 0) this.#semaphores.delete(name)
    }
  }

  /** Reports for all semaphores, because the first group of a topic may itself wait for the pool. */
  #reportProgress(): void {
    if (REAL_CLOCK.now() < this.#reportedAt + REPORT_EVERY_MS) return
    this.#reportedAt = REAL_CLOCK.now()
    const waiters = [...this.#semaphores.values()].flatMap((semaphore) => semaphore.waiters)
    this.onProgress(new Set(waiters.map(({ queue }) => queue)))
  }
}
