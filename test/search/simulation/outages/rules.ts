/** What `outlastOutages` promises. */

import { HOUR, MINUTE, SECOND } from '../units.ts'
import { type Facts, type Fate, maxMsOf } from './facts.ts'
import { idOf, nameOf } from './journal.ts'
import { takesOtherBranch } from './pipeline.ts'
import { isBad } from './services.ts'

/** Bad messages may take some of the probes. */
const MAX_CATCH_UP_MS = 5 * MINUTE
/** The warnings name one message after the other. */
const MAX_SILENCE_MS = 11 * MINUTE
/** A message that nothing holds up ends within a few seconds. Some calls before it may hang until their timeout. */
const MAX_HELD_UP_MS = MINUTE

/** `without` is the same play without `outlastOutages`. It exists if ordinary poison is the only trouble. */
type Rule = (facts: Facts, without: Facts | undefined) => Iterable<string>

export const FLEET_RULES: Readonly<Record<string, (facts: Pick<Facts, 'journal'>) => Iterable<string>>> = {
  *'a stop leaves no claim'({ journal }) {
    for (const claims of journal.claimsAfterStops) if (claims > 0) yield `${claims} messages were still claimed`
  },

  'no worker crashes': ({ journal }) => journal.crashes,

  'Node warns of no leak': ({ journal }) => journal.warningsOfNode,
}

export const OUTAGE_RULES: Readonly<Record<string, Rule>> = {
  *'no good message dies or is set aside'({ good, journal }) {
    for (const fate of good) if (fate.isDead) yield `${idOf(fate)} has died at ${seconds(fate.endedAtMs)}`
    for (const { item } of journal.setAside) if (!isBad(item)) yield `${nameOf(item)} was set aside`
  },

  *'everything ends after the outage'(facts) {
    const { good, bad, hasDisguisedPoison, journal } = facts
    for (const item of journal.left) yield `${idOf(item)} is still in the queue`
    for (const fate of [...good, ...bad])
      if (lateMsOf(fate) > (hasDisguisedPoison ? Number.MAX_VALUE : catchUpMsOf(facts))) yield lateness(fate)
  },

  *'ordinary poison dies as fast as without the option'({ bad }, without) {
    for (const [at, usual] of without?.bad.entries() ?? []) {
      // Jitter changes each backoff.
      if (lateMsOf(bad[at]) > 1.5 * lateMsOf(usual) + 10 * SECOND)
        yield `${lateness(bad[at])}, instead of ${seconds(lateMsOf(usual))}`
    }
  },

  *'poison that looks like an outage dies by maxMs'({ bad, scenario, hasDisguisedPoison }) {
    for (const fate of hasDisguisedPoison ? bad : [])
      if (lifeMsOf(fate) > maxMsOf(scenario) + MAX_CATCH_UP_MS)
        yield `${idOf(fate)} has lived for ${seconds(lifeMsOf(fate))} after its first failure`
  },

  *'a warning names poison that waits'({ bad, journal }) {
    for (const fate of bad) {
      const isNamed = journal.outageWarnings.some((text) => new RegExp(`\\b${idOf(fate)}\\b`).test(text))
      if (!isNamed && Math.min(lifeMsOf(fate), lateMsOf(fate)) > MAX_SILENCE_MS) yield `${lateness(fate)}, in silence`
    }
  },

  *'poison blocks no other message, unless an order is asked for'(facts) {
    const { good, bad, asksForOrder, hasDisguisedPoison, scenario } = facts
    const isInLine = ({ tenant, n }: Fate) => asksForOrder && bad.some((each) => each.tenant === tenant && each.n < n)
    for (const fate of hasDisguisedPoison ? good : [])
      if (!isInLine(fate) && lateMsOf(fate) > (scenario.outage ? catchUpMsOf(facts) : 2 * MAX_HELD_UP_MS))
        yield lateness(fate)
  },

  *'perKey with a concurrency of 1 keeps the order'({ good, bad, scenario }) {
    if (scenario.perKey?.concurrency === 1) yield* overtakings([...good, ...bad])
  },

  *'work flows again within a minute of ten minutes of refused connections'(facts) {
    if (isTenMinutesRefused(facts) && restartMsOf(facts) > MINUTE) yield `after ${seconds(restartMsOf(facts))}`
  },

  *'the outage of one tenant holds up no other'(facts) {
    for (const fate of sparedOf(facts))
      if (fate.endedAtMs - fate.atMs > MAX_HELD_UP_MS) yield `${idOf(fate)} took ${seconds(fate.endedAtMs - fate.atMs)}`
  },

  ...FLEET_RULES,
}

