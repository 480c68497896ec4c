/**
 * Sends hints to waiting consumers: at once after a commit of this process, and within {@link POLL_MS} after a commit
 * of another one. `file/log-watch.ts` mostly cuts that wait short.
 *
 * SQLite sends no notifications, but `data_version` changes with every commit of another connection
 * (https://sqlite.org/pragma.html#pragma_data_version). To read it takes about a microsecond and no lock. When it has
 * changed, this file compares the counters in the rows of the queues with those that it saw before.
 *
 * The poll also notices when the host has slept or its clock was set. Timers miss that time, so they would fire too
 * late.
 */
import { performance } from 'node:perf_hooks'
import { clearInterval, setInterval } from 'node:timers'
import { defer, finalize, type Observable } from 'rxjs'
import type { Hint } from '../../contract/driver/driver.ts'
import { HintBoard } from '../backend/hint-board.ts'
import { CLOCK_TOLERANCE_MS } from '../backend/store-clock.ts'
import { NEVER } from '../lifecycle/message.ts'
import type { Connection } from './connection.ts'
import type { Statements } from './database.ts'
import { asBackendError, asOutageIfPassing, isBusy } from './errors.ts'
import { LogWatch } from './file/log-watch.ts'
import { type QueueRow, SELECT_QUEUE } from './statements/queue-row.ts'
import { dataVersionOf, SELECT_NOW, type Transaction } from './transaction.ts'

const POLL_MS = 20

/** How many watched messages one poll reads. The next poll reads the others. */
const MAX_CHECKED = 500
/** The number of watched messages up to which all are read after each commit. */
const FEW_WATCHED = 10

/** Selects the claims whose cancel was requested, and those that a retry has ended since a count of `cancels`. */
const CANCELLED_CLAIMS = `SELECT id FROM millrace_messages
  WHERE queue = ? AND state = 2 AND dueAt IS NOT NULL AND isCancelRequested = 1
  UNION ALL SELECT id FROM millrace_reclaims WHERE queue = ? AND cancels > ?`
const PENDING = 'SELECT 1 FROM millrace_messages WHERE queue = ? AND id = ? AND state < 3'

interface Board extends HintBoard {
  /** The row of the queue at the last hint. */
  seen?: Readonly<QueueRow>
  /** How many of the first ids in `watched` may have ended in another process. */
  unchecked?: number
}

export class SqliteHints {
  readonly connection: Connection
  readonly busyTimeoutMs: number
  readonly #boards = new Map<string, Board>()
  readonly #logWatch = new LogWatch(() => this.#lookEarly())
  #timer: NodeJS.Timeout | undefined
  /** The last `data_version`, and its connection: versions of two connections cannot be compared. */
  #last: { readonly statements: Statements; readonly version: unknown } | undefined
  #isDown = false
  /** A lock is an outage only after `busyTimeoutMs`. */
  #failsSince: number | undefined
  /** How far the clock of the host was ahead of that of the timers, at the last commit or poll. */
  #clockOffset: number | undefined

  constructor(connection: Connection, busyTimeoutMs: number) {
    this.connection = connection
    this.busyTimeoutMs = busyTimeoutMs
  }

  /** The hints of a queue. While there is a subscriber, a timer polls the file and keeps the process alive. */
  of(queue: string): Observable<Hint> {
    return defer(() => {
      this.#timer ??= setInterval(() => this.#poll(), POLL_MS)
      return this.#boardOf(queue).hints.pipe(finalize(() => this.#removeUnused()))
    })
  }

  watchedIn(queue: string): Set<string> {
    return this.#boardOf(queue).watched
  }

  /** Publishes what a transaction of this process has changed. */
  publish({ queues, now, statements }: Transaction): void {
    this.#followClock(now)
    for (const { name, changes, counters, loaded } of queues) {
      const board = this.#boards.get(name)
      if (!board) continue
      if (board.seen !== loaded) this.#publishOthers(board, loaded, statements)
      board.seen = counters
      board.publish(changes, now)
    }
  }

