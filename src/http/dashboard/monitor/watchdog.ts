/**
 * Fails a group of reads when the store has stopped responding, so that the dashboard's polls do not hang.
 *
 * It limits the time since the last response and not the total time, because a healthy store may need long for many
 * queues.
 */

import { BackendUnavailableError } from '../../../contract/errors/errors.ts'
import type { Clock, Timer } from '../../../contract/runtime/clock.ts'

const MAX_SILENCE_MS = 3_000
const CHECK_MS = 500

/**
 * Runs `work` with its own watchdog, which fails the reads of `work` if the store stops responding. Watchdogs are not
 * shared, so that a queue which never responds does not fail later, unrelated reads.
 */
export async function withWatchdog<T>(clock: Clock, work: (watchdog: Watchdog) => Promise<T>): Promise<T> {
  const watchdog = new Watchdog(clock)
  try {
    return await work(watchdog)
  } finally {
    watchdog.stop()
  }
}

export class Watchdog {
  readonly #clock: Clock
  /** The `reject` function of each pending read. */
  readonly #pending = new Set<(error: Error) => void>()
  #timer: Timer
  /**
   * The time since the last response. It counts timer ticks, so that a blocked event loop does not look like a silent
   * store.
   */
  #silentMs = 0
  #error: Error | undefined

  constructor(clock: Clock) {
    this.#clock = clock
    this.#timer = clock.after(CHECK_MS, this.#check)
  }

  /**
   * Runs `read`, but rejects with `BackendUnavailableError` if the store is silent for `MAX_SILENCE_MS`. After that, it
   * rejects without starting new reads.
   */
  async guard<T>(read: () => Promise<T>): Promise<T> {
    if (this.#error) throw this.#error
    const answer = read()
    return new Promise((resolve, reject) => {
      const onAnswer = (value: T) => {
        this.#silentMs = 0
        resolve(value)
      }
      this.#pending.add(reject)
      void answer.then(onAnswer, reject).finally(() => this.#pending.delete(reject))
    })
  }

  stop(): void {
    this.#timer.stop()
  }

  readonly #check = (): void => {
    this.#silentMs += CHECK_MS
    if (this.#silentMs < MAX_SILENCE_MS) {
      this.#timer = this.#clock.after(CHECK_MS, this.#check)
      return
    }
    this.#error = new BackendUnavailableError(`the store has not answered for ${MAX_SILENCE_MS / 1_000} s`)
    for (const reject of this.#pending) reject(this.#error)
  }
}
