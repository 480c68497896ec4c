import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process'
import { once } from 'node:events'
import { onTestFinished } from 'vitest'

/** The flag of Node that keeps a stall of the machine from ending the time limits of a program. */
export const STEADY = `--import=${new URL('children/steady-timers.js', import.meta.url)}`

/** A child process that sends messages to the test. It is killed when the test ends. */
export class Child<Said> {
  readonly process: ChildProcess
  /** The messages so far. */
  readonly said: Said[] = []
  #waiting: (() => void)[] = []
  #err = ''
  /** Set at `close` and not at `exit`, because the last messages may come between the two. */
  #hasEnded = false
  readonly #ended: Promise<number | NodeJS.Signals | null>

  constructor(program: string, args: readonly string[] = [], run: readonly string[] = [process.execPath]) {
    const [command, ...before] = run
    const options: SpawnOptions = { stdio: ['ignore', 'inherit', 'pipe', 'ipc'] }
    this.process = spawn(command as string, [...before, program, ...args], options)
    onTestFinished(() => void this.process.kill('SIGKILL'))
    this.process.stderr?.on('data', (chunk) => (this.#err += chunk))
    this.process.on('message', (message) => {
      this.said.push(message as Said)
      this.#wake()
    })
    this.#ended = once(this.process, 'close').then(([code, signal]) => {
      this.#hasEnded = true
      this.#wake()
      return signal ?? code
    })
  }

  tell(message: unknown): void {
    this.process.send?.(message as object)
  }

  /** Waits for the first message that fits. Rejects when the program ends before. */
  async hear<S extends Said>(fits: (said: Said) => said is S): Promise<S>
  async hear(fits?: (said: Said) => boolean): Promise<Said>
  async hear(fits: (said: Said) => boolean = () => true): Promise<Said> {
    for (;;) {
      const found = this.said.find(fits)
      if (found !== undefined) return found
      if (this.#hasEnded) throw new Error(`ended (${await this.#ended}): ${this.#err}`)
      await new Promise<void>((resolve) => this.#waiting.push(resolve))
    }
  }

  /** Fulfils when the program has ended with the code 0. Otherwise rejects with its stderr. */
  async end(): Promise<void> {
    const code = await this.#ended
    if (code !== 0) throw new Error(`ended with ${code}: ${this.#err}`)
  }

  /** Kills the process, as `kill -9` does. Fulfils when it has exited. */
  async kill(): Promise<void> {
    this.process.kill('SIGKILL')
    await this.#ended
  }

  #wake(): void {
    for (const resume of this.#waiting.splice(0)) resume()
  }
}
