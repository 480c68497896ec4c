/** The journal of a play, sorted by claims and by workers. */

import type { Violation } from '../../workload/checker/check.ts'
import { Fate, idOf, isOfRow, missing } from '../../workload/pipelines/model.ts'
import { allStepsOf, type Step } from '../../workload/pipelines/pipeline.ts'
import { brokenRules } from '../broken-rules.ts'
import type { Entry, Journal } from './journal.ts'
import type { Incident, PipelineScenario } from './scenario.ts'

/** Yields a sentence for each place at which the rule is broken. */
export type Rule = (facts: Facts) => Iterable<string>

const HARMLESS: readonly string[] = ['stop', 'pause', 'queue pause', 'outage'] satisfies Incident['kind'][]

export interface Claim {
  /** Such as `a7#12`: the message and the fence. */
  readonly name: string
  readonly fate: Fate
  readonly granted: Entry<'granted'>
  releasing?: Entry<'releasing'>
  settled?: Entry<'settled'>
  /** The calls that have finished before the settlement, each as `step payload`. */
  readonly finished: string[]
  /** When each of these calls has last finished. */
  readonly finishedAt: Map<string, number>
  /** The payloads whose calls have thrown or hung. */
  readonly failed: string[]
  /** When a call has first failed, met a 429, or asked for a requeue. */
  haltedAt?: number
  /** The last note of a call before the settlement. */
  lastCall?: Entry & { step: string }
  /** A call for this claim has thrown or hung. */
  isAtFault: boolean
  /** A filter has asked for a requeue. */
  isSentBack: boolean
  /** The steps that have thrown a `RetryAfter` for this claim. */
  readonly overQuota: Set<string>
}

export interface Life {
  readonly name: string
  readonly entries: readonly Entry[]
  readonly claims: readonly Claim[]
  readonly stopping: Entry | undefined
  readonly ended: Entry | undefined
  /** No fault but a stop or a pause has met the worker. */
  readonly isSound: boolean
  /** The first other fault. */
  readonly fault: Entry | undefined
}

export class Facts {
  readonly journal: Journal
  readonly scenario: PipelineScenario
  readonly steps: readonly Step[]
  readonly claims: Claim[] = []
  readonly workers: readonly Life[]
  /** A call has hung, so other messages may have waited behind it until their leases ended. */
  readonly hasHung: boolean
  /** All workers are sound, and no call has hung. */
  readonly isCalm: boolean

  constructor(journal: Journal, scenario: PipelineScenario) {
    this.journal = journal
    this.scenario = scenario
    this.steps = allStepsOf(scenario.pipeline)
    this.#readClaims()
    const names = new Set(journal.entries.map(({ process }) => process).filter((name) => name !== 'outside'))
    this.workers = [...names].map((name) => this.#lifeOf(name))
    this.hasHung = journal.all('hung').length > 0
    this.isCalm = !this.hasHung && this.workers.every(({ isSound }) => isSound)
  }

  /** Leaves out the calls or payloads of each row that was set aside before a note. Only rows with the `prefix` count. */
  withoutSetAside(calls: readonly string[], { index }: Entry, prefix = ''): string[] {
    const rows = this.journal.all('set aside').filter((row) => row.index < index && row.payload.startsWith(prefix))
    return calls.filter((call) => !rows.some(({ payload }) => isOfRow(call, payload)))
  }

  /** Leaves out the calls that a resumable step may skip, because they have finished under an earlier claim. */
  withoutResumed(calls: string[], { fate, granted }: Claim): string[] {
    if (calls.length === 0) return calls
    const earlier = this.claims.filter((other) => other.fate === fate && other.granted.index < granted.index)
    return missing(
      calls,
      earlier.flatMap(({ finished }) => finished.filter((call) => fate.resumableCalls.has(call))),
    )
  }

  #readClaims(): void {
    const byName = new Map<string, Claim>()
    const fates = new Map<string, Fate>()
    for (const entry of this.journal.entries) {
      if (entry.type === 'granted') {
        const name = `${entry.id}#${entry.fence}`
        const fate = fates.get(entry.id) ?? new Fate(this.scenario.pipeline, entry.id)
        fates.set(entry.id, fate)
        byName.set(name, {
          name,
          fate,
          granted: entry,
          finished: [],
          finishedAt: new Map(),
          failed: [],
          isAtFault: false,
          isSentBack: false,
          overQuota: new Set(),
        })
      } else if (entry.type === 'settled') (byName.get(`${entry.id}#${entry.fence}`) as Claim).settled = entry
      else if (entry.type === 'releasing') (byName.get(`${entry.id}#${entry.fence}`) as Claim).releasing ??= entry
      else if ('items' in entry)
        for (const { payload, fence } of entry.items) addCall(byName.get(`${idOf(payload)}#${fence}`), entry, payload)
    }
    this.claims.push(...byName.values())
  }

  #lifeOf(name: string): Life {
    const entries = this.journal.entries.filter(({ process }) => process === name)
    const fault = this.journal.all('fault').find(({ kind, target }) => target === name && !HARMLESS.includes(kind))
    return {
      name,
      entries,
      claims: this.claims.filter(({ granted }) => granted.process === name),
      stopping: entries.find(({ type }) => type === 'stopping'),
      ended: entries.find(({ type }) => type === 'ended'),
      isSound: !fault,
      fault,
    }
  }
}

/** Adds the rules that broke during the play. */
export function violationsOf<F extends Facts>(
  facts: F,
  rules: Record<string, (facts: F) => Iterable<string>>,
): Violation[] {
  return [...facts.journal.all('broken').map(({ rule, detail }) => ({ rule, detail })), ...brokenRules(rules, facts)]
}

export function warningOf({ entries }: Life, code: string): Entry | undefined {
  return entries.find((entry) => entry.type === 'warned' && entry.code === code)
}

export function warnsOfRepeats({ message }: Entry<'warned'>): boolean {
  return message.includes('may repeat for ever')
}

export function warnsOfPause({ message }: Entry<'warned'>): boolean {
  return message.includes('its handler is paused')
}

function addCall(claim: Claim | undefined, entry: Entry & { step: string }, payload: string): void {
  const { type, step } = entry
  if (!claim) throw new Error(`${step} has got ${payload} with a fence that the store never gave`)
  if (claim.settled || type === 'lined up') return
  claim.lastCall = entry
  if (type === 'finished') claim.finished.push(`${step} ${payload}`)
  if (type === 'finished') claim.finishedAt.set(`${step} ${payload}`, entry.at)
  if (type === 'failed' || type === 'hung') claim.failed.push(payload)
  if (type === 'failed' || type === 'over quota' || type === 'sent back') claim.haltedAt ??= entry.at
  claim.isAtFault ||= type === 'failed' || type === 'hung'
  claim.isSentBack ||= type === 'sent back'
  if (type === 'over quota') claim.overQuota.add(step)
}

export function warnsOfOrder({ message }: { readonly message: string }): boolean {
  return message.includes('has reached oneAtATime() after a newer message with the same key, because an async')
}
