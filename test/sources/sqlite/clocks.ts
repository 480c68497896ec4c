/** Clocks for tests on a real file. The timers that wait for locks and poll the file stay real. */
import type BetterSqlite from 'better-sqlite3'
import { onTestFinished, vi } from 'vitest'
import { Database, freshPath } from '../../support/sources/sqlite/rig.ts'

function realUptime(): number {
  // biome-ignore lint/plugin: a replaced clock begins where the real one stands
  return performance.now()
}

/** Replaces the monotonic clock until the result is disposed. Each reading adds `stepMs`. With 0, a tick is one transaction. */
export function stepClock(stepMs: number): Disposable {
  let now = realUptime()
  return vi.spyOn(performance, 'now').mockImplementation(() => {
    now += stepMs
    return now
  })
}

/** A database whose connections, also that of the backend, have the SQL functions that a test gives them. */
export function databaseWith(
  functions: Record<string, () => unknown>,
  connections: BetterSqlite.Database[] = [],
): BetterSqlite.Database {
  class Changed extends Database {
    constructor(path: string, options: BetterSqlite.Options = {}) {
      super(path, options)
      for (const [name, body] of Object.entries(functions)) this.function(name, { varargs: true }, body)
      connections.push(this)
    }
  }
  const owner = new Changed(freshPath())
  onTestFinished(() => void owner.close())
  return owner
}

/**
 * Stops the time of the engine and of a new database until the test ends. `vi.advanceTimersByTime` moves both.
 * `aheadMs` says how wrong the wall clock of the host is.
 */
export function databaseInStoppedTime(aheadMs = () => 0): BetterSqlite.Database {
  const now = Math.ceil(performance.timeOrigin + realUptime())
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'], now })
  const uptime = vi.spyOn(performance, 'now').mockImplementation(() => Date.now() - performance.timeOrigin)
  onTestFinished(() => {
    uptime.mockRestore()
    vi.useRealTimers()
  })
  return databaseWith({ unixepoch: () => (Date.now() + aheadMs()) / 1_000 })
}
