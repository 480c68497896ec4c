/** Holds the findings, the alerts and the scaling rules against the incident that a play really has. It needs `promtool`. */
import { metricsOf } from '../../../../../src/http/dashboard/monitor/metrics.ts'
import { evaluateRules } from '../../../../support/http/monitor/promtool.ts'
import { runBundled } from '../../simulator.ts'
import { drawIncident, type Incident, LOOK_MS, UNTIL_MS } from './draw-incident.ts'
import { type Evaluated, type Look, RULES } from './rules.ts'

/** Fulfils with one line for each broken rule. */
async function judgeIncident(incident: Incident): Promise<string[]> {
  const looks: Look[] = await runBundled('scale/incidents/program.ts', incident, {})
  const seen = {
    looks,
    during: await evaluate(looks.filter(({ atMs }) => atMs < UNTIL_MS)),
    after: await evaluate(looks),
  }
  return Object.entries(RULES).flatMap(([rule, check]) => {
    const details = [...check(seen, incident)]
    return details.length > 0 ? `${rule} (${details.length} times): ${details[0]}` : []
  })
}

/** Returns the number of seeds that break a rule. */
export async function printIncidents(seeds: readonly number[]): Promise<number> {
  let broken = 0
  for (const incident of seeds.map(drawIncident)) {
    const lines = await judgeIncident(incident)
    console.log(
      lines.length > 0 ? JSON.stringify(incident).replaceAll('"', '') : `--seed ${incident.seed}: ${incident.kind}`,
    )
    for (const line of lines) console.log(`BROKEN ${line}`)
    if (lines.length > 0) broken += 1
  }
  return broken
}

async function evaluate(looks: readonly Look[]): Promise<Evaluated> {
  const pages = await Promise.all(looks.map(({ scrape }) => metricsOf({ store: 'memory', scrape: async () => scrape })))
  return evaluateRules(
    pages.map(({ text }) => text),
    LOOK_MS,
  )
}
