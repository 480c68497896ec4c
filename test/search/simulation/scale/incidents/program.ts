/** The program that `judge.ts` bundles and starts. It plays one incident, and prints what an operator has seen. */
import '../../world.ts'
import { openQueueOf } from '../../../../../src/engine/store/open-queue.ts'
import { Monitor } from '../../../../../src/http/dashboard/monitor/monitor.ts'
import { Play, type Watcher } from '../play.ts'
import { LOOK_MS } from './draw-incident.ts'
import type { Look } from './rules.ts'

Error.stackTraceLimit = 0
const looks: Look[] = []
let monitor: Monitor | undefined
const operator: Watcher = {
  everyMs: LOOK_MS,
  async look(queue, { atMs }) {
    monitor ??= new Monitor(openQueueOf(queue).backend)
    const [findings, scrape] = await Promise.all([queue.diagnose(), monitor.scrape()])
    const listed = (await monitor.history(queue.name)).failingKeys?.items.map(({ key }) => key) ?? []
    looks.push({ atMs, findings, scrape, listed })
  },
}
const { crashes } = await new Play(JSON.parse(process.argv[2] as string), operator).run()
if (crashes.length > 0) throw new Error(crashes[0])
process.stdout.write(JSON.stringify(looks))
