/** Sends one bad message among good ones. As a supervisor would, it starts the worker again a second after each end. */
import { type Backend, type Delivery, Queue, type QueueOptions } from 'millrace'
import { Random } from '../../../support/random.js'
import { WAYS, type WayName } from '../../../support/service-outages/ways.js'
import { sleep } from '../../workload/actor.js'
import { Link, simulatedStore } from '../network.js'
import { NETWORK } from '../scale/fleet.js'
import { DAY, HOUR, MINUTE, SECOND } from '../scale/load.js'
import { Process, world } from '../world.js'

export const BAD = -1

/** What one process has. */
export interface Host {
  readonly backend: Backend
  readonly queue: Queue<number>
  readonly signal: AbortSignal
  readonly way: WayName
  /** Handles a good message in ten seconds, and meets the trouble of the bad one. */
  handle(delivery: Pick<Delivery<number>, 'payload'>): Promise<void>
}

export interface Producer extends Pick<Host, 'backend' | 'queue'> {
  sendGood(queue?: Queue<number>): Promise<unknown>
  /** Fulfils when a worker has ended without an error. */
  readonly workerEnded: Promise<void>
}

export interface Trouble {
  readonly options?: Partial<QueueOptions<number>>
  readonly ways?: readonly WayName[]
  readonly maxMs: number
  /** What the bad message does. Default: it throws. */
  readonly harm?: 'hangs' | 'kills'
  /** Default: the way, on the queue. */
  work?(host: Host): Promise<unknown>
  /** Sends the bad message, and fulfils when the wait for it is over. */
  wait(producer: Producer): Promise<unknown>
}

export class Play {
  readonly #store: Backend
  readonly #random = new Random(1)
  readonly #callsAt: number[] = []
  /** When each unfinished good message was sent. */
  readonly #open = new Map<number, number>()
  #sent = 0
  #late = 0
  #onEnd = (): void => {}

  constructor(
    readonly trouble: Trouble,
    readonly way: WayName,
  ) {
    world.reset()
    this.#store = simulatedStore()
  }

  async run(): Promise<{ calls: number; waitMs: number; harmed: number }> {
    let [endMs, isOver] = [0, false]
    const direct = async () => {
      const workerEnded = new Promise<void>((resolve) => (this.#onEnd = resolve))
      const { backend, queue } = this.#connect(world.outside)
      const sendGood = (to = queue) => {
        this.#open.set(++this.#sent, world.elapsedMs)
        return to.enqueue(this.#sent)
      }
      this.#startWorker()
      await this.trouble.wait({ backend, queue, sendGood, workerEnded })
      endMs = world.elapsedMs
      await sleep(5 * MINUTE)
      isOver = true
    }
    world.after(0, world.outside, () => void direct())
    await world.play(() => isOver || world.elapsedMs > 6 * DAY)
    const waitMs = (isOver ? endMs : world.elapsedMs) - (this.#callsAt[0] ?? 0)
    const calls = this.#callsAt.filter((atMs) => !isOver || atMs <= endMs).length
    return { calls, waitMs, harmed: this.#open.size + this.#late }
  }

  #startWorker(): void {
    const process = new Process('worker', this.#random.below(2 ** 30))
    const exit = () => {
      if (process.isDead) return
      process.isDead = true
      world.after(0, world.outside, () => this.#startWorker())
    }
    const handle: Host['handle'] = ({ payload }) => (payload === BAD ? this.#harm(exit) : this.#finish(payload))
    world.after(SECOND, process, () => {
      const host = { ...this.#connect(process), signal: new AbortController().signal, way: this.way, handle }
      const working = this.trouble.work?.(host) ?? WAYS[this.way](host.queue, handle, { signal: host.signal })
      void working.then(() => this.#onEnd(), exit)
    })
  }

  async #harm(exit: () => void): Promise<void> {
    const { harm } = this.trouble
    this.#callsAt.push(world.elapsedMs)
    if (!harm) throw new Error('the card is declined')
    if (harm === 'kills') setTimeout(exit, 100)
    await new Promise(() => {})
  }

  async #finish(job: number): Promise<void> {
    await sleep(10 * SECOND)
    if (world.elapsedMs - (this.#open.get(job) ?? Infinity) > HOUR + MINUTE) this.#late += 1
    this.#open.delete(job)
  }

  #connect(process: Process) {
    const backend = new Link(process, this.#store, NETWORK, this.#random.split())
    return { backend, queue: new Queue<number>('jobs', { backend, onWarning() {}, ...this.trouble.options }) }
  }
}
