/**
 * The player of each search that has workers beside a failing service. It has a store, and starts, stops and kills the processes that
 * use it. A search brings its queues, its program, and a director who sends the messages.
 */
import type { Backend } from 'millrace'
import type { Random } from '../../../support/random.ts'
import { Link, type Network, RELIABLE, simulatedStore } from '../network.ts'
import { Process, world } from '../world.ts'

/** The program of a worker. A stop aborts its signal. Its process then exits when it has ended, so no timer can finish the stop later. */
export type Main<Opened> = (opened: Opened, signal: AbortSignal, place: number) => Promise<unknown>

export interface Worker {
  /** Fulfils when the process has exited or was killed. */
  untilExit(): Promise<void>
  /** Fulfils at the exit. */
  stop(): Promise<void>
  kill(): void
}

interface Terms {
  /** Ends the play before its director has. */
  isTooLong?(): boolean
  /** Gets each error that nobody handles. Without it, such an error ends the search. */
  onCrash?(error: unknown): void
}

/** A new worker takes the name of the one that it replaces. */
export function workerName(place: number): string {
  return `worker-${place + 1}.example`
}

export class Fleet<Opened> {
  readonly random: Random
  readonly open: (backend: Link) => Opened
  readonly network: Partial<Network>
  readonly store: Backend
  /** Those of the last deploy. */
  workers: Worker[] = []

  /** Begins a new play, and so drops the timers of the last. `open` makes the queues of one process. */
  constructor(random: Random, open: (backend: Link) => Opened, network: Partial<Network> = {}) {
    this.random = random
    this.open = open
    this.network = network
    world.reset()
    this.store = simulatedStore()
  }

  /** Runs the director outside of all workers. Resolves to whether it has ended. */
  async play(direct: () => Promise<unknown>, { isTooLong, onCrash }: Terms = {}): Promise<boolean> {
    let isOver = false
    world.after(0, world.outside, () => {
      void direct()
        .catch(onCrash)
        .then(() => (isOver = true))
    })
    if (onCrash) process.on('unhandledRejection', onCrash)
    await world.play(() => isOver || Boolean(isTooLong?.()))
    if (onCrash) process.off('unhandledRejection', onCrash)
    return isOver
  }

  /** Opens the queues for the director. */
  connect(network = this.network): Opened {
    return this.open(this.#link(world.outside, network))
  }

  /** Fills the places from `first` on with new workers, which start while the old ones drain. */
  deploy(places: number, main: Main<Opened>, first = 0): void {
    void this.stopAll()
    this.workers = []
    for (let place = first; place < places; place++) this.workers.push(this.start(workerName(place), main, place))
  }

  stopAll(): Promise<unknown> {
    return Promise.all(this.workers.map((worker) => worker.stop()))
  }

  killAll(): void {
    for (const worker of this.workers) worker.kill()
  }

  start(name: string, main: Main<Opened>, place = 0): Worker {
    const process = new Process(name, this.random.below(2 ** 30))
    const control = new AbortController()
    let link: Link | undefined
    let kill: () => void
    const exited = new Promise<void>((resolve) => {
      kill = () => {
        process.isDead = true
        // Otherwise the store would go on sending hints to the process, and keep it in the heap.
        for (const listener of link?.listeners ?? []) listener.close()
        resolve()
      }
    })
    world.after(0, process, () => {
      link = this.#link(process, this.network)
      void main(this.open(link), control.signal, place).finally(kill)
    })
    // The next timers of whoever waits must not belong to the dead process.
    const untilExit = () => exited.then(() => new Promise<void>((resolve) => world.after(0, world.outside, resolve)))
    const stop = () => {
      world.after(0, process, () => control.abort())
      return untilExit()
    }
    return { untilExit, stop, kill }
  }

  #link(process: Process, network: Partial<Network>): Link {
    return new Link(process, this.store, { ...RELIABLE, ...network }, this.random.split())
  }
}
