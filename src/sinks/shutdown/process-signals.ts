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
import { REAL_CLOCK } from '../../contract/clock.js'

const NAMES = ['SIGTERM', 'SIGINT'] as const
const ECHO_MS = 500
/** After the last worker, an echo still ends the process, but this much later. */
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
  #isReleased = false

  constructor() {
    for (const name of NAMES) process.on(name, this.#listener)
  }

  /** The operating system has sent a signal. After the `process.emit('SIGTERM')` of a test, the process is meant to go on. */
  get shouldExit(): boolean {
    return this.#first?.isReal ?? false
  }

  /** Gives the signals back to Node. After a Ctrl-C it first waits for the echo, which would kill the program's clean-up. */
  release(): void {
    this.#isReleased = true
    process.off('SIGTERM', this.#listener)
    const echoMs = this.#first?.name === 'SIGINT' && this.shouldExit ? this.#first.echoEndsAt - REAL_CLOCK.now() : 0
    if (echoMs <= 0) return this.#stopListening()
    const end = (): void => {
      stopWatching()
      this.#stopListening()
    }
    const stopWatching = beforeOwnSignal(end)
    REAL_CLOCK.after(echoMs, end, { unref: true })
  }

  #onSignal(name: Name, number: number | undefined): void {
    const now = REAL_CLOCK.now()
    this.#first ??= { name, echoEndsAt: now + ECHO_MS, isReal: number !== undefined }
    const first = this.#first
    const isResend = name === first.name && countOtherListeners(name) < this.#otherListeners
    // Counts after all listeners have run, so that a `process.once` does not look like a framework.
    REAL_CLOCK.afterMicrotasks(() => {
      this.#otherListeners = countOtherListeners(first.name)
    })
    if (this.#isReleased) passOnLater(name)
    else if (isResend || now < first.echoEndsAt) this.#stop.abort()
    else {
      this.#stopListening()
      this.#kill.abort()
    }
  }

  #stopListening(): void {
    for (const name of NAMES) process.off(name, this.#listener)
  }
}

/** A program may exit by a signal to itself. Node tells a listener no sender, so only the call shows that such a signal is no echo. */
function beforeOwnSignal(notify: () => void): () => void {
  const { kill } = process
  const watched: typeof kill = (pid, signal) => {
    if (pid === process.pid) notify()
    return kill.call(process, pid, signal)
  }
  process.kill = watched
  return () => {
    if (process.kill === watched) process.kill = kill
  }
}

function passOnLater(name: Name): void {
  const send = () => process.listenerCount(name) === 0 && process.kill(process.pid, name)
  REAL_CLOCK.after(CLEAN_UP_MS, send, { unref: true })
}

function countOtherListeners(name: Name): number {
  return process.listeners(name).filter((listener) => !(OURS in listener)).length
}
