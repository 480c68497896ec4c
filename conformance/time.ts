/**
 * The only file of the suite that touches timers and clocks. A scenario gets time from its bench, and only a waiting one does.
 *
 * On a fake clock every bound is exact. On a real clock nothing can come too late: there is only a guard against hangs.
 */
import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'

/** After this time a wait counts as a hang. It is far above what any machine needs. */
const HANG_MS = 90_000
/** How much too early an event may seem to come on a real clock, because the store rounds its own. */
const ROUNDING_MS = 3
/** The longest pause between two checks of `until`. */
export const MAX_POLL_MS = 100
/** A stall of this length can end a time limit of the engine or of a driver, such as that of a close or of a first answer. */
const STALL_MS = 800
/** The `briefMs` of each try of a scenario. */
const BRIEF_MS = [500, 1_500, 4_500, 13_500] as const

/** The part of a bench that only waiting scenarios get. */
export interface Time {
  /** A delay, a time to live or a grace period that ends during the scenario, but outlasts a few calls: see `briefly`. */
  readonly briefMs: number
  /** A lease that ends during the scenario. It is at least `briefMs`. */
  readonly shortLeaseMs: number
  /** Lets at least this much time pass. */
  pass(ms: number): Promise<void>
  /** Returns a function that returns the milliseconds since this call. */
  stopwatch(): () => number
  /** Waits for a promise. On a fake clock it fails if that takes longer than `ms`. */
  within<T>(ms: number, what: string, promise: PromiseLike<T>): Promise<T>
  /** Fails if an event came before `minMs`. On a fake clock it also fails if the event came after `maxMs`. */
  assertTook(tookMs: number, minMs: number, maxMs?: number): void
  /** Fails if the promise settles within `ms`. */
  stays(ms: number, what: string, promise: PromiseLike<unknown>): Promise<void>
  /** Checks that the condition holds all the time for `ms`. */
  throughout(ms: number, condition: () => boolean | Promise<boolean>, what: string): Promise<void>
  /**
   * Runs steps that must be over before `ms` are, by default `briefMs`. If the machine is too slow for that, the scenario
   * proves nothing, and begins again with a longer `briefMs`.
   */
  briefly<T>(steps: () => Promise<T>, ms?: number): Promise<T>
}

/** A stopwatch has shown that the machine was too slow for this try of a scenario. */
class TooSlow extends Error {}

/**
 * Plays a scenario until the machine was fast enough for it. Every other failure is final.
 *
 * Any scenario in real time needs a process that runs: after a stall, the engine rightly reports a pending ack as unknown.
 */
export async function withPatience(isFake: boolean, play: (briefMs: number) => Promise<void>): Promise<void> {
  if (isFake) return play(BRIEF_MS[0])
  for (const briefMs of BRIEF_MS) {
    const stalls = watchStalls()
    try {
      return await play(briefMs)
    } catch (error) {
      const wasTooSlow = error instanceof TooSlow || stalls.longestMs() >= STALL_MS
      if (!wasTooSlow || briefMs === BRIEF_MS.at(-1)) throw error
    } finally {
      stalls.stop()
    }
  }
}

/** Measures the longest time in which the event loop has stood still. */
function watchStalls(): { longestMs(): number; stop(): void } {
  let clock = stopwatch()
  let longestMs = 0
  const measure = () => {
    longestMs = Math.max(longestMs, clock())
    clock = stopwatch()
    return longestMs
  }
  const beats = setInterval(measure, STALL_MS / 16).unref()
  return { longestMs: measure, stop: () => clearInterval(beats) }
}

export function timeOf(isFake: boolean, briefMs: number, leaseStepMs: number): Time {
  return {
    briefMs,
    shortLeaseMs: Math.max(briefMs, 2 * leaseStepMs),
    pass,
    stopwatch,
    stays,
    throughout,
    briefly: (steps, ms = briefMs) => briefly(ms, steps),
    async within(ms, what, promise) {
      const clock = stopwatch()
      const value = await soon(what, promise)
      assert.ok(!isFake || clock() <= ms, `${what}: after ${clock()} ms, not within ${ms} ms`)
      return value
    },
    assertTook(tookMs, minMs, maxMs = minMs) {
      assert.ok(tookMs >= minMs - (isFake ? 0 : ROUNDING_MS), `too early: after ${tookMs} ms of ${minMs} ms`)
      assert.ok(!isFake || tookMs <= maxMs, `too late: after ${tookMs} ms of ${maxMs} ms`)
    },
  }
}

