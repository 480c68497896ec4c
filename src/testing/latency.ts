/**
 * Declares and parses the `latencies` option of a test queue, which simulates slow, failed or lost calls to the store
 * in a marble test. `recording-backend.ts` applies the parsed timing to each call.
 */
import { TestScheduler } from 'rxjs/testing'
import { InvalidOptionError } from '../contract/errors/errors.ts'
import type { Verb } from './faulty-backend.ts'

/**
 * The simulated latency of one call to the store. It is either an object, such as `{ request: 1, reply: 2 }` for the
 * frames to the store and back, or a marble string whose first frame is the moment of the call.
 *
 * In a marble string, `s` is when the store runs the call, `r` is when the response arrives, and `#` is when the call
 * fails with `BackendUnavailableError`. Without an `s`, the store runs the call at once if there is an `r`, and
 * otherwise never.
 *
 * - `'--r'`: the store runs the call at once, and the response comes two frames later
 * - `'-s-r'`: the store runs the call after a frame, and the response comes after two more
 * - `'s-#'`: the store runs the call, but the response is lost, and the call fails
 * - `'--#'`: the call does not reach the store, and fails
 * - `'s'`: the store runs the call, but never responds
 * - `'-'`: the call does not reach the store, and never gets a response
 */
export type Latency = string | { readonly request?: number; readonly reply?: number }

/**
 * The simulated latency of each driver method, such as `{ claim: '--r' }`. An array gives one latency for each
 * successive call, and its last entry applies to all later calls.
 */
export type Latencies = Partial<Record<Verb, Latency | readonly Latency[]>>

/** A parsed latency. Its times are in frames after the call was made. */
export interface CallTiming {
  /** When the store runs the call. Absent if the call never reaches it. */
  readonly runsAt?: number
  /** When the caller gets the answer or the error. Absent if it gets neither. */
  readonly endsAt?: number
  readonly fails: boolean
}

const AT_ONCE: CallTiming = { runsAt: 0, endsAt: 0, fails: false }

/** Returns the timing for a method's `nth` call, counted from 0. */
export function timingOf(latency: Latency | readonly Latency[] | undefined, nth: number): CallTiming {
  if (latency === undefined) return AT_ONCE
  if (isList(latency)) return timingOf(latency[Math.min(nth, latency.length - 1)], nth)
  if (typeof latency === 'string') return parse(latency)
  const { request = 0, reply = 0 } = latency
  return { runsAt: request, endsAt: request + reply, fails: false }
}

function isList(latency: Latency | readonly Latency[]): latency is readonly Latency[] {
  return Array.isArray(latency)
}

function parse(marbles: string): CallTiming {
  const timing: { runsAt?: number; endsAt?: number; fails: boolean } = { fails: false }
  for (const { frame, notification } of TestScheduler.parseMarbles(marbles, undefined, undefined, false, true)) {
    const { kind } = notification
    if (kind === 'C') continue
    const symbol = kind === 'E' ? '#' : (notification as { readonly value: unknown }).value
    if (symbol === 's') timing.runsAt = frame
    else if (symbol === 'r' || symbol === '#') timing.endsAt = frame
    else throw new InvalidOptionError('latencies', marbles, "a marble string of 's', 'r' and '#'")
    timing.fails ||= symbol === '#'
  }
  if (timing.endsAt !== undefined && !timing.fails) timing.runsAt ??= 0
  return timing
}
