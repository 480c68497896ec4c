/** Plays one scenario: starts its processes and its faults, ends the faults, lets all work drain, and checks the history. */

import { Queue } from 'millrace'
import type { ClaimReply, ClaimRequest } from 'millrace/driver'
import { Random } from '../../support/random.ts'
import { Actor, type Queues, sleep } from '../workload/actor.ts'
import { check, type Violation } from '../workload/checker/check.ts'
import { type Entry, lineOf, type Note, witnessed } from '../workload/history.ts'
import { runProducer } from '../workload/producer.ts'
import { runFinisher, runWorker } from '../workload/workers.ts'
import type { Delay } from './isolation/rules.ts'
import { type FaultKind, Link, type Network, simulatedStore } from './network.ts'
import type { Pace } from './pipelines/progress-rules.ts'
import type { Host, Scenario } from './scenario.ts'
import { Process, world } from './world.ts'

/** After the storm, the last fault and the last late packet need this long to pass. */
const AFTERMATH_MS = 40_000
/** A run that takes more time or more events has hung. */
const MAX_MS = 900_000
const MAX_STEPS = 300_000
/** Longer than any call tries, and than any lease. */
const LAST_CALL_MS = 45_000

/** What the remedy of a report has done to the useful rate. */
export interface Trial {
  readonly remedy: string
  /** The acks after the change, divided by those before. */
  readonly ratio: number
  readonly effect: 'raised' | 'kept' | 'lowered'
}

export interface Played {
  readonly violations: readonly Violation[]
  /** How much has happened, such as the number of faults. */
  readonly counts: Readonly<Record<string, number>>
  readonly pace?: Pace | undefined
  readonly delay?: Delay
  readonly trial?: Trial
  /** The scenario and its record, for a reader. */
  lines(): string[]
}

interface Member {
  readonly actor: Actor
  readonly link: Link
  hasEnded: boolean
}

export class Play {
  readonly scenario: Scenario
  readonly history: Entry[] = []
  readonly #members: Member[] = []
  readonly #network: Network
  readonly #store = simulatedStore()
  readonly #random: Random
  #isOver = false

  constructor(scenario: Scenario) {
    this.scenario = scenario
    const { isOrdered, latencyMs, hasExactHints, noise, finisher } = scenario
    world.reset()
    this.#network = { isOrdered, latencyMs, hasExactHints, loss: 0, lateness: 0, hintLoss: 0 }
    for (const { kind, share } of noise) this.#network[kind] = share
    this.#random = new Random(finisher.seed + 1)
  }

