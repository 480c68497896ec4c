/** Three worker processes, and their deploys. */
import { fork } from 'node:child_process'
import { once } from 'node:events'

const SIZE = 3

export class Fleet {
  #stops: (() => Promise<void>)[] = []

  constructor(
    readonly program: URL | string,
    readonly args: readonly string[],
  ) {}

  /** Starts new workers. When they are ready, it stops the old ones. */
  async deploy(): Promise<void> {
    const stops = await Promise.all(Array.from({ length: SIZE }, () => this.#startWorker()))
    await this.stop()
    this.#stops = stops
  }

  async stop(): Promise<void> {
    await Promise.all(this.#stops.map((stop) => stop()))
  }

  async #startWorker(): Promise<() => Promise<void>> {
    // Detached, so that a Ctrl-C reaches only the parent.
    const worker = fork(this.program, this.args, { detached: true })
    const exit = once(worker, 'exit').then(([code, signal]) => {
      if (code !== 0) throw new Error(`a worker has ended with ${code ?? signal}`)
    })
    await Promise.race([once(worker, 'message'), exit])
    return () => {
      worker.kill('SIGTERM')
      return exit
    }
  }
}
