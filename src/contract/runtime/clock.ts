/**
 * The clock of the engine, and of the connections to Redis and etcd. They use no native timers, so a test can play their time.
 *
 * Real time never jumps: otherwise a correction of the system clock could end all leases at once. Instants look like epoch
 * milliseconds. In a marble test, time comes from the test's scheduler.
 */
import timers from 'node:timers'
import type { SchedulerLike } from 'rxjs'
import type { Claim } from '../driver/driver.ts'
import { defaultScheduler } from './default-scheduler.ts'

/** Saved at load time, because fake timers replace the functions of `node:timers` too, and a CommonJS import would see that. */
const { setImmediate, setTimeout: setRealTimeout } = timers

/** The longest delay of a native timer. A longer delay takes several timers. */
const MAX_TIMER_MS = 2 ** 31 - 1
/** Node keeps an empty list of timers until their delay is over. For longer delays such lists could pile up. */
const SHORT_TIMER_MS = 5_000
const VIRTUAL_POLL_SHARE = 1 / 20

export interface Timer {
  /** A second call is harmless. */
  stop(): void
  /** Says whether the timer keeps the process alive. Only a timer of real time has this method. */
  keepAlive?(keepsAlive: boolean): void
}

/**
 * Why a timer may repeat for ever: it polls or samples, it renews leases, or it waits for the store. The last kind leads to work only
 * while the store has some.
 */
export type Upkeep = 'poll' | 'renewal' | 'store'

export interface TimerOptions {
  /** With `true`, the timer does not keep the process alive. Default `false`. */
  readonly unref?: boolean
  /** A marble test does not run past its last frame for upkeep. Default: the timer leads to work. */
  readonly upkeep?: Upkeep
}

/** Not with Node's `Abortable`, because the published types must compile without those of Node. */
export interface SleepOptions extends TimerOptions {
  readonly signal?: AbortSignal | undefined
}

export interface Clock {
  now(): number
  after(delayMs: number, work: () => void, options?: TimerOptions): Timer
  /** Runs `work` when the pending promise callbacks have run, before any timer. In virtual time at once. */
  afterMicrotasks(work: () => void): void
  /** Resolves in the next iteration of the event loop, when all work that needs no I/O is done. */
  yieldToEventLoop(): Promise<void>
  /** As `Math.random()`. In virtual time always 0.5. */
  random(): number
}

/** Returns the clock of a scheduler, or of real time if there is none. */
export function clockOf(scheduler: SchedulerLike | undefined): Clock {
  return scheduler === undefined ? REAL_CLOCK : virtualClock(scheduler)
}

/** The instant of a claim, by the store's clock. */
export function claimedAtOf({ leaseExpiresAt, leaseMs }: Claim): number {
  return leaseExpiresAt - leaseMs
}

/** Without this, a process that waits only for an `AbortSignal.timeout()` would exit before the signal aborts. */
export function keepProcessAlive(): Timer {
  // Virtual time keeps the process alive by itself. A worker that the test leaves behind must not do so afterwards.
  if (defaultScheduler()) return { stop: () => {} }
  const interval = setInterval(() => {}, MAX_TIMER_MS)
  return { stop: () => clearInterval(interval) }
}

/** The real clock counts from this instant. */
export const CLOCK_ORIGIN = performance.timeOrigin

export const REAL_CLOCK: Clock = {
  now: () => CLOCK_ORIGIN + performance.now(),
  after: realTimer,
  afterMicrotasks: (work) => process.nextTick(work),
  // Not the global one, because a close must end under the fake timers of a test runner too.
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
  // Node warns of a negative delay.
  arm(Math.max(0, delayMs))
  return {
    stop() {
      // Node has a list of timers for each delay. Without `unref` it would drop that list, and build it anew for each request.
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

/** As `sleep`, but also resolves after `ms` of real time under fake timers that a test never advances. */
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

/** The delay before a poll that nearly never finds news. A test may play weeks of virtual time, so there the delay grows with the wait. */
export function rarePollMs(clock: Clock, pollMs: number, waitedMs: number): number {
  return clock === REAL_CLOCK ? pollMs : Math.max(pollMs, waitedMs * VIRTUAL_POLL_SHARE)
}

/** Resolves when the promise has settled, or when the time is up. */
export async function waitAtMost(clock: Clock, ms: number, promise: Promise<unknown>): Promise<void> {
  let timer: Timer | undefined
  const timeIsUp = new Promise<void>((resolve) => {
    timer = clock.after(ms, resolve)
  })
  await Promise.race([promise.catch(() => {}), timeIsUp])
  timer?.stop()
}

/** One timer for many instants. It fires at the earliest of them. */
export class Alarm {
  readonly clock: Clock
  readonly onTime: () => void
  readonly options?: TimerOptions | undefined
  #timer: Timer | undefined
  #firesAt = Number.POSITIVE_INFINITY
  #isResting = false
  /** A test may install or remove fake timers while the alarm rests. */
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
   * As `stop`, for an alarm that each request sets. A real timer runs on, without effect and without keeping the process alive.
   * The next `setTo` takes that timer over, so the alarm may then fire too early.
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
