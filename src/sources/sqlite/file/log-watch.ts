/**
 * Watches the write-ahead log with `fs.watch`, so that `SqliteHints` notices another process's commit before its next
 * poll. This only reduces latency: if the watch fails, polling still finds every commit.
 *
 * The log is the only file that is safe to watch. On macOS a watch opens the file, and closing a descriptor of the
 * database or the `-shm` file would release SQLite's locks.
 */
import { type FSWatcher, watch } from 'node:fs'
import { clearTimeout, setTimeout } from 'node:timers'

/**
 * A commit becomes visible only after it is synced to disk, some time after `fs.watch` reports the write. So the check
 * for new commits is repeated, with pauses that double up to this value.
 */
const MAX_PAUSE_MS = 8
/**
 * The maximum number of watch events between two polls. More would slow down a busy process, so the watch then stops
 * for `COOLDOWN_POLLS` polls.
 */
const MAX_REPORTS = 50
const COOLDOWN_POLLS = 25

export class LogWatch {
  readonly look: () => boolean
  #watcher: FSWatcher | undefined
  #timer: NodeJS.Timeout | undefined
  #reports = 0
  #pollsToSkip = 0

  /** `look` checks the database for a new commit, and returns whether it found one. */
  constructor(look: () => boolean) {
    this.look = look
  }

  /** Called at each poll. Starts the watch, unless it is already running or is in its cooldown. */
  onPoll(logPath: string | undefined): void {
    this.#reports = 0
    this.#pollsToSkip -= 1
    if (this.#watcher || this.#pollsToSkip > 0 || logPath === undefined) return
    try {
      this.#watcher = watch(logPath, { persistent: false }, () => this.#onReport()).on('error', () => this.#coolDown())
    } catch {
      this.#coolDown()
    }
  }

  stop(): void {
    clearTimeout(this.#timer)
    this.#watcher?.close()
    this.#watcher = undefined
  }

  #onReport(): void {
    this.#reports += 1
    if (this.#reports > MAX_REPORTS) this.#coolDown()
    else this.#lookUntilFound(1)
  }

  #lookUntilFound(pauseMs: number): void {
    clearTimeout(this.#timer)
    if (this.look() || pauseMs > MAX_PAUSE_MS) return
    this.#timer = setTimeout(() => this.#lookUntilFound(2 * pauseMs), pauseMs)
  }

  #coolDown(): void {
    this.stop()
    this.#pollsToSkip = COOLDOWN_POLLS
  }
}
