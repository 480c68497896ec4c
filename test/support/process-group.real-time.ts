import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process'
import { once } from 'node:events'
import type { TestContext } from 'vitest'
import { until } from './wait.ts'

/** A command and its children, as a terminal runs them. All are killed when the test ends. */
export class ProcessGroup {
  readonly leader: ChildProcess
  /** Fulfils with the leader's exit code or signal, when all processes have closed their output. */
  readonly ended: Promise<number | NodeJS.Signals>
  /** Both stdout and stderr. */
  output = ''
  #hasEnded = false

  constructor(test: TestContext, [command = '', ...args]: readonly string[], options: SpawnOptions) {
    this.leader = spawn(command, args, { ...options, detached: true, stdio: ['ignore', 'pipe', 'pipe'] })
    for (const stream of [this.leader.stdout, this.leader.stderr]) stream?.on('data', (text) => (this.output += text))
    this.ended = once(this.leader, 'close').then(([code, signal]) => {
      this.#hasEnded = true
      return signal ?? code
    })
    test.onTestFinished(() => this.signalAll('SIGKILL'))
  }

  /** With SIGINT, this is a Ctrl-C. */
  signalAll(signal: NodeJS.Signals): void {
    if (!this.#hasEnded && this.leader.pid) process.kill(-this.leader.pid, signal)
  }

  /** Waits until the output matches, and fulfils with the match. Rejects if the processes end before. */
  async hear(pattern: RegExp): Promise<string> {
    await until(`the output matches ${pattern}`, () => this.#hasEnded || pattern.test(this.output))
    const [match] = pattern.exec(this.output) ?? []
    if (match === undefined) throw new Error(`ended with ${await this.ended} before ${pattern}: ${this.output}`)
    return match
  }
}
