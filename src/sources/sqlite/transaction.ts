/**
 * One transaction: its time, and the queues that it changes. After a rollback the object is thrown away, so an operation can
 * run again in a new one.
 */
import { performance } from 'node:perf_hooks'
import { CLOCK_TOLERANCE_MS } from '../backend/store-clock.ts'
import type { Statements } from './database.ts'
import { checkVersion } from './schema.ts'
import { SqliteQueue } from './statements/sqlite-queue.ts'

/**
 * Reads the clock of the host, which is the same for all processes that share the file. SQLite reads it, so a process
 * with a fake `Date` ends no lease of the others.
 */
export const SELECT_NOW = `SELECT CAST(round(unixepoch('subsec') * 1000) AS INTEGER) AS now`
const SELECT_HEAD = `${SELECT_NOW}, version, clock FROM millrace_meta`
const UPDATE_CLOCK = 'UPDATE millrace_meta SET clock = ?'
const MOVE_LEASES = `UPDATE millrace_messages SET dueAt = dueAt + ?
  WHERE queue IN (SELECT id FROM millrace_queues) AND state = 2 AND dueAt IS NOT NULL`
/** The cooldowns and the starts in `lifecycle/gate.ts`. */
const MOVE_KEY_QUEUES = `UPDATE millrace_lines SET restsUntil = restsUntil + ? * (restsUntil > 0),
  dueAt = dueAt + ?, starts = ${movedStarts('starts')} WHERE queue IN (SELECT id FROM millrace_queues)`
const MOVE_GATES = `UPDATE millrace_queues SET nextDueAt = 0, gate = json_set(gate,
  '$.restsUntil', (gate ->> 'restsUntil') + ?, '$.starts', json(${movedStarts("gate -> 'starts'")}))`

/**
 * The uptime of the host when this process began. Uptime never jumps, and is the same for all processes until the host restarts.
 * Read once, because fake timers may replace `hrtime` later.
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

  /** `last` is the last commit on a connection that no other code uses. If no other connection has written since, its queues are up to date. */
  constructor(statements: Statements, last?: Transaction) {
    this.statements = statements
    this.#dataVersion = dataVersionOf(statements)
    this.#lastQueues =
      last?.statements === statements && last.#dataVersion === this.#dataVersion ? last.#queues : undefined
    const uptime = Math.round(UPTIME_ORIGIN + performance.now())
    const [now, version, clock] = statements.row(SELECT_HEAD) as [number, number, number | null]
    // Another process may have changed the tables since this one opened them.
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
    // Otherwise each transaction would keep all earlier ones in memory.
    this.#lastQueues = undefined
  }

  /**
   * If the clock has jumped, moves the ends of all leases by the same time, so that no live claim expires. A jump back moves
   * cooldowns and the starts that count for a rate too, or it would close a queue for that long. A jump forward does not,
   * because after a sleep of the host that time has really passed.
   *
   * The first process that notices the jump does this. A process that has just started does not, because for it a
   * restart of the host looks the same.
   */
  #followClock(stored: number | null, clock: number): void {
    const { statements } = this
    // Remember the clock only when it was read from the file, because this transaction may be rolled back.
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
      // `MOVE_GATES` may have changed the rows of the queues.
      this.#lastQueues = undefined
      statements.of(UPDATE_CLOCK).run(clock)
    }
  }
}
