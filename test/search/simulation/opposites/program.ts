/** The program that `judge.ts` bundles and starts. */
import '../world.ts'
import { WAY_NAMES } from '../../../support/service-outages/ways.ts'
import type { Verdict } from './judge.ts'
import { play } from './play.ts'
import { TROUBLES } from './troubles.ts'

Error.stackTraceLimit = 0
const verdicts: Verdict[] = []
for (const [trouble, row] of Object.entries(TROUBLES))
  for (const way of row.ways ?? WAY_NAMES) verdicts.push({ trouble, way, maxMs: row.maxMs, ...(await play(row, way)) })
process.stdout.write(JSON.stringify(verdicts))
