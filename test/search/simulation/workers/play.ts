/**
 * Plays a pipeline that has only `runWorker` through two troubles at once, with the director of `../outages`. A second play lacks the troubled
 * keys. The quiet keys get the same messages in both, and each call takes a fixed time, so the two plays can be compared.
 *
 *   scenario.ts  the pipeline and its troubles, which draw-scenario.ts draws
 *   program.ts   prints and compiles the pipeline, which calls services.ts
 *   facts.ts     says what has become of each message
 *   rules.ts     judges these facts, and counts the figures
 *   limits.ts    names the shapes that cannot isolate their keys
 */

import { brokenRules } from '../broken-rules.ts'
import { record } from '../outages/direct.ts'
import { idOf } from '../outages/journal.ts'
import type { Played } from '../play.ts'
import { MINUTE } from '../units.ts'
import { Facts } from './facts.ts'
import { sourceOf, work } from './program.ts'
import { countsOf, delayOf, WORKER_RULES } from './rules.ts'
import { FIRST_QUIET_TENANT, type WorkerScenario } from './scenario.ts'

const LAST_CALL_MS = 15 * MINUTE

export async function playWorkers(scenario: WorkerScenario): Promise<Played> {
  const troubles = scenario.troubles.filter(({ tenant }) => tenant === undefined)
  const messages = scenario.messages.filter(({ tenant }) => tenant >= FIRST_QUIET_TENANT)
  const facts = await factsOf(scenario)
  const calm = messages.length < scenario.messages.length ? await factsOf({ ...scenario, troubles, messages }) : facts
  return {
    violations: brokenRules(WORKER_RULES, facts, calm),
    counts: countsOf(facts, calm),
    delay: delayOf(facts, calm),
    lines: () => [
      ...linesOf(scenario),
      ...facts.journal.lines(),
      'Without the troubled keys:',
      ...calm.journal.lines(),
    ],
  }
}

async function factsOf(scenario: WorkerScenario): Promise<Facts> {
  const journal = await record(scenario, LAST_CALL_MS, (around, options) => work(scenario, around, options))
  return new Facts(scenario, journal)
}

function linesOf(scenario: WorkerScenario): string[] {
  const { troubles, messages, workers = 1, latencyMs, deploys } = scenario
  const arrivalsOf = (tenant: number): string[] =>
    messages.filter((each) => each.tenant === tenant).map((each) => `${idOf(each)}@${each.atMs}`)
  const tenants = [...new Set(messages.map(({ tenant }) => tenant))].sort()
  return [
    sourceOf(scenario),
    ...[{ workers, latencyMs, deploys }, ...troubles].map((each) => JSON.stringify(each)),
    ...tenants.map((tenant) => `tenant${tenant} sends ${arrivalsOf(tenant).join(' ')}`),
  ]
}
