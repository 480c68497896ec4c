/** The program that `judge.ts` bundles and starts. */
import '../world.ts'
import type { Violation } from '../../workload/checker/check.ts'
import { exitIfFrozen } from '../fleet/freeze-guard.ts'
import { CONSUMERS, type Consumer } from './consumers.ts'
import { RUNS, TROUBLES } from './facts.ts'
import type { Order, Verdict } from './judge.ts'
import { Play } from './play.ts'
import { playRoomy } from './play-roomy.ts'
import type { Verb } from './producers/facts.ts'
import { OPTIONS } from './producers/options.ts'
import { OUTAGES_MS, ProducerPlay } from './producers/play.ts'
import { ROOMY } from './roomy.ts'
import { SETTINGS, type Setting } from './settings.ts'

interface Pair extends Pick<Verdict, 'subject' | 'circumstances'> {
  play(seed: number): Promise<Violation[]>
}

const settings = Object.keys(SETTINGS) as Setting[]
const consumers = Object.keys(CONSUMERS) as Consumer[]

function* pairsOfSettings(): Iterable<Pair> {
  for (const setting of settings)
    for (const consumer of consumers)
      for (const trouble of TROUBLES) {
        const play = (seed: number) => new Play(SETTINGS[setting], consumer, trouble, seed).run()
        yield { subject: setting, circumstances: [consumer, trouble], play }
      }
}

function* pairsOfRoomyLimits(): Iterable<Pair> {
  for (const setting of settings.filter((each) => ROOMY[each]))
    for (const consumer of consumers)
      for (const trouble of RUNS) {
        const play = (seed: number) => playRoomy(setting, consumer, trouble, seed)
        yield { subject: `roomy ${setting}`, circumstances: [consumer, trouble], play }
      }
}

function* pairsOfProducers(verb: Verb): Iterable<Pair> {
  const scenes = [true, false].flatMap((isPatient) =>
    OUTAGES_MS.flatMap((outageMs) => [true, false].map((isNew) => ({ verb, isPatient, outageMs, isNew }))),
  )
  for (const [option, row] of Object.entries(OPTIONS[verb]))
    for (const scene of scenes) {
      const circumstances = [
        `${scene.isPatient ? 'with' : 'without'} waitForStoreMs`,
        scene.isNew ? 'a new producer' : 'a running producer',
        `an outage of ${scene.outageMs} ms`,
      ]
      yield { subject: `${verb}.${option}`, circumstances, play: (seed) => new ProducerPlay(row, scene, seed).run() }
    }
}

Error.stackTraceLimit = 0
exitIfFrozen()
const { seeds, subjects }: Order = JSON.parse(process.argv[2] as string)
const ofProducers = (Object.keys(OPTIONS) as Verb[]).flatMap((verb) => [...pairsOfProducers(verb)])
const pairs = [...pairsOfSettings(), ...pairsOfRoomyLimits(), ...ofProducers]
const chosen = pairs.filter(({ subject }) => subjects?.some((start) => subject.startsWith(start)) ?? true)
const verdicts: Verdict[] = []
for (const seed of seeds)
  for (const { play, ...pair } of chosen) verdicts.push({ seed, ...pair, violations: await play(seed) })
process.stdout.write(JSON.stringify(verdicts))
