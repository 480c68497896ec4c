/**
 * Converts SIGTERM and SIGINT into two `AbortSignal`s, for `runWorker` and `gracefulShutdown()`. The first process
 * signal aborts `signal`, which starts a graceful shutdown. The second aborts `killSignal`, and removes the listeners,
 * so that a third ends the process.
 *
 * Two kinds of repeated signal do not come from the user, and so do not count as the second:
 *
 * - An *echo*. Under npm or tsx, one Ctrl-C arrives twice: from the terminal, and from the parent process.
 * - A *resend*. After its own clean-up, a framework such as Nest removes its listener, and sends the signal again to
 *   end the process.
 */
import { REAL_CLOCK, sleep } from '../../contract/runtime/clock.ts'

const NAMES = ['SIGTERM', 'SIGINT'] as const
const ECHO_MS = 500
/**
 * How long the program gets for its own clean-up before `#passOn` raises a swallowed SIGINT again. The delay applies if
 * that SIGINT may have been only a duplicate of the first Ctrl-C, as npm and tsx send.
 */
const CLEAN_UP_MS = 10_000
/**
 * Marks Millrace's signal listeners. It is a global symbol, so that a second copy of the package recognises them too.
 */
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

  /**
   * Whether the first signal came from the operating system. It is false for a test's `process.emit('SIGTERM')`, after
   * which the process should keep running.
   */
  get shouldExit(): boolean {
    return this.#first?.isReal ?? false
  }

  get echoLeftMs(): number {
    const first = this.#first
    return first?.name === 'SIGINT' && first.isReal ? Math.max(0, first.echoEndsAt - REAL_CLOCK.now()) : 0
  }

  /**
   * Resolves when no duplicate (echo) of a Ctrl-C can arrive any more. Under npm or tsx, one Ctrl-C is delivered twice.
   * Node does not tell a listener who sent a signal. So until then, a program could not exit by sending itself SIGINT,
   * because that would be mistaken for the echo.
   */
  waitForEcho(): Promise<void> | undefined {
    if (this.echoLeftMs === 0) return this.#echoEnded
    this.#echoEnded ??= sleep(REAL_CLOCK, this.echoLeftMs).then(() => {
      this.#echoEnded = undefined
      if (this.#isReleased) this.#stopListening()
    })
    return this.#echoEnded
  }

  /**
   * Removes the listeners, which restores Node's default exit on a signal. After a Ctrl-C, the SIGINT listener stays
   * for a moment, because npm and tsx deliver the signal twice, and the duplicate would kill the process during its
   * clean-up.
   */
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
    // Count the other listeners only after they have all run. A `process.once` listener has removed itself by then, so
    // it is not mistaken for a framework that removes its listener to resend the signal.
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
   * Raises a SIGINT again that arrived after `release()`, when our listener was only still there to ignore a duplicate
   * of the first Ctrl-C. A framework may have sent this signal after its clean-up, to end the process, and we must not
   * swallow it. Does nothing if the program had no SIGINT listener of its own, or still has one.
   *
   * If the program used a `process.once` listener, the two cases cannot be told apart. The program then first gets
   * `CLEAN_UP_MS` for its clean-up.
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
