/** What has become of each message of a play. */
import { type Journal, nameOf } from '../outages/journal.ts'
import type { Message } from '../outages/scenario.ts'
import { callsFor, type WorkerScenario } from './scenario.ts'

export interface Fate extends Message {
  /** When the last of its calls first succeeded. Infinity if a call is missing. */
  readonly endedAtMs: number
  readonly isDead: boolean
  /** Its successful calls of the API, and how many of them a calm day would need. */
  readonly paid: number
  readonly needed: number
}

export class Facts {
  readonly scenario: WorkerScenario
  readonly journal: Journal
  readonly fates: readonly Fate[]
  /** When each call has succeeded. */
  readonly #successes = new Map<string, number[]>()

  constructor(scenario: WorkerScenario, journal: Journal) {
    this.scenario = scenario
    this.journal = journal
    for (const { item, detail, atMs } of journal.calls.filter(({ kind }) => kind !== 'failed')) {
      const call = `${detail} ${nameOf(item)}`
      this.#successes.set(call, [...(this.#successes.get(call) ?? []), atMs])
    }
    this.fates = scenario.messages.map((message) => this.#fateOf(message))
  }

  get good(): Fate[] {
    return this.fates.filter(({ isPoison }) => !isPoison)
  }

  #fateOf(message: Message): Fate {
    const calls = callsFor(message, this.scenario.steps).map(({ item, step }) => ({
      isPaid: step.service === 'api',
      times: this.#successes.get(`${step.name} ${nameOf(item)}`) ?? [],
    }))
    const paid = calls.filter(({ isPaid }) => isPaid)
    return {
      ...message,
      endedAtMs: Math.max(...calls.map(({ times }) => times[0] ?? Infinity)),
      isDead: this.journal.deadLetters.some(({ item }) => item.n === message.n),
      paid: paid.flatMap(({ times }) => times).length,
      needed: paid.length,
    }
  }
}
