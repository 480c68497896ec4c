/**
 * Takes the stalls of the machine out of the time of this process, for tests whose timers must run by themselves.
 *
 * Steady time follows real time while the process runs, and stands still while it does not. The library's clock and the global
 * `setTimeout` both keep it. So no stall ends a call, an ack or a connection. Servers keep real time: a lease must still be long.
 */
import { REAL_CLOCK } from '../../src/contract/runtime/clock.ts'

/** Steady time counts no more of the time between two readings. */
const MAX_STEP_MS = 50

const native = { setTimeout, clearTimeout, now: REAL_CLOCK.now }

interface Pending {
  /** The native timer that fires next. After a stall it is no longer the one that the caller holds. */
  next: NodeJS.Timeout
  readonly fireIfDue: () => void
}

const pending = new Map<NodeJS.Timeout, Pending>()
let users = 0
let ticks: NodeJS.Timeout | undefined
let readAt = 0
let offsetMs = 0
let heldAt: number | undefined

/** Switches this process to steady time, until the result is called. A child program calls this first. Not for fake timers. */
export function keepSteadyTime(): () => void {
  users += 1
  if (users === 1) {
    readAt = native.now()
    offsetMs = 0
    // biome-ignore lint/plugin: these ticks bound nothing. They show that the process runs.
    ticks = setInterval(now, MAX_STEP_MS / 2).unref()
    Object.assign(globalThis, { setTimeout: setSteadyTimeout, clearTimeout: clearSteadyTimeout })
    REAL_CLOCK.now = now
  }
  return () => {
    users -= 1
    if (users > 0) return
    clearInterval(ticks)
    // `clearTimeout` stays, for the timers that are still pending.
    globalThis.setTimeout = native.setTimeout
    REAL_CLOCK.now = native.now
  }
}

/** Moves steady time forward at once, for all tests that run. The timers that become due fire in the next tick. */
export function skip(ms: number): void {
  offsetMs += ms
  if (heldAt !== undefined) heldAt += ms
  for (const { fireIfDue } of pending.values()) setImmediate(fireIfDue)
}

/** Runs work while only `skip` moves steady time, for all tests that run. So no timer fires because the machine is slow. */
export async function holdingTime<T>(work: () => Promise<T>): Promise<T> {
  heldAt = now()
  try {
    return await work()
  } finally {
    readAt = native.now()
    offsetMs = heldAt - readAt
    heldAt = undefined
  }
}

/** Moves held time in small steps until the work has ended. Between two steps, local sockets report what has happened. */
export async function skipDuring<T>(work: Promise<T>): Promise<T> {
  let hasEnded = false
  const end = () => (hasEnded = true)
  work.then(end, end)
  while (!hasEnded) {
    skip(10)
    await new Promise((resolve) => native.setTimeout(resolve, 1))
  }
  return work
}

function now(): number {
  if (heldAt !== undefined) return heldAt
  const before = readAt
  readAt = native.now()
  offsetMs -= Math.max(0, readAt - before - MAX_STEP_MS)
  return readAt + offsetMs
}

function setSteadyTimeout(work: (...args: unknown[]) => void, delayMs = 0, ...args: unknown[]): NodeJS.Timeout {
  let dueAt = now() + delayMs
  const fireIfDue = () => {
    if (!pending.has(timeout)) return
    if (entry.next !== timeout) native.clearTimeout(entry.next)
    const leftMs = users === 0 ? 0 : dueAt - now()
    if (leftMs >= 1) {
      entry.next = native.setTimeout(fireIfDue, leftMs)
      if (!timeout.hasRef()) entry.next.unref()
      return
    }
    pending.delete(timeout)
    work(...args)
  }
  const timeout = native.setTimeout(fireIfDue, delayMs)
  const entry: Pending = { next: timeout, fireIfDue }
  pending.set(timeout, entry)
  const refresh = timeout.refresh.bind(timeout)
  timeout.refresh = () => {
    dueAt = now() + delayMs
    pending.set(timeout, entry)
    return refresh()
  }
  return timeout
}

function clearSteadyTimeout(timeout: NodeJS.Timeout): void {
  native.clearTimeout(pending.get(timeout)?.next)
  native.clearTimeout(timeout)
  pending.delete(timeout)
}
