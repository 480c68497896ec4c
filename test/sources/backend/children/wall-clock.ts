/** Lets a program move its own wall clock, and not its timers, as a sleep of the host does. Must be the first import. */
export const wallClock: { offMs: number; stoppedAt?: number } = { offMs: 0 }

const now = Date.now
Date.now = () => wallClock.stoppedAt ?? now() + wallClock.offMs
