/**
 * Plays a pipeline of `../pipelines` twice: without and with one troubled key. The other keys get the same messages at the same times,
 * and all calls take a fixed time. So each difference between the two records is due to the troubled key.
 *
 *   draw-scenario.ts  draws a pipeline, its tenants and the trouble
 *   recipe.ts         changes that pipeline as the manual advises for many tenants
 *   rules.ts          compares the two records
 */
import { Facts, violationsOf } from '../pipelines/facts.ts'
import { linesOf, PipelinePlay } from '../pipelines/play.ts'
import { STOP_RULES } from '../pipelines/stop-rules.ts'
import type { Played } from '../play.ts'
import { type IsolationScenario, withRecipe } from './recipe.ts'
import { ISOLATION_RULES, Pair } from './rules.ts'

export async function playPair(drawn: IsolationScenario): Promise<Played> {
  const scenario = withRecipe(drawn)
  const calm = new Facts(await new PipelinePlay({ ...scenario, troubled: undefined }).record(), scenario)
  const pair = new Pair(await new PipelinePlay(scenario).record(), scenario, calm)
  return {
    violations: [...violationsOf(calm, {}), ...violationsOf(pair, { ...ISOLATION_RULES, ...STOP_RULES })],
    counts: {
      calls: pair.journal.all('began').length,
      faults: pair.claims.filter(({ isAtFault, overQuota }) => isAtFault || overQuota.size > 0).length,
    },
    delay: { shape: drawn.trouble, ms: pair.latest.ms },
    lines: () => [...linesOf(pair), 'Without the troubled key:', ...calm.journal.lines()],
  }
}