/**
 * Runs steps that need a machine without stalls, and calls the store by `probe` all the while. A failure counts, unless
 * the store or the event loop has stalled for so long that a renewal could miss a lease of `briefMs`.
 */
export async function steadily(briefMs: number, probe: () => Promise<unknown>, steps: Promise<void>): Promise<void> {
  let isOver = false
  let longestMs = 0
  const watch = async () => {
    while (!isOver) {
      const clock = stopwatch()
      await Promise.allSettled([probe(), pass(briefMs / 10)])
      longestMs = Math.max(longestMs, clock())
    }
  }
  const ended = steps.finally(() => {
    isOver = true
  })
  const [result] = await Promise.allSettled([ended, watch()])
  if (result.status === 'fulfilled') return
  if (longestMs < briefMs / 4) throw result.reason
  throw new TooSlow(`the machine stalled for ${Math.round(longestMs)} ms`, { cause: result.reason })
}

/** Waits for one tick of the event loop. */
export async function tick(): Promise<void> {
  await setImmediate()
}

/** Waits for a promise. Only a hang fails here. */
export function soon<T>(what: string, promise: PromiseLike<T>): Promise<T> {
  return race(promise, HANG_MS, () => new Error(`${what}: not within ${HANG_MS} ms`))
}

/** Waits until the condition holds. Only a hang fails here. */
export async function until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  const clock = stopwatch()
  while (!(await holds())) {
    assert.ok(clock() < HANG_MS, `${what}: not within ${HANG_MS} ms`)
    // The pauses grow, to leave a slow store in peace.
    await pass(Math.min(MAX_POLL_MS, Math.max(2, clock() / 8)))
  }
}

/** Whether a number is the present instant in epoch milliseconds, give or take ten minutes. */
export function isAboutNow(instant: number): boolean {
  return Math.abs(instant - Date.now()) < 600_000
}

/** Runs `work` while the system clock of this process is wrong by `offsetMs`. */
export async function withWrongClock<T>(offsetMs: number, work: () => Promise<T>): Promise<T> {
  const now = Date.now
  Date.now = () => now() + offsetMs
  try {
    return await work()
  } finally {
    Date.now = now
  }
}

function stopwatch(): () => number {
  const startedAt = performance.now()
  return () => performance.now() - startedAt
}

async function pass(ms: number): Promise<void> {
  const clock = stopwatch()
  // A native timer may fire a little early.
  for (let leftMs = ms - clock(); leftMs > 0; leftMs = ms - clock())
    await new Promise((resolve) => setTimeout(resolve, Math.ceil(leftMs)))
}

async function stays(ms: number, what: string, promise: PromiseLike<unknown>): Promise<void> {
  const settled = Promise.allSettled([promise]).then(([{ status }]) => status)
  assert.equal(await Promise.race([settled, pass(ms).then(() => 'pending')]), 'pending', what)
}

async function throughout(ms: number, condition: () => boolean | Promise<boolean>, what: string): Promise<void> {
  const clock = stopwatch()
  do {
    assert.ok(await condition(), `${what}: not after ${Math.round(clock())} ms`)
    await pass(Math.max(10, ms / 20))
  } while (clock() < ms)
}

async function briefly<T>(ms: number, steps: () => Promise<T>): Promise<T> {
  // The engine gives up a claim when nine tenths of its lease are over.
  const limitMs = 0.8 * ms
  const tooSlow = () => new TooSlow(`a few steps took longer than ${limitMs} ms`)
  const clock = stopwatch()
  const result = race(steps(), limitMs, tooSlow)
  await Promise.allSettled([result])
  if (clock() >= limitMs) throw tooSlow()
  return result
}

/** Settles as the promise does, or rejects after `ms`. */
async function race<T>(promise: PromiseLike<T>, ms: number, error: () => Error): Promise<T> {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(error()), ms)
  })
  try {
    return await Promise.race([promise, late])
  } finally {
    clearTimeout(timer)
  }
}