export function countsOf(facts: Facts, without: Facts | undefined): Record<string, number> {
  const { good, journal, scenario, paid } = facts
  const secondsOf = ({ bad }: Facts) => Math.round(bad.reduce((sum, fate) => sum + lateMsOf(fate), 0) / SECOND)
  const where = `ten minutes of refusals ${scenario.deploys.length > 0 ? 'with' : 'without'} deploys`
  return {
    'good messages': good.length,
    'of them dead': good.filter(({ isDead }) => isDead).length,
    'good rows set aside': journal.setAside.filter(({ item }) => !isBad(item)).length,
    faults: journal.calls.filter(({ kind }) => kind === 'failed').length,
    'plays with one tenant down': Number(scenario.outage?.kind === 'one tenant'),
    'plays with poison that looks like an outage': Number(facts.hasDisguisedPoison),
    // As after any retry, the next message overtakes one that is requeued.
    ...(scenario.oneAtATime &&
      (scenario.workers ?? 1) === 1 && {
        'plays with oneAtATime in one worker': 1,
        'of them out of order': Number([...overtakings(good)].length > 0),
      }),
    ...(without && {
      'messages of ordinary poison': facts.bad.length,
      'seconds until their deaths': secondsOf(facts),
      'such seconds without the option': secondsOf(without),
    }),
    ...(isTenMinutesRefused(facts) && {
      [`plays of ${where}`]: 1,
      [`paid calls in ${where}`]: paid.calls,
      [`needed calls in ${where}`]: paid.needed,
      'seconds until work flowed again in those plays': Math.round(restartMsOf(facts) / SECOND),
    }),
  }
}

function isTenMinutesRefused({ scenario: { outage } }: Facts): boolean {
  return outage?.kind === 'down' && outage.answer === 'refused' && outage.ms === 10 * MINUTE
}

/** From the end of the outage until the service has saved something again. It is 0 if no good message was free to go on. */
function restartMsOf(facts: Facts): number {
  const { good, upAtMs, journal, scenario, asksForOrder, bad } = facts
  const waits = (fate: Fate) => fate.atMs < upAtMs && fate.endedAtMs > upAtMs && !takesOtherBranch(scenario, fate)
  if (!good.some(waits) || (asksForOrder && bad.length > 0)) return 0
  const first = journal.calls.find(
    ({ kind, atMs, item }) => kind === 'saved' && atMs > upAtMs && !takesOtherBranch(scenario, item),
  )
  return (first?.atMs ?? Infinity) - upAtMs
}

/** The good messages of the tenants whose service stays up. The rules for poison judge a tenant that has any. */
function sparedOf({ scenario, good, bad }: Facts): Fate[] {
  if (scenario.outage?.kind !== 'one tenant') return []
  return good.filter(({ tenant }) => tenant !== 0 && !bad.some((each) => each.tenant === tenant))
}

function* overtakings(fates: readonly Fate[]): Iterable<string> {
  for (const fate of fates) {
    const passed = fates.find(
      ({ tenant, n, endedAtMs }) => tenant === fate.tenant && n < fate.n && endedAtMs > fate.endedAtMs,
    )
    if (passed) yield `${idOf(fate)} has overtaken ${idOf(passed)}`
  }
}

/** A message whose calls or stages may have had an effect waits for a fifth of its outage. So does a message in line behind it. */
function catchUpMsOf({ scenario: { outage, shape, retryInPlace } }: Facts): number {
  if (!outage) return MAX_CATCH_UP_MS
  const hasEffects = ['hangs', '500'].includes(outage.answer) || (outage.kind !== 'down' && shape !== 'worker')
  // With several calls for each failure, the waits grow faster.
  const share = retryInPlace || shape === 'batches' ? 1 : 1 / 5
  return MAX_CATCH_UP_MS + (hasEffects ? Math.min(HOUR, share * outage.ms) : 0)
}

function lateMsOf({ endedAtMs, freeAtMs }: Fate): number {
  return endedAtMs - freeAtMs
}

function lifeMsOf({ endedAtMs, failures, atMs }: Fate): number {
  return endedAtMs - (failures[0]?.atMs ?? atMs)
}

function lateness(fate: Fate): string {
  return `${idOf(fate)} has ended ${seconds(lateMsOf(fate))} after its arrival or the outage`
}

function seconds(ms: number): string {
  return `${Math.round(ms / SECOND)} s`
}
