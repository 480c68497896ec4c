/**
 * Plays a broken host or a bad deploy, with and without the manual's advice.
 *
 *   scenario.ts  draws the fleet, its traffic and its trouble
 *   fleet.ts     runs the manual's program on each host, and records the play
 *   rules.ts     judges that record
 */
import type { Played } from '../play.js'
import { Fleet } from './fleet.js'
import { HOST_RULES, textOf } from './rules.js'
import type { HostScenario } from './scenario.js'

export async function playHosts(scenario: HostScenario): Promise<Played> {
  const isAdvised = scenario.advice !== 'none'
  const alone = isAdvised && scenario.trouble === 'broken host' ? await new Fleet(scenario, 1).record() : undefined
  const journal = await new Fleet(scenario).record()
  const how = isAdvised ? 'with advice' : 'without advice'
  return {
    violations: Object.entries(HOST_RULES).flatMap(([rule, check]) =>
      [...check(journal, scenario, alone)].slice(0, 3).map((detail) => ({ rule, detail })),
    ),
    counts: { [`good jobs ${how}`]: journal.jobs, [`dead ${how}`]: journal.dead },
    lines: () => [
      JSON.stringify(scenario),
      ...journal.looks.map(textOf),
      `of ${journal.jobs} good jobs, ${journal.doneAt.length} are done, and ${journal.dead} are dead`,
    ],
  }
}
