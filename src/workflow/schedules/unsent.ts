/**
 * Warns a process that sets a schedule and consumes its target, if no process sends that schedule. A script that only sets it may
 * well run before the workers start.
 */
import { setMaxListeners } from 'node:events'
import { topicOf } from '../../contract/reserved/names.ts'
import { inBackground } from '../../contract/runtime/background.ts'
import { sleep } from '../../contract/runtime/clock.ts'
import { consumedOn } from '../../engine/store/closing.ts'
import type { OpenQueue } from '../../engine/store/open-queue.ts'
import type { ListedSchedule } from './listed.ts'

/** The first look finds a new schedule. The second comes when the pulse of a worker that this deploy has dropped is over. */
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
    // The calls of the program report an outage or a close.
    if (isNew) inBackground(() => this.#watch(target)).catch(() => {})
  }

  /** For good: the schedules have got their worker in this process, or are closed. */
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
