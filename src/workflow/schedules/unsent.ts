/**
 * Warns if the application has forgotten to run a schedule worker. `Schedules` notifies it of each `set`, and it checks
 * later whether a worker exists.
 *
 * It warns only if this process also consumes the schedule's target. A script that merely sets schedules may
 * legitimately run before the workers start.
 */
import { setMaxListeners } from 'node:events'
import { topicOf } from '../../contract/reserved/names.ts'
import { inBackground } from '../../contract/runtime/background.ts'
import { sleep } from '../../contract/runtime/clock.ts'
import { consumedOn } from '../../engine/store/closing.ts'
import type { OpenQueue } from '../../engine/store/open-queue.ts'
import type { ListedSchedule } from './listed.ts'

/**
 * The delays before the two checks. The first detects a new schedule without a worker. The second covers a deploy that
 * has removed the last worker: by then, that worker's last heartbeat has expired.
 */
const PAUSES_MS = [10_000, 80_000]

export class UnsentWatch {
  readonly #stopping = new AbortController()
  readonly #owner: string
  readonly #read: (name: string) => Promise<ListedSchedule | undefined>
  /** For each target, the schedule that was set last. */
  readonly #names = new WeakMap<OpenQueue<unknown>, string>()

  constructor(owner: string, read: (name: string) => Promise<ListedSchedule | undefined>) {
    this.#owner = owner
    this.#read = read
    setMaxListeners(0, this.#stopping.signal)
  }

  onSet(name: string, target: OpenQueue<unknown>): void {
    const isNew = !this.#names.has(target)
    this.#names.set(target, name)
    // Ignore errors, because the application's own calls already report an outage or a closed backend.
    if (isNew) inBackground(() => this.#watch(target)).catch(() => {})
  }

  /** Stops all checks permanently, because this object has started a worker or was closed. */
  stop(): void {
    this.#stopping.abort()
  }

  async #watch(target: OpenQueue<unknown>): Promise<void> {
    for (const ms of PAUSES_MS) {
      await sleep(target.clock, ms, { unref: true, upkeep: 'poll', signal: this.#stopping.signal })
      const name = this.#names.get(target) as string
      const isConsumed = consumedOn(target.backend).some((queue) => (topicOf(queue) ?? queue) === target.name)
      if (isConsumed && (await this.#read(name))?.hasNoWorker)
        return target.warnings.warn('schedule-unsent', { schedules: this.#owner, name })
    }
  }
}
