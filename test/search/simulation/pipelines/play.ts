/**
 * Plays one generated pipeline of `../../workload/pipelines`, and checks its effects:
 *
 *   scenario.ts        adds the messages and the incidents to the pipeline, and draw-scenario.ts draws them
 *   variations.ts      adds the options that need a store, and harder times
 *   capacity.ts        computes how many messages a pipeline may claim
 *   store.ts           the queue or the broker that has the messages
 *   queues.ts          fills the pipeline's queues, and reads those that it writes to
 *   chain.ts           computes how fast a simple pipeline can be, and draw-chain.ts draws one
 *   play.ts            starts the workers, and lets the incidents happen
 *   worker.ts          one process that runs the pipeline until its stop
 *   journal.ts         the notes of the workers and of the store
 *   facts.ts           sorts these notes for the rules
 *   flow-rules.ts      what must hold for each message, and stop-rules.ts for each stop
 *   operator-rules.ts  the promises of `mapParts`, `rateLimit`, `oneAtATime`, `bulkhead` and the priorities of `merge`
 *   split-rules.ts     the promises of `resumable`, `setAside` and `toQueue`
 *   progress-rules.ts  how fast the messages must move, and when work may repeat
 *
 * planted-faults.ts lists the faults that test these rules.
 */

import type { MemoryBackend } from '../../../../src/sources/memory/backend.ts'
import { Random } from '../../../support/random.ts'
import { sleep } from '../../workload/actor.ts'
import { isTroubled } from '../../workload/pipelines/model.ts'
import { compile, type Main, sourceOf } from '../../workload/pipelines/source.ts'
import { Link, simulatedStore } from '../network.ts'
import type { Played } from '../play.ts'
import { Process, world } from '../world.ts'
import { Facts, violationsOf } from './facts.ts'
import { FLOW_RULES } from './flow-rules.ts'
import { type Entry, Journal } from './journal.ts'
import { OPERATOR_RULES } from './operator-rules.ts'
import { clearReportsOf, PROGRESS_RULES, paceOf } from './progress-rules.ts'
import { Queues } from './queues.ts'
import { type Incident, longestPauseMsOf, type PipelineScenario } from './scenario.ts'
import { keptPartsOf, SPLIT_RULES } from './split-rules.ts'
import { STOP_RULES } from './stop-rules.ts'
import { Worker } from './worker.ts'

const RULES = { ...FLOW_RULES, ...STOP_RULES, ...OPERATOR_RULES, ...PROGRESS_RULES, ...SPLIT_RULES }
const BEATS = new Set<Entry['type']>(['claiming', 'began', 'finished', 'failed'])

/** A play in which no message is claimed or settled and no call ends for so long is deadlocked. */
const MAX_QUIET_MS = 80_000
/** A play with more events or notes since the last end of a message goes round in circles. */
const MAX_STEPS = 30_000
/** So does a play in which one call finishes more often. */
const MAX_REPEATS = 60

export function linesOf({ journal, scenario: { pipeline, ...rest } }: Facts): string[] {
  return [JSON.stringify(rest), sourceOf(pipeline), ...journal.lines()]
}

export class PipelinePlay {
  readonly scenario: PipelineScenario
  readonly #journal = new Journal((entry) => this.#onNote(entry))
  readonly #store = simulatedStore() as MemoryBackend
  readonly #workers: Worker[] = []
  readonly #queues: Queues
  readonly #incidents: Incident[]
  readonly #main: Main
  /** How many messages of each queue a settlement has ended. */
  readonly #ended = new Map<string, number>()
  /** How often each call has finished. */
  readonly #repeats = new Map<string, number>()
  #mostRepeats = 0
  #stepsAtLastEnd = 0
  #beats = 0
  #longestPauseMs: number | undefined
  #busyAt = 0
  #isDone = false
  #isOver = false

  constructor(scenario: PipelineScenario) {
    this.scenario = scenario
    world.reset()
    this.#incidents = [...scenario.incidents]
    this.#queues = new Queues(this.#store, scenario, this.#journal)
    this.#main = compile(scenario.pipeline)
  }

  async run(): Promise<Played> {
    const journal = await this.record()
    const facts = new Facts(journal, this.scenario)
    return {
      violations: violationsOf(facts, RULES),
      counts: {
        claims: facts.claims.length,
        calls: journal.all('began').length,
        faults: journal.all('fault').length,
        'parts that a later delivery had to skip': keptPartsOf(facts).length,
        'rows set aside': journal.all('set aside').length,
        'endless plays': journal.all('circling').length,
        'pipelines whose reports had to name a clear bottleneck': clearReportsOf(facts).length > 0 ? 1 : 0,
      },
      pace: paceOf(facts),
      lines: () => linesOf(facts),
    }
  }

