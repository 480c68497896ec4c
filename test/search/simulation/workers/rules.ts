/** What `runWorker` promises. */
import { type Delay, MAX_DELAY_MS } from '../isolation/rules.ts'
import { idOf } from '../outages/journal.ts'
import { FLEET_RULES } from '../outages/rules.ts'
import { MINUTE, SECOND } from '../units.ts'
import type { Facts, Fate } from './facts.ts'
import { limitOf } from './limits.ts'
import { TIMEOUT_MS } from './scenario.ts'

const MAX_STOP_MS = 10 * SECOND
/** A worker learns of the end of an outage by its next probe. Chance decides when that is due, and the probe before may hang. */
const PROBE_MS = 30 * SECOND + TIMEOUT_MS
const MAX_CATCH_UP_MS = 2 * MINUTE

/** `calm` is the same play without the troubled keys. An outage for all stays in it. */
type Rule = (facts: Facts, calm: Facts) => Iterable<string>

export const WORKER_RULES: Readonly<Record<string, Rule>> = {
  *'no good message dies'({ good }, calm) {
    for (const fate of new Set([...good, ...calm.good])) if (fate.isDead) yield `${idOf(fate)} has died`
  },

  *'no message is lost'({ fates, journal }) {
    for (const fate of fates)
      if (fate.endedAtMs === Infinity && !fate.isDead && !journal.left.some(({ n }) => n === fate.n))
        yield `${idOf(fate)} is gone without all its calls`
  },

  *'all work ends within two minutes after the troubles'({ good, journal, scenario }) {
    const overAtMs = Math.max(0, ...scenario.troubles.map(({ untilMs }) => untilMs))
    for (const item of journal.left) yield `${idOf(item)} is still in the queue`
    for (const fate of good)
      if (!fate.isDead && fate.endedAtMs > Math.max(overAtMs, fate.atMs) + MAX_CATCH_UP_MS)
        yield `${idOf(fate)} has ended at ${fate.endedAtMs} ms`
  },

  *'a troubled key delays no other'(facts, calm) {
    if (limitOf(facts.scenario)) return
    for (const { ms, isInOutage, text } of lossesOf(facts, calm)) if (!isInOutage && ms > MAX_DELAY_MS) yield text
  },

  *'after an outage for all, a troubled key costs the others at most one probe'(facts, calm) {
    if (limitOf(facts.scenario)) return
    for (const { ms, isInOutage, text } of lossesOf(facts, calm)) if (isInOutage && ms > PROBE_MS) yield text
  },

  *'a stop takes less than ten seconds'({ journal }) {
    for (const ms of journal.stopsMs) if (ms >= MAX_STOP_MS) yield `it took ${ms} ms`
  },

  ...FLEET_RULES,
}

interface Loss {
  readonly ms: number
  /** The message has met an outage for all, or has come before the next probe. */
  readonly isInOutage: boolean
  readonly text: string
}

/** The time that each message of a quiet tenant has lost to the troubled keys. Other rules judge a message that never ends. */
function lossesOf({ fates, scenario }: Facts, calm: Facts): Loss[] {
  const outages = scenario.troubles.filter(({ tenant }) => tenant === undefined)
  return calm.fates.flatMap((usual) => {
    const { endedAtMs, atMs } = fates.find(({ n }) => n === usual.n) as Fate
    const ms = Math.ceil(endedAtMs - usual.endedAtMs)
    const met = outages.find(
      ({ fromMs, untilMs }) => usual.endedAtMs + MAX_DELAY_MS > fromMs && atMs < untilMs + PROBE_MS,
    )
    // A small delay can push a message into the outage, or into the gap of a deploy.
    const gap = scenario.deploys.find(
      (deploy) => atMs <= deploy.atMs && Math.abs(usual.endedAtMs - deploy.atMs) < MAX_DELAY_MS,
    )
    const dueAtMs = Math.max(usual.endedAtMs, met?.untilMs ?? 0, gap?.gapMs ? gap.atMs + gap.gapMs : 0)
    const text = `${idOf(usual)} came at ${atMs} ms, and has ended at ${endedAtMs} instead of ${usual.endedAtMs}`
    return Number.isFinite(ms) ? [{ ms: Math.ceil(endedAtMs - dueAtMs), isInOutage: met !== undefined, text }] : []
  })
}

export function delayOf(facts: Facts, calm: Facts): Delay {
  const losses = lossesOf(facts, calm).filter(({ isInOutage }) => !isInOutage)
  return { shape: limitOf(facts.scenario) ?? 'all other shapes', ms: Math.max(0, ...losses.map(({ ms }) => ms)) }
}

export function countsOf(facts: Facts, calm: Facts): Record<string, number> {
  const { good, journal, scenario } = facts
  const where = `${scenario.deploys.length > 0 ? 'with' : 'without'} deploys`
  const losses = facts === calm ? [] : lossesOf(facts, calm)
  const inOutage = losses.filter(({ isInOutage }) => isInOutage)
  return {
    'good messages': good.length,
    'of them dead': good.filter(({ isDead }) => isDead).length,
    faults: journal.calls.filter(({ kind }) => kind === 'failed').length,
    'compared messages': losses.length,
    'of them in an outage for all': inOutage.length,
    'of those over 2 s later': inOutage.filter(({ ms }) => ms > MAX_DELAY_MS).length,
    [`needed calls of the API ${where}`]: good.reduce((sum, { needed }) => sum + needed, 0),
    [`repeated calls ${where}`]: good.reduce((sum, { paid, needed }) => sum + Math.max(0, paid - needed), 0),
  }
}
