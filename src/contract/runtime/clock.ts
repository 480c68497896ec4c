/**
 * The `Clock` abstraction, and timer helpers that build on it. The engine and the Redis and etcd connections use it
 * instead of native timers, so that a marble test can run them in virtual time.
 *
 * The real clock is monotonic, because otherwise a correction of the system clock could expire all leases at once. Its
 * values still look like epoch milliseconds.
 */
import timers from 'node:timers'
import type { SchedulerLike } from 'rxjs'
import type { Claim } from '../driver/driver.ts'
import { defaultScheduler } from './default-scheduler.ts'

/**
 * The real timer functions, saved at load time. Fake timers also replace the exports of `node:timers`, and a CommonJS
 * import would see the replacements.
 */
const { setImmediate, setTimeout: setRealTimeout } = timers

/** The longest delay that a native timer supports. A longer delay is split into several timers. */
const MAX_TIMER_MS = 2 ** 31 - 1
/**
 * When a timer with at most this delay is stopped, `stop()` lets Node keep its internal list of timers for that delay,
 * so that the next timer can reuse the list. Node keeps such an empty list until its delay is over. So for longer
 * delays, the lists could pile up.
 */
const SHORT_TIMER_MS = 5_000
const VIRTUAL_POLL_SHARE = 1 / 20

export interface Timer {
  /** Cancels the timer. A second call is harmless. */
  stop(): void
  /**
   * Sets whether the timer keeps the process alive, like `ref()` and `unref()`. Only timers of the real clock have this
   * method.
   */
  keepAlive?(keepsAlive: boolean): void
}

/**
 * Labels a housekeeping timer that may repeat for ever, so that a test in virtual time does not wait for it. A `'poll'`
 * timer polls or samples. A `'renewal'` timer renews leases. A `'store'` timer waits for the store, and leads to real
 * work only if the store has work to hand out.
 */
export type Upkeep = 'poll' | 'renewal' | 'store'

export interface TimerOptions {
  /** With `true`, the timer does not keep the process alive. Default `false`. */
  readonly unref?: boolean
  /**
   * Marks a housekeeping timer, such as a poll. A test in virtual time does not keep its clock running just for such a
   * timer. By default, a timer is assumed to lead to real work.
   */
  readonly upkeep?: Upkeep
}

/**
 * The options of `sleep`. This does not extend Node's `Abortable`, because the published types must compile without
 * Node's types.
 */
export interface SleepOptions extends TimerOptions {
  readonly signal?: AbortSignal | undefined
}

export interface Clock {
  now(): number
  after(delayMs: number, work: () => void, options?: TimerOptions): Timer
  /**
   * Runs `work` after the pending promise callbacks, and before any timer. In virtual time, it runs `work`
   * synchronously.
   */
  afterMicrotasks(work: () => void): void
  /** Resolves in the next iteration of the event loop, when all work that needs no I/O is done. */
  yieldToEventLoop(): Promise<void>
  /** Like `Math.random()`. In virtual time it always returns 0.5, so that tests are deterministic. */
  random(): number
}

/** Returns the clock of a scheduler, or of real time if there is none. */
export function clockOf(scheduler: SchedulerLike | undefined): Clock {
  return scheduler === undefined ? REAL_CLOCK : virtualClock(scheduler)
}

/** Returns when a message was claimed, by the store's clock. */
export function claimedAtOf({ leaseExpiresAt, leaseMs }: Claim): number {
  return leaseExpiresAt - leaseMs
}

/**
 * Keeps the process alive until the returned timer is stopped. Without it, a process that waits only for an
 * `AbortSignal.timeout()` would exit before the signal aborts.
 */
export function keepProcessAlive(): Timer {
  // Do nothing in virtual time. The virtual clock keeps the process alive by itself while the test runs. A real
  // interval would also keep the process alive after the test, if the test leaves a worker running.
  if (defaultScheduler()) return { stop: () => {} }
  const interval = setInterval(() => {}, MAX_TIMER_MS)
  return { stop: () => clearInterval(interval) }
}

/** The epoch time to which `REAL_CLOCK` adds `performance.now()`. */
export const CLOCK_ORIGIN = performance.timeOrigin

export const REAL_CLOCK: Clock = {
  now: () => CLOCK_ORIGIN + performance.now(),
  after: realTimer,
  afterMicrotasks: (work) => process.nextTick(work),
  // Uses the saved `setImmediate`, so that `close()` also finishes under a test runner's fake timers.
  yieldToEventLoop: () => new Promise((resolve) => setImmediate(resolve)),
  random: Math.random,
}

function realTimer(delayMs: number, work: () => void, options?: TimerOptions): Timer {
  let timeout: NodeJS.Timeout
  const arm = (leftMs: number) => {
    if (leftMs <= MAX_TIMER_MS) timeout = setTimeout(work, Math.ceil(leftMs))
    else timeout = setTimeout(arm, MAX_TIMER_MS, leftMs - MAX_TIMER_MS)
    if (options?.unref) timeout.unref?.()
  }
  // Clamp the delay, because Node warns about a negative one.
  arm(Math.max(0, delayMs))
  return {
    stop() {
      // An optimisation: Node keeps one timer list for each delay. Clearing the last ref'd timer deletes the list,
      // which would then be rebuilt for every request. `unref` avoids that.
      if (delayMs <= SHORT_TIMER_MS) timeout.unref?.()
      clearTimeout(timeout)
    },
    keepAlive: (keepsAlive) => void (keepsAlive ? timeout.ref?.() : timeout.unref?.()),
  }
}

