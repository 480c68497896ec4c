/**
 * Plays a broken host, a bad deploy or failing tenants, under each way to run a flow, with default settings.
 *
 *   scenario.ts  draws the fleet, its traffic and its trouble
 *   fleet.ts     runs a worker on each host, and records the play
 *   rules.ts     judges that record
 *
 * `../opposites` plays the messages that must not be retried for long.
 */
import type { Played } from '../play.js'
import { Fleet } from './fleet.js'
import { HOST_RULES, textOf } from './rules.js'
import type { HostScenario } from './scenario.js'

export async function playHosts(scenario: HostScenario): Promise<Played> {
  const { way, trouble } = scenario
  const isCompared = trouble === 'thirty failing tenants' || (trouble === 'broken host' && way === 'breaker')
  const calm = isCompared ? await new Fleet(scenario, 'calm').record() : undefined
  const journal = await new Fleet(scenario, 'troubled').record()
  return {
    violations: Object.entries(HOST_RULES).flatMap(([rule, check]) =>
      [...check(journal, scenario, calm)].slice(0, 3).map((detail) => ({ rule, detail })),
    ),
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
