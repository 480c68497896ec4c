/**
 * The state of one SQLite transaction: its timestamp, and a `SqliteQueue` for each queue that it touches. It also
 * compensates for jumps of the host's clock.
 *
 * `GroupCommit` and `own-transaction.ts` create one instance per transaction. The instance and its cached rows are
 * discarded after a rollback, so an operation can run again on fresh state.
 */
import { performance } from 'node:perf_hooks'
import { CLOCK_TOLERANCE_MS } from '../backend/store-clock.ts'
import type { Statements } from './database.ts'
import { checkVersion } from './schema.ts'
import { SqliteQueue } from './statements/sqlite-queue.ts'

/**
 * Reads the host's clock, which all processes that use the file share. Reading it through SQLite means that a process
 * with a fake `Date` cannot expire the leases of others.
 */
export const SELECT_NOW = `SELECT CAST(round(unixepoch('subsec') * 1000) AS INTEGER) AS now`
const SELECT_HEAD = `${SELECT_NOW}, version, clock FROM millrace_meta`
const UPDATE_CLOCK = 'UPDATE millrace_meta SET clock = ?'
const MOVE_LEASES = `UPDATE millrace_messages SET dueAt = dueAt + ?
  WHERE queue IN (SELECT id FROM millrace_queues) AND state = 2 AND dueAt IS NOT NULL`
/**
 * Shifts the cooldowns and the recent claim times of all message keys, after the clock has jumped back. `MOVE_GATES`
 * does the same for the queue-wide limits.
 */
const MOVE_KEY_QUEUES = `UPDATE millrace_lines SET restsUntil = restsUntil + ? * (restsUntil > 0),
  dueAt = dueAt + ?, starts = ${movedStarts('starts')} WHERE queue IN (SELECT id FROM millrace_queues)`
const MOVE_GATES = `UPDATE millrace_queues SET nextDueAt = 0, gate = json_set(gate,
  '$.restsUntil', (gate ->> 'restsUntil') + ?, '$.starts', json(${movedStarts("gate -> 'starts'")}))`

/**
 * The host's uptime when this process started. Uptime serves as a reference for clock jumps, because it never jumps and
 * is the same for all processes. It is read once, because fake timers may replace `hrtime` later.
 */
const UPTIME_ORIGIN = Number(process.hrtime.bigint()) / 1e6 - performance.now()

function movedStarts(starts: string): string {
  return `(SELECT json_group_array(value + ?) FROM json_each(${starts}))`
}

/** Changes with every commit of another connection. */
export function dataVersionOf(statements: Statements): unknown {
  return statements.row('PRAGMA data_version')?.[0]
}

export class Transaction {
  readonly statements: Statements
  /** Epoch milliseconds. */
  readonly now: number
  readonly #queues = new Map<string, SqliteQueue>()
  readonly #dataVersion: unknown
  #lastQueues: ReadonlyMap<string, SqliteQueue> | undefined

  /**
   * `last` is the previous committed transaction, on a connection that only the backend uses. Its cached queues are
   * reused if no other connection has written since.
   */
  constructor(statements: Statements, last?: Transaction) {
    this.statements = statements
    this.#dataVersion = dataVersionOf(statements)
    this.#lastQueues =
      last?.statements === statements && last.#dataVersion === this.#dataVersion ? last.#queues : undefined
    const uptime = Math.round(UPTIME_ORIGIN + performance.now())
    const [now, version, clock] = statements.row(SELECT_HEAD) as [number, number, number | null]
    // Check the version again, because another process may have upgraded the file since this process opened it.
    checkVersion(statements.database, version)
    this.now = now
    this.#followClock(clock, now - uptime)
  }

  get queues(): Iterable<SqliteQueue> {
    return this.#queues.values()
  }

  queue(name: string): SqliteQueue {
    const known = this.#queues.get(name)
    if (known) return known
    const queue = new SqliteQueue(
      name,
      this.now,
      this.statements,
      (other) => this.queue(other),
      this.#lastQueues?.get(name),
    )
    this.#queues.set(name, queue)
    return queue
  }

  /** Writes the rows of the queues that have changed. */
  save(): void {
    for (const queue of this.#queues.values()) queue.save()
    // Drop the reference, or each transaction would keep the whole chain of earlier ones in memory.
    this.#lastQueues = undefined
  }

  /**
   * Detects a jump of the host's clock, and shifts all leases by the same amount, so that no live claim expires.
   * `clock` is the current offset between the host's clock and its uptime, and `stored` is the offset in the file.
   *
   * A backward jump also shifts cooldowns and rate windows, which would otherwise block the queue for that long. A
   * forward jump does not, because the host may have been suspended, and then the time has really passed.
   *
   * The first process that notices the jump applies it. A newly started process only stores the new offset, because it
   * cannot tell a jump from a reboot.
   */
  #followClock(stored: number | null, clock: number): void {
    const { statements } = this
    // Only cache an offset that was read from the file. An offset that this transaction writes could be rolled back.
    if (stored !== null && Math.abs(clock - stored) <= CLOCK_TOLERANCE_MS) statements.clock = stored
    else {
      if (stored !== null && stored === statements.clock) {
        const ms = clock - stored
        statements.of(MOVE_LEASES).run(ms)
        if (ms < 0) {
          statements.of(MOVE_KEY_QUEUES).run(ms, ms, ms)
          statements.of(MOVE_GATES).run(ms, ms)
        }
      }
      // Discard the cached queues, because `MOVE_GATES` may have changed their rows.
      this.#lastQueues = undefined
      statements.of(UPDATE_CLOCK).run(clock)
    }
  }
}