function virtualClock(scheduler: SchedulerLike): Clock {
  return {
    now: () => scheduler.now(),
    after(delayMs, work, options) {
      const action = scheduler.schedule(work, Math.max(0, Math.ceil(delayMs)), options?.upkeep)
      return { stop: () => action.unsubscribe() }
    },
    afterMicrotasks: (work) => work(),
    yieldToEventLoop: () => new Promise((resolve) => scheduler.schedule(() => resolve())),
    random: () => 0.5,
  }
}

/** Resolves after `ms`. When the signal aborts, the timer stops and the promise rejects with the signal's reason. */
export function sleep(clock: Clock, ms: number, { signal, ...options }: SleepOptions = {}): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted()
    const onAbort = () => {
      timer.stop()
      reject(signal?.reason)
    }
    const onTime = () => {
      signal?.removeEventListener('abort', onAbort)
      resolve()
    }
    const timer = clock.after(ms, onTime, options)
    signal?.addEventListener('abort', onAbort, { once: true })
  })
}

/**
 * Like `sleep`, but if a test has installed fake timers and never advances them, it still resolves after `ms` of real
 * time.
 */
export function sleepDespiteFakeTimers(clock: Clock, ms: number): Promise<void> {
  if (clock !== REAL_CLOCK) return sleep(clock, ms)
  return waitAtMost(clock, ms, new Promise((resolve) => setRealTimeout(resolve, ms)))
}

/** Polls: runs `work` every `ms`, until the timer is stopped. */
export function every(clock: Clock, ms: number, work: () => void, given?: TimerOptions): Timer {
  const options: TimerOptions = { ...given, upkeep: 'poll' }
  const onTime = () => {
    // Set the next timer first, so that `work` can stop it.
    timer = clock.after(ms, onTime, options)
    work()
  }
  let timer = clock.after(ms, onTime, options)
  return { stop: () => timer.stop() }
}

/**
 * Returns the interval for a fallback poll that rarely finds anything. In real time, that is `pollMs`. In virtual time,
 * it grows with `waitedMs`, so that a test which simulates weeks does not run millions of polls.
 */
export function rarePollMs(clock: Clock, pollMs: number, waitedMs: number): number {
  return clock === REAL_CLOCK ? pollMs : Math.max(pollMs, waitedMs * VIRTUAL_POLL_SHARE)
}

/** Waits until the promise settles, but for at most `ms`. Never rejects. */
export async function waitAtMost(clock: Clock, ms: number, promise: Promise<unknown>): Promise<void> {
  let timer: Timer | undefined
  const timeIsUp = new Promise<void>((resolve) => {
    timer = clock.after(ms, resolve)
  })
  await Promise.race([promise.catch(() => {}), timeIsUp])
  timer?.stop()
}

/**
 * A reusable timer that fires at the earliest time that it has been set to. `setTo` with a later time has no effect
 * while an earlier one is pending.
 */
export class Alarm {
  readonly clock: Clock
  readonly onTime: () => void
  readonly options?: TimerOptions | undefined
  #timer: Timer | undefined
  #firesAt = Number.POSITIVE_INFINITY
  #isResting = false
  /**
   * The `setTimeout` function that created the native timer. `rest()` leaves that timer running for reuse. But if a
   * test has since installed or removed fake timers, `setTimeout` is a different function, and the timer cannot be
   * reused.
   */
  #setBy: unknown

  constructor(clock: Clock, onTime: () => void, options?: TimerOptions) {
    this.clock = clock
    this.onTime = onTime
    this.options = options
  }

  setTo(at: number, minDelayMs = Number.NEGATIVE_INFINITY): void {
    if (this.#isResting) this.#endRest()
    if (at >= this.#firesAt) return
    const now = this.clock.now()
    const firesAt = Math.max(at, now + minDelayMs)
    if (firesAt >= this.#firesAt) return
    this.stop()
    this.#firesAt = firesAt
    const fire = (): void => {
      this.#firesAt = Number.POSITIVE_INFINITY
      if (!this.#isResting) this.onTime()
    }
    this.#timer = this.clock.after(firesAt - now, fire, this.options)
    this.#setBy = setTimeout
  }

  stop(): void {
    this.#timer?.stop()
    this.#timer = undefined
    this.#firesAt = Number.POSITIVE_INFINITY
  }

  /**
   * A cheaper `stop()`, for an alarm that is set on every request. The native timer keeps running, but has no effect,
   * and does not keep the process alive. The next `setTo` reuses that timer, so the alarm may then fire too early.
   */
  rest(): void {
    if (!this.#timer?.keepAlive) return this.stop()
    this.#timer.keepAlive(false)
    this.#isResting = true
  }

  #endRest(): void {
    this.#isResting = false
    if (this.#setBy === setTimeout) this.#timer?.keepAlive?.(true)
    else this.stop()
  }
}
