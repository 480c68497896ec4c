/**
 * Wakes waiting consumers when a SQLite queue changes. The wake-up events are called *hints*. `SqliteBackend` reports
 * its own commits here immediately. Commits of other processes are found by polling every {@link POLL_MS}, or sooner
 * through `file/log-watch.ts`.
 *
 * SQLite has no notifications, but `data_version` changes with every commit of another connection
 * (https://sqlite.org/pragma.html#pragma_data_version). Reading it takes about a microsecond and no lock. When it has
 * changed, the counters in each queue's row are compared with their previous values.
 *
 * The poll also detects that the host was suspended or its clock was set forward. Delayed messages may then be due, but
 * the consumers' timers have missed that time and would fire too late, so the poll wakes the consumers.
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

/**
 * Code in this process can wait for a message to finish. One poll checks at most this many such messages of each queue,
 * and later polls check the rest.
 */
const MAX_CHECKED = 500
/**
 * If code is waiting for at most this many messages of a queue to finish, they are checked as soon as `fs.watch`
 * reports a commit, and not only at the next poll.
 */
const FEW_WATCHED = 10

/**
 * Selects the claimed messages whose cancellation was requested, and those whose claim `queue.retry()` has revoked. For
 * the latter, it only returns the revocations after the given value of the queue's counter `cancels`.
 */
const CANCELLED_CLAIMS = `SELECT id FROM millrace_messages
  WHERE queue = ? AND state = 2 AND dueAt IS NOT NULL AND isCancelRequested = 1
  UNION ALL SELECT id FROM millrace_reclaims WHERE queue = ? AND cancels > ?`
const PENDING = 'SELECT 1 FROM millrace_messages WHERE queue = ? AND id = ? AND state < 3'

interface Board extends HintBoard {
  /**
   * The queue's row in `millrace_queues`, as it was when its consumers were last woken. Changes are detected by
   * comparing with it.
   */
  seen?: Readonly<QueueRow>
  /**
   * How many ids at the start of `watched` (the messages whose result is awaited) still need checking, because another
   * process may have finished them.
   */
  unchecked?: number
}

export class SqliteHints {
  readonly connection: Connection
  readonly busyTimeoutMs: number
  readonly #boards = new Map<string, Board>()
  readonly #logWatch = new LogWatch(() => this.#lookEarly())
  #timer: NodeJS.Timeout | undefined
  /** The last `data_version` and the connection that read it. Values from different connections cannot be compared. */
  #last: { readonly statements: Statements; readonly version: unknown } | undefined
  #isDown = false
  /** When the polls started failing. A locked file is only reported as an outage after `busyTimeoutMs`. */
  #failsSince: number | undefined
  /** The difference between the host's clock and the monotonic clock, at the last commit or poll. */
  #clockOffset: number | undefined

  constructor(connection: Connection, busyTimeoutMs: number) {
    this.connection = connection
    this.busyTimeoutMs = busyTimeoutMs
  }

  /**
   * Returns the events that wake a queue's consumers. While there is a subscriber, a timer polls the file and keeps the
   * process alive.
   */
  of(queue: string): Observable<Hint> {
    return defer(() => {
      this.#timer ??= setInterval(() => this.#poll(), POLL_MS)
      return this.#boardOf(queue).hints.pipe(finalize(() => this.#removeUnused()))
    })
  }

  watchedIn(queue: string): Set<string> {
    return this.#boardOf(queue).watched
  }

  /** Wakes the consumers in this process after one of its own transactions has committed. */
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
      // If the file has never worked, report the error as it is. It is then a configuration mistake, and should not be
      // waited out as an outage.
      const hasWorked = this.#clockOffset !== undefined
      if (!this.#isDown) this.#publishToAll({ kind: 'down', error: hasWorked ? asOutageIfPassing(reason) : reason })
      this.#isDown = true
    }
  }

  /**
   * Checks for changes ahead of the next poll, and returns whether another connection has committed. After an error it
   * also returns `true`, so that `LogWatch` does not repeat the check. Reporting the error is left to the poll.
   */
  #lookEarly(): boolean {
    try {
      const statements = this.#last?.statements
      if (!statements || !this.#readChanges(statements)) return false
      for (const board of this.#boards.values()) if (board.watched.size <= FEW_WATCHED) checkWatched(board, statements)
    } catch {}
    return true
  }

  /** Wakes the consumers if another connection has committed changes. Returns whether the file has changed. */
  #readChanges(statements: Statements): boolean {
    const version = dataVersionOf(statements)
    // Always read the rows of a shared in-memory database. The user writes through this same connection, which does not
    // change `data_version`.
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
      // The row is gone, so another process has removed the queue. Wake everyone who waits for it.
      else if (board.seen) board.publish({ isReady: true, dueAt: NEVER, cancelled: [], ended: [...board.watched] }, 0)
    }
  }

  /** Wakes the consumers for whatever other processes have changed since the queue's row was last seen. */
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

/**
 * Checks a batch of the messages whose result is awaited, and wakes the waiting code for those that have finished. The
 * unfinished ones move to the end of `watched`, so that the next batch checks different messages.
 */
function checkWatched(board: Board, statements: Statements): void {
  const { watched, seen, unchecked = 0 } = board
  if (unchecked === 0 || !seen) return
  const ids = [...watched].slice(0, Math.min(unchecked, MAX_CHECKED))
  board.unchecked = Math.max(0, unchecked - MAX_CHECKED)
  const ended = ids.filter((id) => !statements.of(PENDING).get(seen.id, id))
  for (const id of ids) if (watched.delete(id)) watched.add(id)
  board.publish({ isReady: false, dueAt: NEVER, cancelled: [], ended }, 0)
}
