/** What has become of each message of a play. */

import { HOUR } from '../units.ts'
import { type Call, type Journal, nameOf } from './journal.ts'
import { itemsOf } from './pipeline.ts'
import { BEGIN_MS, type Message, type OutageScenario } from './scenario.ts'
import { isBad } from './services.ts'

export interface Fate extends Message {
  /** When its last row was saved, or it died. Infinity if neither has happened. */
  readonly endedAtMs: number
  readonly isDead: boolean
  /** When it could first succeed for sure: it has arrived, and the outage is over. */
  readonly freeAtMs: number
  /** The calls that have failed for it. With poison, only those for its bad row. */
  readonly failures: readonly Call[]
}

export function maxMsOf({ outlast }: OutageScenario): number {
  return outlast?.maxMs ?? 24 * HOUR
}

/** A play ends then at the latest. Under an order, bad messages wait for `maxMs` one after another. */
export function lastCallMsOf(scenario: OutageScenario): number {
  const { messages, poison, outage } = scenario
  const waits = poison === 'throws' ? 0 : messages.filter(({ isPoison }) => isPoison).length
  return (outage?.ms ?? 0) + waits * (maxMsOf(scenario) + HOUR) + 2 * HOUR
}

export class Facts {
  readonly scenario: OutageScenario
  readonly journal: Journal
  readonly good: readonly Fate[]
  readonly bad: readonly Fate[]
  /** When the outage ends, or 0 without one. */
  readonly upAtMs: number
  /** The poison looks like an outage. */
  readonly hasDisguisedPoison: boolean
  readonly asksForOrder: boolean

  constructor(scenario: OutageScenario, journal: Journal) {
    this.scenario = scenario
    this.journal = journal
    const { outage, messages, poison, perKey, oneAtATime = false } = scenario
    this.upAtMs = outage ? BEGIN_MS + outage.ms : 0
    const fates = messages.map((message) => this.#fateOf(message))
    this.good = fates.filter(({ isPoison }) => !isPoison)
    this.bad = fates.filter(({ isPoison }) => isPoison)
    this.hasDisguisedPoison = poison !== 'throws' && this.bad.length > 0
    this.asksForOrder = perKey?.concurrency === 1 || oneAtATime
  }

  /** The paid calls for good messages, and how many of them a calm day would need. */
  get paid(): { readonly calls: number; readonly needed: number } {
    const calls = this.journal.calls.filter(({ kind, item }) => kind === 'paid' && !item.isPoison)
    return { calls: calls.length, needed: new Set(calls.map(({ item }) => nameOf(item))).size }
  }

  #fateOf(message: Message): Fate {
    const { calls, deadLetters, setAside } = this.journal
    const own = calls.filter(({ item }) => item.n === message.n)
    const ends = [...own.filter(({ kind }) => kind === 'saved'), ...setAside]
    const rowEnds = itemsOf(this.scenario, message).map(
      (row) => ends.find(({ item }) => nameOf(item) === nameOf(row))?.atMs ?? Infinity,
    )
    const death = deadLetters.find(({ item }) => item.n === message.n)
    return {
      ...message,
      endedAtMs: death?.atMs ?? Math.max(...rowEnds),
      isDead: death !== undefined,
      freeAtMs: Math.max(message.atMs, this.upAtMs),
      failures: own.filter(({ kind, item }) => kind === 'failed' && (!message.isPoison || isBad(item))),
    }
  }
}
