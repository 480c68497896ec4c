/**
 * Measures all figures of the page on performance and of the README, and writes them there. Needs an idle machine.
 *
 * It runs the benches of `support/figures/plan.ts` one after the other, which takes about ten minutes. At the end it prints
 * the rates, and how far the run is from each goal.
 * `--into FOLDER` writes the copies of both pages in that folder instead, and a trial needs this option.
 * `--resume` keeps the results of the benches that the last run has finished.
 */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { ETCD, POSTGRES, pathOf, REDIS } from '../scripts/programs.js'
import { ROOT } from '../test/support/releases/live/build-release.ts'
import { goalsOf } from './support/figures/goals.ts'
import { checkPages, writePages } from './support/figures/pages.ts'
import { PLACES } from './support/figures/places.ts'
import { PLAN, type Run, type Setting, type Step, type StepName } from './support/figures/plan.ts'
import { Results } from './support/figures/results.ts'
import { describeHost, versionOf } from './support/header.ts'
import { installPeers, installServers } from './support/peers.ts'
import { isTrial } from './support/trial.ts'

const { values: options } = parseArgs({
  options: { into: { type: 'string' }, resume: { type: 'boolean' } },
})
if (isTrial && !options.into) throw new Error('the figures of a trial mean nothing, so a trial needs --into FOLDER')
const root = options.into ?? ROOT
const folder = join(root, '.cache', 'figures')

/** Runs `write` unless the run has this file already, and returns its text. A failure leaves no file. */
function keptIn(name: string, write: (file: string) => void): string {
  const [file, unfinished] = [join(folder, name), join(folder, 'unfinished')]
  if (!existsSync(file)) {
    rmSync(unfinished, { force: true })
    write(unfinished)
    renameSync(unfinished, file)
  }
  return readFileSync(file, 'utf8')
}

function resultsOf(name: StepName): Results {
  const { command, seconds }: Step = PLAN[name]
  const [bench, ...args] = command
  const lines = keptIn(`${name}.jsonl`, (file) => {
    const beganAt = performance.now()
    const env = {
      ...process.env,
      BENCH_RESULTS: file,
      BENCH_SECONDS: String(seconds),
    }
    const program = [...process.execArgv, join(ROOT, 'bench', `${bench}.ts`), ...args]
    execFileSync(process.execPath, program, { cwd: ROOT, env, stdio: 'inherit' })
    console.log(`\n${name} took ${Math.round((performance.now() - beganAt) / 1_000)} s\n`)
  })
  return new Results(
    lines
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
  )
}

function presentSetting(): Setting {
  const servers = Object.entries({ Redis: REDIS, PostgreSQL: POSTGRES, etcd: ETCD }).map(([name, program]) => {
    const answer = execFileSync(pathOf(program), ['--version'], { encoding: 'utf8' })
    return `${name} ${/\d+\.\d+/.exec(answer)?.[0]}`
  })
  return {
    version: versionOf('millrace'),
    date: new Date().toISOString().slice(0, 10),
    host: describeHost(),
    programs: [`Node ${process.versions.node}`, ...servers],
  }
}

checkPages(root)
installPeers()
installServers()
if (!options.resume) rmSync(folder, { recursive: true, force: true })
mkdirSync(folder, { recursive: true })
const setting = JSON.parse(keptIn('setting.json', (file) => writeFileSync(file, JSON.stringify(presentSetting()))))
const results = Object.fromEntries((Object.keys(PLAN) as StepName[]).map((name) => [name, resultsOf(name)]))
const run = { ...results, setting } as Run
console.log(`## rates\n\n${PLACES.rates(run)}\n\n## goals\n\n${goalsOf(run)}\n`)
writePages(root, run)
console.log(`The pages in ${root} have the new figures. Check that the sentences around them still hold.`)
