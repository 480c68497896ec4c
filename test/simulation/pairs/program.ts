/** The program that `judge.ts` bundles and starts. */
import '../world.js'
import { exitIfFrozen } from '../scale/freeze-guard.js'
import { CONSUMERS, type Consumer } from './consumers.js'
import { TROUBLES } from './facts.js'
import type { Order, Verdict } from './judge.js'
import { Play } from './play.js'
import { SETTINGS, type Setting } from './settings.js'

Error.stackTraceLimit = 0
exitIfFrozen()
const { seeds, settings = Object.keys(SETTINGS) as Setting[] }: Order = JSON.parse(process.argv[2] as string)
const verdicts: Verdict[] = []
for (const seed of seeds)
  for (const setting of settings)
    for (const consumer of Object.keys(CONSUMERS) as Consumer[])
      for (const trouble of TROUBLES) {
        const violations = await new Play(SETTINGS[setting], consumer, trouble, seed).run()
        verdicts.push({ seed, setting, consumer, trouble, violations })
      }
process.stdout.write(JSON.stringify(verdicts))
