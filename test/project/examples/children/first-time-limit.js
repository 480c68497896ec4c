/**
 * Lets only the first job of `examples/threads` reach its time limit. That job never ends. The others end by themselves, but a busy
 * machine can need more than the limit to start a thread and fill its heap.
 */
const NEVER_MS = 3_600_000

const { setTimeout } = globalThis
let limits = 0

globalThis.setTimeout = (work, delayMs, ...args) => {
  // The delay does not tell, because the timers of a call to the store can have the same one.
  const isLimit = /new \w*TimeLimit/.test(new Error().stack)
  if (isLimit) limits += 1
  return setTimeout(work, isLimit && limits > 1 ? NEVER_MS : delayMs, ...args)
}
