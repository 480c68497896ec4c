/** `npm run campaign` plays rounds on one backend until its time is over. Each round has the next seed. */
import { execFileSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { Argument, Command } from 'commander'
import { bundle } from '../../support/bundle.ts'
import { wholeNumber } from '../workload/flags.ts'
import { DEPLOYMENTS } from './deployments.ts'
import { FULL_IMPORT, IMPORT_STORES, IMPORT_WORKER, playImport } from './import/round.ts'
import { OUTAGE_WORKER, playOutage } from './outage/round.ts'
import type { Round } from './record.ts'
import { PROGRAM, playRound } from './round.ts'
import { playTenants, TENANTS_STORES, TENANTS_WORKER } from './tenants/round.ts'

/** With each fault three times, a round spends most of its time under faults, and little on its start and its end. */
const TIMES = 3
const BROKERS = ['rabbitmq', 'nats', 'sqs']

const command = new Command('npm run campaign --')
  .description('Runs producers and workers on a real store or broker under faults, and checks their history.')
  .addArgument(new Argument('<backend>', 'the store or broker').choices([...Object.keys(DEPLOYMENTS), ...BROKERS]))
  .option('--minutes <count>', 'begin no round after this time', wholeNumber, 1)
  .option('--seed <seed>', 'the seed of the first round', wholeNumber, 1)
  .option('--import', 'import a million rows through 50 stops and 10 kills instead')
  .option('--outage <seconds>', 'stop the PostgreSQL that the handlers write to for so long instead', wholeNumber)
  .option('--no-outlast', 'with --outage: leave outlastOutages out, and see rules break')
  .option('--tenants <minutes>', 'serve 10,000 tenants, of which 2 % are down, for so long instead', wholeNumber)
  .option('--kills', 'with --tenants: first kill all workers three times, and restart the store')
  .parse()
const [backend] = command.processedArgs
const { minutes, seed: firstSeed, import: isImport, outage, outlast, tenants, kills = false } = command.opts()
if (isImport && !IMPORT_STORES.includes(backend)) command.error(`--import needs one of ${IMPORT_STORES.join(', ')}`)
if (outage && (isImport || BROKERS.includes(backend))) command.error('--outage needs a store, and no --import')
if (tenants && (isImport || outage || !TENANTS_STORES.includes(backend)))
  command.error(`--tenants needs one of ${TENANTS_STORES.join(', ')}, and neither --import nor --outage`)
if (kills && !tenants) command.error('--kills needs --tenants')

const play = await (BROKERS.includes(backend) ? prepareBroker() : prepareStore())
process.once('SIGINT', () => process.exit(130))

const rounds: Round[] = []
const beganAt = performance.now()
for (let seed = firstSeed; performance.now() - beganAt < minutes * 60_000; seed++) {
  const round = await play(seed)
  rounds.push(round)
  console.log(`seed ${seed}: ${countsOf([round])}`)
  for (const [name, peak] of Object.entries(round.peaks ?? {})) console.log(`  at most ${peak} ${name}`)
  for (const { rule, detail } of round.violations) console.log(`BROKEN ${rule}: ${detail}`)
  if (round.history) console.log(`the history is in ${round.history}`)
}

const faults = rounds.flatMap((round) => round.faults)
const failed = rounds.filter(({ violations }) => violations.length > 0).length
console.log(`\n${backend}: ${rounds.length} rounds, ${countsOf(rounds)}`)
for (const kind of new Set(faults.toSorted()))
  console.log(`  ${faults.filter((each) => each === kind).length} × ${kind}`)
console.log(failed === 0 ? 'no rule was broken' : `${failed} of the rounds broke a rule`)
if (failed > 0) process.exitCode = 1

async function prepareStore(): Promise<(seed: number) => Promise<Round>> {
  const worker = (isImport && IMPORT_WORKER) || (outage && OUTAGE_WORKER) || (tenants && TENANTS_WORKER)
  const { folder, paths } = await bundle([worker || PROGRAM])
  process.once('exit', () => rmSync(folder, { recursive: true }))
  if (isImport) return (seed) => playImport(backend, seed, paths[0] as string, FULL_IMPORT)
  if (outage)
    return (seed) => playOutage(backend, seed, paths[0] as string, { downMs: outage * 1_000, outlasts: outlast })
  if (tenants)
    return (seed) => playTenants(backend, seed, paths[0] as string, { ms: tenants * 60_000, hasKills: kills })
  return (seed) => playRound(backend, seed, paths[0] as string, TIMES)
}

/** A campaign on a store does without the brokers and their clients, so they are installed and loaded only here. */
async function prepareBroker(): Promise<(seed: number) => Promise<Round>> {
  const setup = fileURLToPath(new URL('../../../scripts/setup.mjs', import.meta.url))
  execFileSync(process.execPath, [setup, '--brokers'], { stdio: 'inherit' })
  const { playBrokerRound } = await import('./brokers/round.ts')
  return (seed) => playBrokerRound(backend, seed)
}

function countsOf(all: readonly Round[]): string {
  const sum = (countOf: (round: Round) => number) => all.reduce((total, round) => total + countOf(round), 0)
  const counts = Object.keys(all[0]?.counts ?? {}).map((name) => `${sum((round) => round.counts[name] ?? 0)} ${name}`)
  return `${counts.join(', ')}, ${sum(({ faults }) => faults.length)} faults`
}
