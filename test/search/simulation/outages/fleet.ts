/** Enqueues messages, starts and replaces workers, and records what is in the store when the queues are empty. */
import { type Backend, type MillraceWarning, Queue, type SinkOptions } from 'millrace'
import { Random } from '../../../support/random.js'
import { sleep } from '../../workload/actor.js'
import { Link, simulatedStore } from '../network.js'
import { Process, world } from '../world.js'
import { idOf, Journal } from './journal.js'
import { type Deploy, type FleetScenario, type Item, SECOND } from './scenario.js'

const NETWORK = { isOrdered: true, hasExactHints: true, loss: 0, lateness: 0, hintLoss: 0 }
/** A play with more events goes round in circles. */
const MAX_STEPS = 2_000_000

/** What the program of one worker gets. */
export interface Surroundings {
  readonly backend: Backend
  readonly queues: readonly Queue<Item>[]
  readonly aside: Queue<Item>
  readonly journal: Journal
}

type Program = (around: Surroundings, options: SinkOptions) => Promise<unknown>

export class Fleet {
  readonly #journal = new Journal()
  readonly #store = simulatedStore()
  readonly #random: Random
  #started = 0
  /** Each stops one worker. */
  #stops: (() => Promise<unknown>)[] = []

  constructor(
    readonly scenario: FleetScenario,
    /** The play ends then at the latest. */
    readonly lastCallMs: number,
    readonly program: Program,
  ) {
    this.#random = new Random(scenario.seed)
  }

  async record(): Promise<Journal> {
    world.reset()
    let isOver = false
    const onCrash = (error: unknown) => void this.#journal.crashes.push(String(error))
    const onWarning = ({ message }: Error) => void this.#journal.warningsOfNode.push(message)
    const direct = async () => {
      await this.#direct().catch(onCrash)
      isOver = true
    }
    world.after(0, world.outside, () => void direct())
    process.on('unhandledRejection', onCrash).on('warning', onWarning)
    await world.play(() => isOver || world.steps > MAX_STEPS)
    process.off('unhandledRejection', onCrash).off('warning', onWarning)
    if (!isOver) onCrash(`the play has not ended after ${world.steps} events`)
    return this.#journal
  }

  async #direct(): Promise<void> {
    const { messages, hasKeys, deploys, workers = 1 } = this.scenario
    const { queues, aside } = this.#open(world.outside, 0)
    const epoch = world.now
    for (const message of messages) {
      const options = { id: idOf(message), ...(hasKeys && { key: `tenant${message.tenant}` }) }
      setTimeout(() => void queues[message.n % queues.length].enqueue(message, options), message.atMs)
    }
    this.#stops = Array.from({ length: workers }, () => this.#startWorker())
    for (const deploy of deploys) await this.#deploy(deploy, queues)
    await sleep(Math.max(...messages.map(({ atMs }) => atMs)) + SECOND - world.elapsedMs)
    for (const queue of queues) await this.#untilEmpty(queue)
    await this.#stopAll(queues)
    const { deadLetters, setAside, left } = this.#journal
    for await (const { payload, enqueuedAt } of aside.peek()) setAside.push({ item: payload, atMs: enqueuedAt - epoch })
    for (const queue of queues) {
      for await (const { payload, deadAt } of queue.deadLetters)
        deadLetters.push({ item: payload, atMs: deadAt - epoch })
      for (const state of ['ready', 'delayed', 'claimed'] as const)
        for await (const { payload } of queue.peek({ state })) left.push(payload)
    }
  }

  async #deploy({ atMs, isRolling, gapMs }: Deploy, queues: Surroundings['queues']): Promise<void> {
    await sleep(atMs - world.elapsedMs)
    if (gapMs === undefined) {
      if (!isRolling) await this.#stopAll(queues)
      for (const [at, stop] of this.#stops.entries()) this.#stops[at] = await stop().then(() => this.#startWorker())
    } else {
      const stopped = isRolling ? Promise.all(this.#stops.map((stop) => stop())) : this.#stopAll(queues)
      await sleep(gapMs)
      this.#stops = this.#stops.map(() => this.#startWorker())
      await stopped
    }
  }

  async #untilEmpty(queue: Queue<Item>): Promise<void> {
    while (world.elapsedMs < this.lastCallMs) {
      const { ready, delayed, claimed } = await queue.stats()
      if (ready + delayed + claimed === 0) return
      await sleep(Math.ceil(world.elapsedMs / 20))
    }
  }

  async #stopAll(queues: Surroundings['queues']): Promise<void> {
    const since = world.now
    await Promise.all(this.#stops.map((stop) => stop()))
    this.#journal.stopsMs.push(world.now - since)
    for (const queue of queues) this.#journal.claimsAfterStops.push((await queue.stats()).claimed)
  }

  /** Returns the function that stops the worker. Its process then exits, so no timer can do a part of the stop later. */
  #startWorker(): () => Promise<unknown> {
    const journal = this.#journal
    const worker = new Process(`worker${++this.#started}`, this.#random.below(2 ** 30))
    const control = new AbortController()
    control.signal.onabort = () => journal.note(() => 'is told to stop')
    const main = async () => {
      await this.program(this.#open(worker, this.scenario.latencyMs), {
        signal: control.signal,
        onFailure: ({ id, attempt, next, delayMs }) =>
          journal.note(() => `onFailure ${id}, attempt ${attempt}: ${next} in ${delayMs} ms`),
      }).catch((error) => journal.crashes.push(String(error)))
      journal.note(() => 'has stopped')
      worker.isDead = true
    }
    const ended = inProcess(worker, main)
    return () => {
      void inProcess(worker, () => control.abort())
      return ended.then(() => inProcess(world.outside, () => {}))
    }
  }

  #open(process: Process, latencyMs = 0): Surroundings {
    const { perKey, isMerged } = this.scenario
    const backend = new Link(process, this.#store, { ...NETWORK, latencyMs }, this.#random.split())
    const onWarning = ({ code, message }: MillraceWarning) => {
      if (code === 'MILLRACE_OUTAGE') this.#journal.outageWarnings.push(message)
      this.#journal.note(() => `${code} ${message}`)
    }
    const names = isMerged ? ['jobs', 'more'] : ['jobs']
    // With the default attempts, a message would survive also if an outage counted against it.
    const queues = names.map(
      (name) => new Queue<Item>(name, { backend, onWarning, maxDeliveries: 5, ...(perKey && { perKey }) }),
    )
    return { backend, queues, journal: this.#journal, aside: new Queue<Item>('aside', { backend, onWarning }) }
  }
}

/** The timers that `work` sets belong to that process. So do those of the caller, if `work` is not async. */
function inProcess(process: Process, work: () => unknown): Promise<unknown> {
  return new Promise((resolve) => world.after(0, process, () => resolve(work())))
}
