/**
 * The backoff formulas and constants of `outlastOutages`. `step-outages.ts` decides which formula applies to which
 * message. A "probe" is a call that tests whether a failing service is back.
 */

/**
 * The first wait after a failure. It is also how long a call that tests a failing service may run before the next such
 * call may begin.
 */
export const FIRST_WAIT_MS = 1_000
/**
 * The longest time between two probes of a service that is down, unless many keys fail at once.
 * @limit A message
 */
export const MAX_PROBE_WAIT_MS = 30_000
/**
 * The longest wait of a failing key. It is also the longest wait of a message whose calls may have had an effect, unless many keys fail at
 * once.
 * @limit A message
 */
export const MAX_WAIT_MS = 3_600_000
/**
 * A failing key counts as gone after this long without a success. Until then, each of its messages is tried at least once.
 * @limit A message
 */
export const GONE_AFTER_MS = 300_000
/**
 * While all its calls fail, a worker claims at most one message in this time. It must keep claiming, because good
 * messages may be queued behind the failing ones.
 */
export const SEARCH_STEP_MS = 20
/** Each wait is a fifth longer than the previous one, which gives a message about 70 calls in a day. */
const GROWTH = 1.2

/**
 * Returns the time between two calls that test whether a failing service is back. It grows with the duration of the
 * failure: 1 s at first, 11 s after half a minute, and 30 s from four minutes on.
 */
export function probeWaitMs(failingMs: number): number {
  return Math.min(MAX_PROBE_WAIT_MS, Math.max(FIRST_WAIT_MS, 2 * Math.sqrt(FIRST_WAIT_MS * failingMs)))
}

/**
 * Returns the delay for a message that is requeued without a call, because its service is down. It is the time between
 * two test calls, with 50 % jitter. Without jitter, all messages would return at once, and a worker that can reach the
 * service would find none in between.
 */
export function heldBackMs(failingMs: number, random: number): number {
  return Math.min(MAX_PROBE_WAIT_MS, probeWaitMs(failingMs) * (0.5 + random))
}

/**
 * The backoff of a message. It also grows with the number of calls that may have had an effect, such as a timed-out
 * call that still sent its mail: 5 s after 10 such calls, 32 s after 20, and an hour after 46.
 */
export function messageWaitMs(failingMs: number, costlyCalls: number): number {
  return Math.max(probeWaitMs(failingMs), Math.min(MAX_WAIT_MS, FIRST_WAIT_MS * GROWTH ** (costlyCalls - 1)))
}

/**
 * Returns how long to wait before trying a different message, after `failures` messages have failed in a row. Each
 * failure makes an outage more likely than a series of bad messages, so the wait grows: 0.1 s after 5 failures, 2 s
 * after 100, and at most `probeWaitMs`.
 */
export function searchWaitMs(failingMs: number, failures: number): number {
  return Math.min(probeWaitMs(failingMs), SEARCH_STEP_MS * failures)
}

/**
 * Shortens a wait that would outlast the `ttlMs`, to allow one last call. It leaves a second for a worker to claim the
 * message before it expires.
 */
export function fitToTtl(delayMs: number, ttlMsLeft: number): number {
  const longestMs = Math.ceil(ttlMsLeft - FIRST_WAIT_MS)
  return longestMs > 0 ? Math.min(delayMs, longestMs) : delayMs
}

/** Shortens a wait by up to a sixth, so that messages which have failed together do not return together. */
export function spread(ms: number, random: number): number {
  return Math.ceil(ms / GROWTH ** random)
}
