/**
 * Plays a pipeline under `outlastOutages` through an outage, deploys and poison, until its queue is empty.
 *
 *   scenario.ts  draws the pipeline, its messages and its troubles
 *   pipeline.ts  builds its operators, which call services.ts
 *   direct.ts    sends the messages, and deploys the workers
 *   journal.ts   records the play
 *   facts.ts     says what has become of each message
 *   rules.ts     judges these facts, and counts the figures
 */

import { brokenRules } from '../broken-rules.ts'
import type { Played } from '../play.ts'
import { SECOND } from '../units.ts'
import { record } from './direct.ts'
import { Facts, lastCallMsOf } from './facts.ts'
import { work } from './pipeline.ts'
import { countsOf, OUTAGE_RULES } from './rules.ts'
import type { OutageScenario } from './scenario.ts'

const DRAIN_MS = 2 * SECOND

export async function playOutage(scenario: OutageScenario): Promise<Played> {
  const comparesPoison = scenario.poison === 'throws' && !scenario.outage
  const without = comparesPoison ? await factsOf({ ...scenario, outlast: undefined }) : undefined
  const facts = await factsOf(scenario)
  return {
    violations: brokenRules(OUTAGE_RULES, facts, without),
    counts: countsOf(facts, without),
    lines: () => [JSON.stringify(scenario), ...facts.journal.lines()],
  }
}

async function factsOf(scenario: OutageScenario): Promise<Facts> {
  const journal = await record(scenario, lastCallMsOf(scenario), (around, options) =>
    work(scenario, around, { ...options, drainMs: DRAIN_MS }),
  )
  return new Facts(scenario, journal)
}
