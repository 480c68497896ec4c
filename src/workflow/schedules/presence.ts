/**
 * Shows that schedules have a worker, and notices that a store has lost them, as a Redis without persistence does at a restart. Both
 * would otherwise look like a next slot that is far off.
 *
 * Each worker keeps putting off one delayed record, the *pulse*. Without a worker the pulse becomes ready and stays so, as a due timer does.
 * Decision 0081 has the reasons.
 */
import { REAL_CLOCK, rarePollMs, type Timer } from '../../contract/runtime/clock.ts'
import { PULSE, type ScheduleStore } from './store.ts'

const BEAT_MS = 40_000
/** Together with `UNTAKEN_MS`, this stays under a minute. */
const PULSE_MS = 50_000
/** A live worker takes a record much sooner. */
const UNTAKEN_MS = 5_000

/** Beats, and warns of each loss, until it is stopped. */
export class Presence {
  readonly #store: ScheduleStore
  readonly #stopping = new AbortController()
  readonly #startedAt: number
  #timer: Timer | undefined

  constructor(store: ScheduleStore) {
    this.#store = store
    this.#startedAt = store.records.queue.clock.now()
  }

  /** Never rejects, because the worker itself reports an outage. */
  async beat(): Promise<void> {
    const { clock, warnings } = this.#store.records.queue
    const { signal } = this.#stopping
    if (signal.aborted) return
    const isFirst = this.#timer === undefined
    const delayMs = rarePollMs(clock, BEAT_MS, clock.now() - this.#startedAt)
    this.#timer?.stop()
    this.#timer = clock.after(delayMs, () => void this.beat(), { upkeep: 'poll' })
    // A test may play years of virtual time, and no other process looks at its store.
    const hadPulse = clock === REAL_CLOCK && (await this.#putOffPulse().catch(() => false))
    if (hadPulse && !isFirst) return
    if (await this.#store.hasLostAll(signal).catch(() => false)) warnings.warn('schedules-gone')
  }

  /** Also ends a pending call, which would hold the process in an outage. */
  stop(): void {
    this.#timer?.stop()
    this.#stopping.abort()
  }

  /** Resolves to whether the store had a pulse. */
  async #putOffPulse(): Promise<boolean> {
    const { records } = this.#store
    const { signal } = this.#stopping
    await records.queue.whenReady(signal)
    const { message } = records.put(PULSE, null, { delayMs: PULSE_MS })
    return (await records.insert(message, { isOptional: true, signal })) !== 'enqueued'
  }
}

/** Whether records are due, and no worker takes them. A pulse that is still delayed bridges the gap of a deploy. */
export async function hasNoWorker({ records: { queue } }: ScheduleStore): Promise<boolean> {
  const { claimed, oldestReadyAgeMs } = await queue.request((driver) => driver.stats())
  if (claimed > 0 || oldestReadyAgeMs < UNTAKEN_MS) return false
  return (await queue.request((driver) => driver.explain(PULSE))).state !== 'delayed'
}
