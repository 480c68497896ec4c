/**
 * Plays a broken host, a bad deploy or failing tenants, under each way to run a flow, with default settings.
 *
 *   scenario.ts  draws the fleet, its traffic and its trouble
 *   direct.ts    runs a worker on each host, and records the play
 *   rules.ts     judges that record
 *
 * `../opposites` plays the messages that must not be retried for long.
 */

import { brokenRules } from '../broken-rules.ts'
import type { Played } from '../play.ts'
import { record } from './direct.ts'
import { HOST_RULES, textOf } from './rules.ts'
import type { HostScenario } from './scenario.ts'

export async function playHosts(scenario: HostScenario): Promise<Played> {
  const { way, trouble } = scenario
  const isCompared = trouble === 'thirty failing tenants' || (trouble === 'broken host' && way === 'breaker')
  const calm = isCompared ? await record(scenario, 'calm') : undefined
  const journal = await record(scenario, 'troubled')
  return {
    violations: brokenRules(HOST_RULES, journal, scenario, calm),
    counts: {
      'good jobs': journal.jobs,
      'of them dead': journal.dead,
      [`plays with ${trouble}`]: 1,
      [`plays under ${way}`]: 1,
    },
    lines: () => [
      JSON.stringify(scenario),
      ...journal.looks.map(textOf),
      `of ${journal.jobs} good jobs, ${journal.doneAt.size} are done, and ${journal.dead} are dead`,
    ],
  }
}
