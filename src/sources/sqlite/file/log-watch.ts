/**
 * Notices a commit of another process before the next poll does, because the operating system reports each write to the log.
 *
 * The watch only saves time. Where it fails or reports nothing, the poll remains. The log is the one file that is safe to watch:
 * macOS opens a watched file, and to close the database or its index would drop SQLite's locks.
 */
import { type FSWatcher, watch } from 'node:fs'
import { clearTimeout, setTimeout } from 'node:timers'

/** A commit shows only after its sync. So looks follow a write with pauses that double up to this one. */
const MAX_PAUSE_MS = 8
/** With more reports between two polls, the watch would slow down a busy process. It then stops for `COOLDOWN_POLLS`. */
const MAX_REPORTS = 50
const COOLDOWN_POLLS = 25

export class LogWatch {
  readonly look: () => boolean
  #watcher: FSWatcher | undefined
  #timer: NodeJS.Timeout | undefined
  #reports = 0
  #pollsToSkip = 0

  /** `look` returns whether it has found a commit. */
  constructor(look: () => boolean) {
    this.look = look
  }

  /** Starts the watch, unless it runs or cools down. */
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
