/**
 * Ends a batch of reads when the store has stopped answering.
 *
 * It limits the silence and not the whole time, because a healthy store may need long for many queues.
 */

import { BackendUnavailableError } from '../../../contract/errors/errors.ts'
import type { Clock, Timer } from '../../../contract/runtime/clock.ts'

const MAX_SILENCE_MS = 3_000
const CHECK_MS = 500

/** Runs `work` with a watchdog of its own. So one queue that never answers does not end the reads of a later batch. */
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
  /** The function that rejects each pending read. */
  readonly #pending = new Set<(error: Error) => void>()
  #timer: Timer
  /** Counted in checks, so that the time in which this process was busy is no silence. */
  #silentMs = 0
  #error: Error | undefined

  constructor(clock: Clock) {
    this.#clock = clock
    this.#timer = clock.after(CHECK_MS, this.#check)
  }

  /** Settles as the read does, or rejects with `BackendUnavailableError` after the silence. Then it starts no more reads. */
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
