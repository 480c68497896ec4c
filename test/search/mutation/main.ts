/**
 * `npm run mutate` plants small faults in the code of pipelines, one at a time, and prints whether a test notices each.
 *
 *   mutants.ts   finds the mutants, and puts each behind a switch of switches.ts
 *   survey.ts    learns which tests reach each mutant
 *   trial.ts     runs those tests against one mutant
 *   worker.ts    keeps the process in which runner.ts plays the tests
 */
import { readFileSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { Command } from 'commander'
import { Random } from '../../support/random.ts'
import { setup as useTemporaryFolder } from '../../support/temporary-folder.ts'
import { wholeNumber } from '../workload/flags.ts'
import { instrument, type Mutant } from './mutants.ts'
import { filesIn, nearestFirst, survey } from './survey.ts'
import { judge, type Verdict } from './trial.ts'
import { Worker } from './worker.ts'

const ROOMS = ['delivery/failure', 'recovery', 'step', 'lanes', 'stages', 'splits', 'adaptive']
const FOLDERS = ['operators', 'sinks', ...ROOMS.map((room) => `engine/${room}`)]
/** Failed tests leave timers and memory behind. */
const MUTANTS_PER_PROCESS = 200

const command = new Command('npm run mutate --')
  .description('Draws mutants of the operators, the sinks and their engine, and runs the tests that reach each.')
  .argument('[places...]', 'draw only from these folders or files, such as src/sinks, or from a FILE:LINE')
  .option('--seed <seed>', 'decides the draw', wholeNumber, 1)
  .option('--count <count>', 'how many mutants to draw', wholeNumber, 100)
  .option('--from <number>', 'continue an interrupted draw at this mutant', wholeNumber, 1)
  .option('--nearest <count>', 'run at most so many tests for each mutant (default: all that reach it)', wholeNumber)
const { seed, count, from, nearest } = command.parse().opts()

const mutants: Mutant[] = []
const files = FOLDERS.flatMap((folder) => filesIn(`src/${folder}`))
const texts = new Map(files.map((file) => [resolve(file), instrument(file, readFileSync(file, 'utf8'), mutants)]))
const candidates = command.args.length > 0 ? [...new Set(command.args.flatMap(mutantsAt))] : mutants
const drawn = new Random(seed).shuffled(candidates).slice(from - 1, count)

const removeTemporaryFolder = useTemporaryFolder()
const worker = new Worker(texts)
try {
  const reaching = await survey(worker, mutants)
  const totals = { caught: 0, hung: 0, survived: 0, unreached: 0, undecided: 0 }
  for (const [index, mutant] of drawn.entries()) {
    if (index % MUTANTS_PER_PROCESS === 0) await worker.reset()
    const tests = nearestFirst(mutant, mutants, reaching)
    const chosen = tests.slice(0, nearest)
    const { outcome, test }: Verdict = tests[0] ? await judge(worker, mutant.id, chosen) : { outcome: 'unreached' }
    const evidence = test ? `${test.file}: ${test.title}` : `${chosen.length} of ${tests.length} tests`
    console.log(`${from + index} ${outcome} ${mutant.file}:${mutant.line} ${mutant.change} (${evidence})`)
    totals[outcome] += 1
  }
  const counts = Object.entries(totals).map(([outcome, total]) => `${total} ${outcome}`)
  console.log(`${drawn.length} of ${candidates.length} mutants: ${counts.join(', ')}`)
  // Vitest has taken each replaced process for a failure.
  await worker.reset()
  process.exitCode = totals.undecided > 0 ? 1 : 0
} finally {
  await worker.close()
  removeTemporaryFolder?.()
}

function mutantsAt(place: string): Mutant[] {
  const path = relative('.', place)
  const found = mutants.filter(({ file, line }) => file.startsWith(path) || `${file}:${line}` === path)
  return found.length > 0 ? found : command.error(`error: ${place} has no mutants. They are in src/{${FOLDERS}}.`)
}
