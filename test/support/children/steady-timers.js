/**
 * For a child process what `ignoreStalls()` is for a test: after a stall of the machine, no time limit ends for a second. So the
 * process first reads the answers that wait in its sockets, and reports no ack as unknown.
 *
 * It changes only the global `setTimeout`, so it fits any program of any release. A child imports it, or gets `STEADY` as a flag.
 */
const BEAT_MS = 250
/** A longer silence of the event loop is a stall. */
const MAX_GAP_MS = 2_000
const RECOVERY_MS = 1_000
/** A timer that is due during the recovery begins anew. Longer ones do not, because they would come far too late. */
const MAX_DELAY_MS = 10_000

const { setTimeout } = globalThis
let beatAt = performance.now()
let recoversAt = 0

function isRecovering() {
  const now = performance.now()
  if (now - beatAt > MAX_GAP_MS) recoversAt = now + RECOVERY_MS
  beatAt = now
  return now < recoversAt
}

setInterval(isRecovering, BEAT_MS).unref()
globalThis.setTimeout = (work, delayMs = 0, ...args) => {
  const timer = setTimeout(() => (delayMs <= MAX_DELAY_MS && isRecovering() ? timer.refresh() : work(...args)), delayMs)
  return timer
}
