/** The program that `judge.ts` bundles and starts. */
import '../world.js'
import { WAY_NAMES } from '../../../support/service-outages/ways.js'
import type { Verdict } from './judge.js'
import { play } from './play.js'
import { TROUBLES } from './troubles.js'

Error.stackTraceLimit = 0
const verdicts: Verdict[] = []
for (const [trouble, row] of Object.entries(TROUBLES))
  for (const way of row.ways ?? WAY_NAMES) verdicts.push({ trouble, way, maxMs: row.maxMs, ...(await play(row, way)) })
process.stdout.write(JSON.stringify(verdicts))
