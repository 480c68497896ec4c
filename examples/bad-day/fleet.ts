/** Three worker processes, and their deploys. */
import { fork } from 'node:child_process'
import { once } from 'node:events'

const SIZE = 3

interface Worker {
  /** Fulfils at the worker's first report. */
  readonly reported: Promise<unknown>
  stop(): Promise<void>
}

export class Fleet {
  readonly program: URL | string
  readonly args: readonly string[]
  #workers: Worker[] = []

  constructor(program: URL | string, args: readonly string[]) {
    this.program = program
    this.args = args
  }

  /** Starts new workers. When they are ready, it stops the old ones. Until `patience` fulfils, it also waits for their first reports. */
  async deploy(patience?: Promise<unknown>): Promise<void> {
    const workers = await Promise.all(Array.from({ length: SIZE }, () => this.#startWorker()))
    await Promise.race([Promise.all(workers.map(({ reported }) => reported)), patience])
    await this.stop()
    this.#workers = workers
  }

  async stop(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.stop()))
  }

  async #startWorker(): Promise<Worker> {
    // Detached, so that a Ctrl-C reaches only the parent.
    const worker = fork(this.program, this.args, { detached: true })
    const exit = once(worker, 'exit').then(([code, signal]) => {
      if (code !== 0) throw new Error(`a worker has ended with ${code ?? signal}`)
    })
    await Promise.race([once(worker, 'message'), exit])
    return {
      reported: Promise.race([once(worker, 'message'), exit]),
      stop() {
        worker.kill('SIGTERM')
        return exit
      },
    }
  }
}
