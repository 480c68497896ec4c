/**
 * Plays a pipeline under `outlastOutages` through an outage, deploys and poison, until its queue is empty.
 *
 *   scenario.ts  draws the pipeline, its messages and its troubles
 *   pipeline.ts  builds its operators, which call services.ts
 *   journal.ts   records the play
 *   facts.ts     says what has become of each message
 *   rules.ts     judges these facts, and counts the figures
 */
import { type MillraceWarning, Queue } from 'millrace'
import { sleep } from '../../workload/actor.js'
import { Random } from '../../workload/random.js'
import { Link, simulatedStore } from '../network.js'
import type { Played } from '../play.js'
import { Process, world } from '../world.js'
import { Facts, lastCallMsOf } from './facts.js'
import { idOf, Journal } from './journal.js'
import { work } from './pipeline.js'
import { countsOf, OUTAGE_RULES } from './rules.js'
import { type Item, type OutageScenario, SECOND } from './scenario.js'
import { Services } from './services.js'

const NETWORK = { isOrdered: true, hasExactHints: true, loss: 0, lateness: 0, hintLoss: 0 }
const DRAIN_MS = 2 * SECOND
/** A play with more events goes round in circles. */
const MAX_STEPS = 2_000_000

export async function playOutage(scenario: OutageScenario): Promise<Played> {
  const factsOf = async (played: OutageScenario) => new Facts(played, await new OutagePlay(played).record())
  const comparesPoison = scenario.poison === 'throws' && !scenario.outage
  const without = comparesPoison ? await factsOf({ ...scenario, outlast: undefined }) : undefined
  const facts = await factsOf(scenario)
  return {
    violations: Object.entries(OUTAGE_RULES).flatMap(([rule, check]) =>
      [...check(facts, without)].slice(0, 3).map((detail) => ({ rule, detail })),
    ),
    counts: countsOf(facts, without),
    lines: () => [JSON.stringify(scenario), ...facts.journal.lines()],
  }
}

class OutagePlay {
  readonly #journal = new Journal()
  readonly #store = simulatedStore()
  readonly #random: Random
  #started = 0
  /** Each stops one worker. */
  #stops: (() => Promise<unknown>)[] = []

  constructor(readonly scenario: OutageScenario) {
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
    const { queue, aside } = this.#open(world.outside, 0)
    const epoch = world.now
    for (const message of messages) {
      const options = { id: idOf(message), ...(hasKeys && { key: `tenant${message.tenant}` }) }
      setTimeout(() => void queue.enqueue(message, options), message.atMs)
    }
    this.#stops = Array.from({ length: workers }, () => this.#startWorker())
    for (const { atMs, isRolling } of deploys) {
      await sleep(atMs - world.elapsedMs)
      if (!isRolling) await this.#stopAll(queue)
      for (const [at, stop] of this.#stops.entries()) this.#stops[at] = await stop().then(() => this.#startWorker())
    }
    await sleep(Math.max(...messages.map(({ atMs }) => atMs)) + SECOND - world.elapsedMs)
    await this.#untilEmpty(queue)
    await this.#stopAll(queue)
    const { deadLetters, setAside, left } = this.#journal
    for await (const { payload, deadAt } of queue.deadLetters) deadLetters.push({ item: payload, atMs: deadAt - epoch })
    for await (const { payload, enqueuedAt } of aside.peek()) setAside.push({ item: payload, atMs: enqueuedAt - epoch })
    for (const state of ['ready', 'delayed', 'claimed'] as const)
      for await (const { payload } of queue.peek({ state })) left.push(payload)
  }

  async #untilEmpty(queue: Queue<Item>): Promise<void> {
    while (world.elapsedMs < lastCallMsOf(this.scenario)) {
      const { ready, delayed, claimed } = await queue.stats()
      if (ready + delayed + claimed === 0) return
      await sleep(Math.ceil(world.elapsedMs / 20))
    }
  }

  async #stopAll(queue: Queue<Item>): Promise<void> {
    await Promise.all(this.#stops.map((stop) => stop()))
    this.#journal.claimsAfterStops.push((await queue.stats()).claimed)
  }

  /** Returns the function that stops the worker. Its process then exits, so no timer can do a part of the stop later. */
  #startWorker(): () => Promise<unknown> {
    const journal = this.#journal
    const worker = new Process(`worker${++this.#started}`, this.#random.below(2 ** 30))
    const control = new AbortController()
    const main = async () => {
      const around = { ...this.#open(worker, this.scenario.latencyMs), services: new Services(this.scenario, journal) }
      await work(this.scenario, around, {
        signal: control.signal,
        drainMs: DRAIN_MS,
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

  #open(process: Process, latencyMs = 0) {
    const { perKey } = this.scenario
    const backend = new Link(process, this.#store, { ...NETWORK, latencyMs }, this.#random.split())
    const onWarning = ({ code, message }: MillraceWarning) => {
      if (code === 'MILLRACE_OUTAGE') this.#journal.outageWarnings.push(message)
      this.#journal.note(() => `${code} ${message}`)
    }
    const queue = new Queue<Item>('jobs', { backend, onWarning, ...(perKey && { perKey }) })
    return { backend, queue, aside: new Queue<Item>('aside', { backend, onWarning }) }
  }
}

/** The timers that `work` sets belong to that process. So do those of the caller, if `work` is not async. */
function inProcess(process: Process, work: () => unknown): Promise<unknown> {
  return new Promise((resolve) => world.after(0, process, () => resolve(work())))
}
