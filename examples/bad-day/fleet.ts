/** Three worker processes, and their deploys. */
import { fork } from 'node:child_process'
import { once } from 'node:events'

const SIZE = 3

export class Fleet {
  #stops: (() => Promise<void>)[] = []

  constructor(
    readonly program: URL | string,
    readonly args: readonly string[],
    /** The message with which a new worker takes over from the old ones. */
    readonly takeover: 'ready' | 'reported',
  ) {}

  /** Starts new workers. When they have taken over, it stops the old ones. */
  async deploy(): Promise<void> {
    const awaited = this.#stops.length > 0 ? this.takeover : 'ready'
    const stops = await Promise.all(Array.from({ length: SIZE }, () => this.#startWorker(awaited)))
    await this.stop()
    this.#stops = stops
  }

  async stop(): Promise<void> {
    await Promise.all(this.#stops.map((stop) => stop()))
  }

  async #startWorker(awaited: string): Promise<() => Promise<void>> {
    // Detached, so that a Ctrl-C reaches only the parent.
    const worker = fork(this.program, this.args, { detached: true })
    const exit = once(worker, 'exit').then(([code, signal]) => {
      if (code !== 0) throw new Error(`a worker has ended with ${code ?? signal}`)
    })
    const sent = new Promise((resolve) => worker.on('message', (message) => message === awaited && resolve(message)))
    await Promise.race([sent, exit])
    return () => {
      worker.kill('SIGTERM')
      return exit
    }
  }
}
