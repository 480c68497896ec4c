/** The program that `judge.ts` bundles and starts. It plays one load, and the variants with which the rules compare that load. */
import '../world.ts'
import { exitIfFrozen } from '../fleet/freeze-guard.ts'
import { MINUTE } from '../units.ts'
import type { Order, Verdict } from './judge.ts'
import type { Load } from './load.ts'
import { Play, type Watcher } from './play.ts'
import { mostEffectsIn, RULES } from './rules.ts'

Error.stackTraceLimit = 0
exitIfFrozen()
const { load, showsWork }: Order = JSON.parse(process.argv[2] as string)
const playWith = (changes: Partial<Load>) => new Play({ ...load, ...changes }).run()

const findings: string[] = []
const operator: Watcher = {
  everyMs: MINUTE / 2,
  async look(queue, { brokenWorker }) {
    if (brokenWorker) findings.push(...(await queue.diagnose()).map(({ sentence }) => sentence))
  },
}
const otherTroubles = load.troubles.filter(({ of }) => of !== 'worker')
const hasBrokenWorker = otherTroubles.length < load.troubles.length
const hasPoison = load.troubles.some(({ how }) => how === 400)
const deepTroubles = load.troubles.map((trouble) => ({ ...trouble, backlog: 10 * (trouble.backlog ?? 0) }))

const main = await new Play(load, hasBrokenWorker ? operator : undefined).run()
const plain = showsWork || hasPoison ? await playWith({ isPlain: true }) : undefined
const tenfold = load.isTenfoldToo ? await playWith({ troubles: deepTroubles }) : undefined
const withoutBrokenWorker = hasBrokenWorker
  ? await playWith({ workers: load.workers - 1, troubles: otherTroubles })
  : undefined

const variants = { work: plain, 'backlog × 10': tenfold, 'others alone': withoutBrokenWorker }
const verdict: Verdict = {
  periods: [
    ...main.periods.map((period) => ({ play: 'runWorker', ...period })),
    ...Object.entries(variants).flatMap(
      ([play, ledger]) => ledger?.periods.slice(-1).map((last) => ({ play, ...last })) ?? [],
    ),
  ],
  messages: main.messages.length,
  mostEffects: mostEffectsIn(main),
  processorMs: process.cpuUsage().user / 1_000,
  violations: Object.entries(RULES).flatMap(([rule, check]) =>
    check({ main, plain, tenfold, withoutBrokenWorker, findings }, load).map((detail) => ({ rule, detail })),
  ),
}
process.stdout.write(JSON.stringify(verdict))