  async run(): Promise<Played> {
    const { plan, stormMs, noise } = this.scenario
    const onRejection = (error: Error) => this.#break('no rejection is unhandled', `${error?.stack}`)
    this.#startProcesses()
    for (const { kind, at, ms, target } of this.scenario.faults)
      this.#later(this.#partOfStorm(at), () =>
        this.#strike(this.#members[target % this.#members.length] as Member, kind, ms),
      )
    // Hints may get lost for ever. The poll must make up for them.
    this.#later(stormMs, () => Object.assign(this.#network, { loss: 0, lateness: 0 }))
    process.on('unhandledRejection', onRejection)
    await world.play(() => this.#isOver || world.elapsedMs > MAX_MS || world.steps > MAX_STEPS)
    process.off('unhandledRejection', onRejection)
    if (!this.#isOver)
      this.#break('all work ends when the faults end', `${this.#busy().map(({ actor }) => actor.name)} went on`)
    const facts = { plan, isExact: true, clockErrorMs: 0, slackMs: 0, isNetworkSound: noise.length === 0 }
    const { violations, ledger } = check(this.history, facts)
    return {
      violations,
      counts: { claims: ledger.claims.length, faults: ledger.notes('fault').length },
      lines: () => [JSON.stringify(this.scenario), ...this.history.map(lineOf)],
    }
  }

  #startProcesses(): void {
    const { producers, workers, finisher, stormMs, stranded } = this.scenario
    for (const producer of producers)
      this.#start('producer', producer, 0, async ({ actor, link }, queues) => {
        await runProducer(actor, queues, producer.calls, stormMs / 3)
        await this.#exit(link, LAST_CALL_MS)
      })
    for (const worker of workers)
      this.#start('worker', worker, worker.start, async (member, queues) => {
        const { actor, link } = member
        const lifeMs = this.#partOfStorm(worker.life)
        if (actor.random.chance(stranded))
          this.#later(actor.random.span(lifeMs), () =>
            this.#strike(member, actor.random.pick(['cut', 'silence']), 2 * MAX_MS),
          )
        await runWorker(actor, queues, worker.consumers, lifeMs)
        // The consumer behind an aborted `receive` waits for the reply to its claim in the background.
        await this.#exit(link, actor.plan.faces.includes('receive') ? LAST_CALL_MS : 1)
      })
    this.#start('finisher', finisher, finisher.start, async ({ actor, link }, queues) => {
      await runFinisher(actor, queues, this.#whenCalm(), 5_000)
      await this.#exit(link, 1)
      this.#isOver = true
    })
  }

  #start(
    role: string,
    { seed, clockOffsetMs }: Host,
    start: number,
    main: (member: Member, queues: Queues) => Promise<void>,
  ): void {
    const name = `${role}${this.#members.length}`
    const process = new Process(name, seed, clockOffsetMs)
    const note = (each: Note) => this.#note(name, each)
    const link = new Link(process, witnessed(this.#store, note), this.#network, new Random(seed + 2))
    const actor = new Actor(name, this.scenario.plan, link, new Random(seed + 3), note)
    const member = { actor, link, hasEnded: false }
    this.#members.push(member)
    const onEnd = () => {
      member.hasEnded = true
    }
    world.after(this.#partOfStorm(start), process, () => void main(member, actor.open()).then(onEnd))
  }

  /** A program that has ended must let its process exit after `waitMs`, even if it never reaches the store again. */
  async #exit(link: Link, waitMs: number): Promise<void> {
    const { name, timers, random } = link.process
    if (random.chance(0.5)) await link.close()
    await sleep(waitMs)
    const timer = [...timers].find(({ keepsProcessAlive }) => keepsProcessAlive)
    if (timer) this.#break('a program that has ended leaves no timer', `${name} ${timer.origin ?? ''}`)
    if (link.listeners.size > 0) this.#break('a program that has ended leaves no subscription', name)
  }

  async #whenCalm(): Promise<void> {
    await sleep(this.scenario.stormMs + AFTERMATH_MS)
    while (this.#busy().length > 1) await sleep(10_000)
  }

  #busy(): Member[] {
    return this.#members.filter(({ hasEnded, link }) => !hasEnded && !link.process.isDead)
  }

  #note(process: string, note: Note): void {
    this.history.push(Object.assign({ at: world.now, process }, note))
    if (world.elapsedMs >= 2 * this.scenario.stormMs) return
    if (note.type === 'attempted') this.#aimAtClosure(process, note.name)
    if (note.type !== 'answered' || !(note.reply as ClaimReply | undefined)?.claims?.length) return
    const sent = this.history.findLast(
      (entry) => entry.type === 'sent' && entry.process === process && entry.call === note.call,
    ) as Entry<'sent'>
    const { leaseMs } = sent.args[0] as ClaimRequest
    const claims = sent.queue === 'jobs' ? (note.reply as ClaimReply).claims : undefined
    this.#aimAt(process, 1, (actor) => actor.stoppers.get(leaseMs)?.(), claims)
  }

  #aimAtClosure(process: string, name: string): void {
    this.#aimAt(process, 3, (actor) => actor.stopBackground?.())
    if (name === 'quick' && this.#random.chance(this.scenario.lateCheckpoints))
      this.#strike(this.#memberNamed(process), 'lag', this.#random.below(3_000))
  }

  #memberNamed(name: string): Member {
    return this.#members.find(({ actor }) => actor.name === name) as Member
  }

  /** Strikes within so many trips of a packet: while the reply to a claim is on its way, or the checkpoint after a closure. */
  #aimAt(process: string, trips: number, stop: (actor: Actor) => void, claims?: ClaimReply['claims']): void {
    const member = this.#memberNamed(process)
    const random = this.#random
    for (const { kind, share } of this.scenario.aims) {
      if (!random.chance(share)) continue
      const inMs = random.span(trips * this.#network.latencyMs)
      if (kind === 'stop') world.after(inMs, member.link.process, () => stop(member.actor))
      else if (kind !== 'cancel') this.#later(inMs, () => this.#strike(member, kind, random.span(10_000)))
      else if (claims) this.#later(inMs, () => this.#cancel(random.pick(claims).id))
    }
  }

  #cancel(id: string): void {
    const name = `operator${this.history.length}`
    const backend = witnessed(this.#store, (note) => this.#note(name, note))
    void new Queue('jobs', { backend }).cancel(id)
  }

  #strike({ actor, link }: Member, kind: FaultKind, ms: number): void {
    if (kind === 'kill' && actor.name.startsWith('finisher')) return
    this.#note('outside', { type: 'fault', kind, target: actor.name, ms })
    link.strike(kind, ms)
  }

  #break(rule: string, detail: string): void {
    this.#note('outside', { type: 'broken', rule, detail })
  }

  #later(ms: number, work: () => void): void {
    world.after(ms, world.outside, work)
  }

  #partOfStorm(percent: number): number {
    return Math.round((percent * this.scenario.stormMs) / 100)
  }
}