  #boardOf(queue: string): Board {
    return this.#boards.getOrInsertComputed(queue, () => new HintBoard())
  }

  #removeUnused(): void {
    for (const [queue, { hints }] of this.#boards) if (!hints.observed) this.#boards.delete(queue)
    if (this.#boards.size > 0) return
    this.#logWatch.stop()
    clearInterval(this.#timer)
    this.#timer = undefined
    this.#failsSince = undefined
  }

  #poll(): void {
    try {
      this.connection.checkFiles()
      const statements = this.connection.open()
      if (this.#last?.statements !== statements) this.#logWatch.stop()
      this.#logWatch.onPoll(this.connection.logPath)
      this.#readChanges(statements)
      for (const board of this.#boards.values()) checkWatched(board, statements)
      this.#followClock(statements.row(SELECT_NOW)?.[0] as number)
      if (this.#isDown) this.#publishToAll({ kind: 'up' })
      this.#isDown = false
      this.#failsSince = undefined
    } catch (error) {
      this.#failsSince ??= performance.now()
      if (isBusy(error) && performance.now() - this.#failsSince < this.busyTimeoutMs) return
      const reason = asBackendError(error, this.connection.target.path)
      // A file that has never worked is a mistake in the setup, and not an outage.
      const hasWorked = this.#clockOffset !== undefined
      if (!this.#isDown) this.#publishToAll({ kind: 'down', error: hasWorked ? asOutageIfPassing(reason) : reason })
      this.#isDown = true
    }
  }

  /**
   * Looks for changes before the next poll, and returns whether another connection has committed. Leaves errors to that
   * poll.
   */
  #lookEarly(): boolean {
    try {
      const statements = this.#last?.statements
      if (!statements || !this.#readChanges(statements)) return false
      for (const board of this.#boards.values()) if (board.watched.size <= FEW_WATCHED) checkWatched(board, statements)
    } catch {}
    return true
  }

  /** Publishes the hints for the commits of other connections. Returns whether the file has changed. */
  #readChanges(statements: Statements): boolean {
    const version = dataVersionOf(statements)
    // The owner of a shared database writes on this connection, which does not change the version.
    const isSame = this.#last?.statements === statements && this.#last.version === version
    if (!isSame || this.connection.target.shared) this.#readRows(statements)
    this.#last = { statements, version }
    return !isSame
  }

  #followClock(now: number): void {
    const before = this.#clockOffset
    this.#clockOffset = now - performance.now()
    if (before !== undefined && this.#clockOffset - before > CLOCK_TOLERANCE_MS)
      this.#publishToAll({ kind: 'due', inMs: 0 })
  }

  #readRows(statements: Statements): void {
    for (const [queue, board] of [...this.#boards]) {
      const row = statements.of(SELECT_QUEUE).get(queue) as QueueRow | undefined
      if (row) this.#publishOthers(board, row, statements)
      // Another process has removed the queue.
      else if (board.seen) board.publish({ isReady: true, dueAt: NEVER, cancelled: [], ended: [...board.watched] }, 0)
    }
  }

  /** Publishes the changes of other processes since the last hint. */
  #publishOthers(board: Board, row: Readonly<QueueRow>, statements: Statements): void {
    const { seen } = board
    board.seen = row
    const isCancelled = row.cancels !== seen?.cancels
    const cancelled = isCancelled ? statements.rows(CANCELLED_CLAIMS, row.id, row.id, seen?.cancels ?? 0) : []
    if (row.generation !== seen?.generation || endingsIn(row) !== endingsIn(seen)) board.unchecked = board.watched.size
    const isReady = row.wakes !== seen?.wakes || row.generation !== seen.generation
    const changes = { isReady, cancelled: cancelled.map(([id]) => id as string) }
    board.publish({ ...changes, dueAt: NEVER, ended: [] }, 0)
  }

  #publishToAll(hint: Hint): void {
    for (const { hints } of [...this.#boards.values()]) hints.next(hint)
  }
}

function endingsIn({ ends, deaths, purged, dropped, cancelled, expired }: QueueRow): number {
  return ends + deaths + purged + dropped + cancelled + expired
}

/** Reads some of the watched messages, and publishes those that have ended. The others move to the end of `watched`. */
function checkWatched(board: Board, statements: Statements): void {
  const { watched, seen, unchecked = 0 } = board
  if (unchecked === 0 || !seen) return
  const ids = [...watched].slice(0, Math.min(unchecked, MAX_CHECKED))
  board.unchecked = Math.max(0, unchecked - MAX_CHECKED)
  const ended = ids.filter((id) => !statements.of(PENDING).get(seen.id, id))
  for (const id of ids) if (watched.delete(id)) watched.add(id)
  board.publish({ isReady: false, dueAt: NEVER, cancelled: [], ended }, 0)
}