  async record(): Promise<Journal> {
    const onError = (error: Error): void => this.#break('no error is unhandled', `${error?.stack}`)
    world.after(0, world.outside, () => void this.#conduct())
    process.on('unhandledRejection', onError).on('uncaughtException', onError)
    await world.play(() => this.#isOver || this.#quietMs > MAX_QUIET_MS || this.#isCircling)
    process.off('unhandledRejection', onError).off('uncaughtException', onError)
    if (!this.#isOver && this.#isDone) this.#break('no deadlock', 'a worker does not end')
    if (!this.#isDone) this.#journal.note('outside', { type: 'circling' })
    return this.#journal
  }

  async #conduct(): Promise<void> {
    const { gapMs, workers = 1, source } = this.scenario
    await this.#queues.readTargets()
    const producing = this.#queues.produce()
    if (gapMs === undefined) await producing
    while (this.#workers.length < workers) this.#startWorker(0)
    await producing
    await this.#untilAllHaveEnded()
    this.#isDone = true
    // With `until`, a worker must end by itself.
    if (!source.until) for (const worker of this.#workers) worker.stopForGood()
    await this.#until(() => this.#workers.every(({ isGone }) => isGone))
    this.#isOver = true
  }

  async #until(condition: () => boolean): Promise<void> {
    for (let ms = 5; !condition(); ms += 5) await sleep(ms)
  }

  get #quietMs(): number {
    this.#longestPauseMs ??= longestPauseMsOf(this.scenario.pipeline)
    return world.elapsedMs - this.#busyAt - this.#longestPauseMs
  }

  get #isCircling(): boolean {
    return this.#mostRepeats > MAX_REPEATS || this.#steps - this.#stepsAtLastEnd > MAX_STEPS
  }

  get #steps(): number {
    return Math.max(world.steps, this.#journal.entries.length)
  }

  /** A look at the store would wake the workers, and hide a deadlock. So the store is asked only when all hope is gone. */
  async #untilAllHaveEnded(): Promise<void> {
    const { pipeline, messages, isBacklog, troubled } = this.scenario
    const queues = pipeline.inputs.map(({ queue }) => queue)
    const isEmpty = (queue: string): boolean => this.#ended.get(queue) === messages
    const isLate = (): boolean => (troubled ? world.elapsedMs : this.#quietMs) > MAX_QUIET_MS / 2
    // Once a queue of a backlog is empty, the shares say nothing more.
    await this.#until(() => queues[isBacklog ? 'some' : 'every'](isEmpty) || isLate())
    // A message that has lost the lease of its last attempt is dead without a settlement.
    const left = isBacklog || troubled ? [] : queues.flatMap((queue) => this.#store.inspect(queue).messages)
    if (left.length > 0) this.#break('no deadlock', `nobody works on ${left.map(({ id }) => id).join(', ')}`)
    this.#busyAt = world.elapsedMs
  }

  #onNote(entry: Entry): void {
    const { type, process } = entry
    if (type === 'granted' || type === 'settled' || type === 'finished') this.#busyAt = world.elapsedMs
    if (entry.type === 'settled' && entry.isLast && !isTroubled(entry.id)) {
      this.#ended.set(entry.id.charAt(0), (this.#ended.get(entry.id.charAt(0)) ?? 0) + 1)
      this.#stepsAtLastEnd = this.#steps
    }
    if (entry.type === 'finished') for (const { payload } of entry.items) this.#countRepeat(`${entry.step} ${payload}`)
    const worker = BEATS.has(type) && this.#workers.find(({ name, isWanted }) => isWanted && name === process)
    if (!worker) return
    this.#beats += 1
    if (!this.#incidents[0] || this.#incidents[0].beats > this.#beats) return
    const incident = this.#incidents.shift() as Incident
    this.#beats = 0
    world.after(incident.delayMs ?? 0, world.outside, () => this.#strike(incident, worker))
  }

  #countRepeat(call: string): void {
    const repeats = (this.#repeats.get(call) ?? 0) + 1
    this.#repeats.set(call, repeats)
    this.#mostRepeats = Math.max(this.#mostRepeats, repeats)
  }

  #strike({ kind, ms = 0 }: Incident, worker: Worker): void {
    if (this.#isDone || !worker.isWanted) return
    this.#journal.note('outside', { type: 'fault', kind, target: worker.name, ms })
    if (kind === 'stop') worker.stop()
    else if (kind === 'pause') worker.pause(ms)
    else if (kind === 'queue pause') void this.#queues.pause(ms)
    else if (kind !== 'outage') worker.link.strike(kind, ms)
    if (kind === 'stop' || kind === 'kill') this.#startWorker(ms)
  }

  #startWorker(inMs: number): void {
    const { isOrdered, latencyMs = 0, incidents } = this.scenario
    const name = `worker${this.#workers.length}`
    const seed = this.scenario.seed + 2 * this.#workers.length
    const hasExactHints = !incidents.some(({ kind }) => kind === 'cut')
    const network = { isOrdered, latencyMs, hasExactHints, loss: 0, lateness: 0, hintLoss: 0 }
    const store = this.#journal.watchStore(name, this.#store)
    const link = new Link(new Process(name, seed), store, network, new Random(seed + 1))
    const worker = new Worker(link, this.scenario, this.#journal)
    this.#workers.push(worker)
    world.after(inMs, link.process, () => void worker.work(this.#main))
  }

  #break(rule: string, detail: string): void {
    this.#journal.note('outside', { type: 'broken', rule, detail })
  }
}
