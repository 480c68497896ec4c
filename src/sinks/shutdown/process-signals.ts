/**
 * Turns SIGTERM and SIGINT into two abort signals.
 *
 *     listening ──a signal──▶ stopping ──the user's second signal──▶ killed, and Node gets the third
 *
 * Two kinds of second signals do not come from the user, and change nothing:
 *
 * - An *echo*. Under npm or tsx, one Ctrl-C arrives twice: from the terminal, and from the parent process.
 * - A *resend*. After its own clean-up, a framework such as Nest removes its listener, and sends the signal again to end the process.
 */
import { REAL_CLOCK, sleep } from '../../contract/runtime/clock.ts'

const NAMES = ['SIGTERM', 'SIGINT'] as const
const ECHO_MS = 500
/** The time for the program's clean-up, after a signal that may be an echo or a resend. */
const CLEAN_UP_MS = 10_000
/** Marks our listeners, also for a second copy of the package. */
const OURS = Symbol.for('millrace.signal-listener')

type Name = (typeof NAMES)[number]

export class ProcessSignals {
  readonly #stop = new AbortController()
  readonly #kill = new AbortController()
  readonly signal: AbortSignal = this.#stop.signal
  readonly killSignal: AbortSignal = this.#kill.signal
  readonly #listener = Object.assign((name: Name = 'SIGTERM', number?: number) => this.#onSignal(name, number), {
    [OURS]: true,
  })
  #first: { readonly name: Name; readonly echoEndsAt: number; readonly isReal: boolean } | undefined
  #otherListeners = 0
  #hadOtherListener = countOtherListeners('SIGINT') > 0
  #isReleased = false
  #echoEnded: Promise<void> | undefined

  constructor() {
    for (const name of NAMES) process.on(name, this.#listener)
  }

  /** The operating system has sent a signal. After the `process.emit('SIGTERM')` of a test, the process is meant to go on. */
  get shouldExit(): boolean {
    return this.#first?.isReal ?? false
  }

  get echoLeftMs(): number {
    const first = this.#first
    return first?.name === 'SIGINT' && first.isReal ? Math.max(0, first.echoEndsAt - REAL_CLOCK.now()) : 0
  }

  /**
   * Fulfils when no echo of a Ctrl-C can come any more. Node tells a listener no sender, so until then a program cannot exit by a signal
   * to itself: that signal would count as the echo.
   */
  waitForEcho(): Promise<void> | undefined {
    if (this.echoLeftMs === 0) return this.#echoEnded
    this.#echoEnded ??= sleep(REAL_CLOCK, this.echoLeftMs).then(() => {
      this.#echoEnded = undefined
      if (this.#isReleased) this.#stopListening()
    })
    return this.#echoEnded
  }

  /** Gives the signals back to Node. After a Ctrl-C, SIGINT follows when the echo is over, because the echo would kill the clean-up. */
  release(): void {
    this.#isReleased = true
    process.off('SIGTERM', this.#listener)
    if (!this.waitForEcho()) this.#stopListening()
  }

  #onSignal(name: Name, number: number | undefined): void {
    const now = REAL_CLOCK.now()
    this.#first ??= { name, echoEndsAt: now + ECHO_MS, isReal: number !== undefined }
    const first = this.#first
    const isResend = name === first.name && countOtherListeners(name) < this.#otherListeners
    this.#hadOtherListener ||= countOtherListeners('SIGINT') > 0
    // Counts after all listeners have run, so that a `process.once` does not look like a framework.
    REAL_CLOCK.afterMicrotasks(() => {
      this.#otherListeners = countOtherListeners(first.name)
    })
    if (this.#isReleased) void this.#passOn(isResend)
    else if (isResend || now < first.echoEndsAt) this.#stop.abort()
    else {
      this.#stopListening()
      this.#kill.abort()
    }
  }

  /**
   * A listener that does not wait for the worker may resend a Ctrl-C while we only wait for the echo. That signal must still end the
   * process. After a `process.once`, a resend looks like an echo, so the program first gets time for its clean-up.
   */
  async #passOn(isResend: boolean): Promise<void> {
    if (!this.#hadOtherListener) return
    await this.#echoEnded
    await sleep(REAL_CLOCK, isResend ? 0 : CLEAN_UP_MS, { unref: !isResend })
    if (process.listenerCount('SIGINT') === 0) process.kill(process.pid, 'SIGINT')
  }

  #stopListening(): void {
    for (const name of NAMES) process.off(name, this.#listener)
  }
}

function countOtherListeners(name: Name): number {
  return process.listeners(name).filter((listener) => !(OURS in listener)).length
}
