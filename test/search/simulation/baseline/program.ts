/** The program that `judge.ts` bundles and starts. It plays the service of each seed in both styles. */
import '../world.ts'
import { exitIfFrozen } from '../fleet/freeze-guard.ts'
import { drawService } from './draw-service.ts'
import type { Draw } from './judge.ts'
import { playService } from './play.ts'

Error.stackTraceLimit = 0
exitIfFrozen()
const seeds: number[] = JSON.parse(process.argv[2] as string)
const draws: Draw[] = []
for (const service of seeds.map(drawService))
  draws.push({
    service,
    runWorker: await playService(service, 'runWorker'),
    plain: await playService(service, 'plain'),
  })
process.stdout.write(JSON.stringify(draws))
