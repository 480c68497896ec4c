/**
 * Detects two silent failures of schedules: that no worker is running, and that the store has lost the schedules, as a
 * Redis without persistence does at a restart. Both would otherwise look as if the next occurrence were merely far off.
 * `Schedules.work` runs a `Presence`, and `list` and `get` call `hasNoWorker`.
 *
 * As a heartbeat, the workers keep postponing one delayed message, the *pulse*. If no worker is running, that message
 * becomes due and nobody claims it, which any process can see. Decision 0081 has the reasons.
 */
import { REAL_CLOCK, rarePollMs, type Timer } from '../../contract/runtime/clock.ts'
import { PULSE, type ScheduleStore } from './store.ts'

const BEAT_MS = 40_000
/**
 * How far each worker heartbeat postpones the delayed message (the *pulse*) that shows that a worker is alive. Together
 * with `UNTAKEN_MS` it is under a minute, so a missing worker is detected within a minute.
 */
const PULSE_MS = 50_000
/**
 * A record that has been ready for this long indicates that there is no worker. A live worker would claim it much
 * sooner.
 */
const UNTAKEN_MS = 5_000

/** Sends one worker's heartbeats until it is stopped, and warns each time that the store has lost the schedules. */
export class Presence {
  readonly #store: ScheduleStore
  readonly #stopping = new AbortController()
  readonly #startedAt: number
  #timer: Timer | undefined

  constructor(store: ScheduleStore) {
    this.#store = store
    this.#startedAt = store.records.queue.clock.now()
  }

  /**
   * Sends a heartbeat, and schedules the next. Never rejects, because the worker's consumer already reports an outage
   * of the store.
   */
  async beat(): Promise<void> {
    const { clock, warnings } = this.#store.records.queue
    const { signal } = this.#stopping
    if (signal.aborted) return
    const isFirst = this.#timer === undefined
    const delayMs = rarePollMs(clock, BEAT_MS, clock.now() - this.#startedAt)
    this.#timer?.stop()
    this.#timer = clock.after(delayMs, () => void this.beat(), { upkeep: 'poll' })
    // Write no heartbeat message in virtual time. A test may simulate years, and no other process reads its store.
    const hadPulse = clock === REAL_CLOCK && (await this.#putOffPulse().catch(() => false))
    if (hadPulse && !isFirst) return
    if (await this.#store.hasLostAll(signal).catch(() => false)) warnings.warn('schedules-gone')
  }

  /**
   * Stops the heartbeats. Also aborts a pending call, which would keep the process alive during an outage of the store.
   */
  stop(): void {
    this.#timer?.stop()
    this.#stopping.abort()
  }

  /** Postpones the heartbeat message (the *pulse*), and resolves to whether that message already existed. */
  async #putOffPulse(): Promise<boolean> {
    const { records } = this.#store
    const { signal } = this.#stopping
    await records.queue.whenReady(signal)
    const { message } = records.put(PULSE, null, { delayMs: PULSE_MS })
    return (await records.insert(message, { isOptional: true, signal })) !== 'enqueued'
  }
}

/**
 * Whether schedules are due, and no worker is claiming them. The result is `false` until the workers' last heartbeat
 * has expired, so that the short gap of a deploy raises no alarm.
 */
export async function hasNoWorker({ records: { queue } }: ScheduleStore): Promise<boolean> {
  const { claimed, oldestReadyAgeMs } = await queue.request((driver) => driver.stats())
  if (claimed > 0 || oldestReadyAgeMs < UNTAKEN_MS) return false
  return (await queue.request((driver) => driver.explain(PULSE))).state !== 'delayed'
}
