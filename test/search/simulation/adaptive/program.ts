/** The program that `judge.ts` bundles and starts. */
import '../world.ts'
import { bestFixed } from './best-fixed.ts'
import type { Verdict } from './judge.ts'
import { Play } from './play.ts'
import { drawScenario } from './scenario.ts'

Error.stackTraceLimit = 0
const seeds: number[] = JSON.parse(process.argv[2] as string)
const verdicts: Verdict[] = []
for (const scenario of seeds.map(drawScenario)) {
  const bestUnderRun = await bestFixed(scenario, 'run')
  for (const sink of ['run', 'runWorker'] as const) {
    // Only beside a troubled tenant can `runWorker` finish more than `run`.
    const best = scenario.tenantService && sink !== 'run' ? await bestFixed(scenario, sink) : bestUnderRun
    const figures = await new Play(scenario, 'adaptive', sink).run()
    verdicts.push({ ...figures, goodput: figures.goodput / best.goodput, scenario, sink, bestLanes: best.lanes })
  }
}
process.stdout.write(JSON.stringify(verdicts))
