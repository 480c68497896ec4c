/**
 * Plays one generated program, and checks its effects:
 *
 *   program.ts   draws a program, and source.ts prints it as JavaScript
 *   scenario.ts  adds the workers, the runs and the incidents, and shrinks them all
 *   play.ts      starts the processes, and lets the incidents happen
 *   worker.ts    runs one version of the program, with the helpers of app.ts
 *   service.ts   carries out the effects
 *   operator.ts  starts, retries and cancels the runs, and sends them values
 *   journal.ts   the notes of all these. rules.ts and turn-rules.ts say what must hold for them
 *
 * second-starts.ts plays a small workflow beside the program.
 */
import { Workflow } from 'millrace/workflow'
import { Random } from '../../../support/random.ts'
import { sleep } from '../../workload/actor.ts'
import { Link, simulatedStore } from '../network.ts'
import type { Played } from '../play.ts'
import { Process, world } from '../world.ts'
import { Journal, type Note } from './journal.ts'
import { Operator } from './operator.ts'
import { LAST_VERSION } from './program.ts'
import { check } from './rules.ts'
import type { Incident, ProgramScenario } from './scenario.ts'
import { makeCalls } from './second-starts.ts'
import { Service } from './service.ts'
import { compile, type Functions, sourceOf } from './source.ts'
import { Worker } from './worker.ts'

const FIRST_ID = 'A'.charCodeAt(0)
/** By then, a rolling deploy has reached each worker. */
const DEPLOY_MS = 6_000
/** Longer than the absence of a worker and a lease together. So a worker sees the last value, and the last closure ends. */
const AFTERMATH_MS = 5_000
/** A play that takes more time or more events has hung. */
const MAX_MS = 600_000
const MAX_STEPS = 100_000

export class ProgramPlay {
  readonly scenario: ProgramScenario
  readonly #journal = new Journal((note) => this.#onNote(note))
  readonly #service = new Service(this.#journal)
  readonly #store = simulatedStore()
  /** The workers that are neither stopped nor dead. */
  readonly #workers = new Set<Worker>()
  readonly #versions = new Map<number, Functions>()
  readonly #incidents: Incident[]
  readonly #operatorsLink: Link
  readonly #operator: Operator
  #processes = 0
  #beats: number
  #isOver = false

  constructor(scenario: ProgramScenario) {
    this.scenario = scenario
    world.reset()
    this.#incidents = [...scenario.incidents]
    this.#beats = -scenario.calmBeats
    this.#operatorsLink = this.#newLink('operator')
    this.#operator = new Operator(this.#operatorsLink, this.#service)
  }

  async run(): Promise<Played> {
    const journal = this.#journal
    const onRejection = (error: Error): void => journal.break('no rejection is unhandled', `${error?.stack}`)
    for (const version of this.scenario.workers) this.#startWorker(version, 0)
    world.after(0, this.#operatorsLink.process, () => void this.#operate())
    world.after(DEPLOY_MS, world.outside, () => this.#finishDeploy())
    process.on('unhandledRejection', onRejection)
    await world.play(() => this.#isOver || world.elapsedMs > MAX_MS || world.steps > MAX_STEPS)
    process.off('unhandledRejection', onRejection)
    // While a storage is enabled, each promise of the later plays would be slower.
    this.#service.tenants.disable()
    if (!this.#isOver)
      journal.break('a run ends without a person', journal.all('blocked').at(-1)?.error ?? 'no run is blocked')
    return {
      violations: check(journal, this.scenario),
      counts: { effects: journal.all('succeeded').length, faults: journal.all('fault').length },
      lines: () => [JSON.stringify({ ...this.scenario, program: undefined }), ...this.#sources(), ...journal.lines()],
    }
  }

  async #operate(): Promise<void> {
    const { runs, calls } = this.scenario
    await Promise.all([
      ...runs.map((run, index) => this.#operator.follow(String.fromCodePoint(FIRST_ID + index), run)),
      calls && makeCalls(this.#journal, new Workflow('reminders', { backend: this.#operatorsLink }), calls),
    ])
    if (this.#incidents.length < this.scenario.incidents.length) await sleep(AFTERMATH_MS)
    await this.#operator.review()
    if (this.scenario.turns) await this.#operator.checkTickets()
    this.#isOver = true
  }

  #onNote(note: Note): void {
    if (note.type !== 'called' && note.type !== 'attempted' && note.type !== 'succeeded' && note.type !== 'used') return
    const worker = [...this.#workers].find(({ link }) => link.process === world.current)
    if (!worker) return
    this.#beats += 1
    while (this.#incidents[0] && this.#incidents[0].beats <= this.#beats) {
      const incident = this.#incidents.shift() as Incident
      this.#beats = 0
      world.after(incident.delayMs ?? 0, this.#operatorsLink.process, () => this.#strike(incident, worker, note.run))
    }
  }

  #strike({ kind, ms = 0, value = '' }: Incident, worker: Worker, run: string): void {
    if (kind === 'cancel') void this.#operator.cancel(run)
    else if (kind === 'send' || kind === 'post') void this.#operator.send(kind, run, value)
    else {
      this.#journal.note({ type: 'fault', kind, target: worker.link.process.name, ms })
      if (kind !== 'stop' && kind !== 'deploy') worker.link.strike(kind, ms)
      if (kind === 'stop' || kind === 'kill') this.#replace(worker, worker.version, ms)
      if (kind === 'deploy') this.#replace(worker, Math.min(worker.version + 1, LAST_VERSION), ms)
    }
  }

  /** An old worker could otherwise take a run of the new version at each try. */
  #finishDeploy(): void {
    const newest = Math.max(...this.#versions.keys())
    for (const worker of [...this.#workers])
      if (worker.version < newest) this.#strike({ kind: 'deploy', beats: 0 }, worker, '')
    world.after(DEPLOY_MS, world.outside, () => this.#finishDeploy())
  }

  #replace(worker: Worker, version: number, inMs: number): void {
    if (!this.#workers.delete(worker)) return
    world.after(0, worker.link.process, () => worker.stop())
    this.#startWorker(version, inMs)
  }

  #startWorker(version: number, inMs: number): void {
    const functions = this.#versions.get(version) ?? compile(this.scenario, version)
    const worker = new Worker(this.#newLink(`worker${this.#processes}`), version, functions)
    this.#workers.add(worker)
    this.#versions.set(version, functions)
    world.after(inMs, worker.link.process, () => void worker.work(this.scenario, this.#service))
  }

  #newLink(name: string): Link {
    const { isOrdered, latencyMs, incidents } = this.scenario
    const hasExactHints = !incidents.some(({ kind }) => kind === 'cut')
    const seed = this.scenario.seed + 2 * this.#processes++
    const network = { isOrdered, latencyMs, hasExactHints, loss: 0, lateness: 0, hintLoss: 0 }
    return new Link(new Process(name, seed), this.#store, network, new Random(seed + 1))
  }

  #sources(): string[] {
    return [...this.#versions.keys()].sort().map((each) => `// version ${each}\n${sourceOf(this.scenario, each)}`)
  }
}
