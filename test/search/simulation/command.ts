/** `npm run simulate` searches for a seed that breaks a rule, or shows the record of one seed. */

import { Command, Option } from 'commander'
import { NEWEST, TODAY } from '../../support/releases/versions.ts'
import { wholeNumber } from '../workload/flags.ts'
import { printVerdicts } from './adaptive/judge.ts'
import { KIND_COUNT } from './adaptive/scenario.ts'
import { judge, printDraws } from './baseline/judge.ts'
import { judgeOpposites, printOpposites } from './opposites/judge.ts'
import { judgePairs, printPairs } from './pairs/judge.ts'
import { PLANTED_FAULTS } from './planted-faults.ts'
import { ACCEPTED } from './releases/accepted.ts'
import { compare, SUBJECTS } from './releases/compare.ts'
import { printComparison } from './releases/print.ts'
import { drawLoad } from './scale/draw-load.ts'
import { printIncidents } from './scale/incidents/judge.ts'
import { printLoads } from './scale/judge.ts'
import { LOAD_NAMES, loadsNamed } from './scale/named-loads.ts'
import { record, replay, search } from './simulator.ts'

const FAMILIES = {
  runs: 'draw other scenarios, which aim at the runs of a workflow',
  programs: 'draw the function of a workflow, and check its effects',
  turns: 'as --programs, with limits for the runs',
  pipelines: 'draw a tree of operators, and check its effects',
  services: 'as --pipelines, but each runs under runWorker',
  chains: 'as --pipelines, but only those whose rate and reports can be checked',
  isolation: 'play a pipeline for many tenants with and without a troubled key, and compare the other keys',
  advice: 'change a pipeline as its report advises, and compare the rates of its acks',
  changes: 'let the steps of a pipeline change their rows in place, make their calls fail, and check each saved row',
  imports: 'import a file through deploys, edits and other ordinary mistakes, and check its rows and counts',
  outages: 'play a pipeline under outlastOutages through outages, deploys and poison',
  workers: 'play a pipeline that has only runWorker through two troubles at once, and compare the other keys',
  hosts:
    'play a broken host, a bad deploy or failing tenants with default settings, and check the jobs and the findings',
}

/** These searches are slow, so they play fewer seeds by default. */
const USUAL_SEEDS = {
  adaptive: KIND_COUNT,
  scale: 20,
  incidents: 24,
  baseline: 300,
  pairs: 4,
  hosts: 100,
  compare: 200,
}

const command = new Command('npm run simulate --')
  .description('Plays several processes on one store in virtual time, and checks their record.')
  .option('--seeds <count>', 'how many seeds to play', wholeNumber, 1_000)
  .option('--from <seed>', 'the first of these seeds (default: 1, or one that finds the planted bug)', wholeNumber)
  .addOption(
    new Option('--seed <seed>', 'print the record of one seed').argParser(wholeNumber).conflicts(['seeds', 'from']),
  )
  .option('--rule <rule>', 'with --seed: the broken rule to keep while shrinking. Default: the first')
  .option('--no-shrink', 'with --seed: do not make a scenario that breaks a rule smaller')
  .addOption(
    new Option('--plant <bug>', 'put a known bug into the library, and draw the scenarios that find it').choices(
      Object.keys(PLANTED_FAULTS),
    ),
  )
const families = Object.keys(FAMILIES) as (keyof typeof FAMILIES)[]
const onCommit = (name: string, text: string) =>
  new Option(`--${name} [commit]`, `${text} (default: the working tree)`).preset(TODAY)
/** These searches have a program of their own. */
const others = [
  new Option(
    '--compare [commits...]',
    `play the same programs on two commits, and compare them (default: ${NEWEST}, and then the working tree)`,
  ),
  new Option('--adaptive', 'judge an adaptive concurrency on drawn services (default: one seed of each kind)'),
  new Option(
    '--scale [loads...]',
    `play a large service with tenants that stay down: these loads, or ${USUAL_SEEDS.scale} drawn ones`,
  ).choices(LOAD_NAMES),
  new Option('--incidents', 'play one incident in a large service, and check the findings, alerts and scaling rules'),
  onCommit('baseline', 'play ordinary services under runWorker and under plain retries, and count who wins'),
  onCommit(
    'pairs',
    'play each stored setting with each consumer and trouble, and each option of a producer in an outage',
  ),
  onCommit('opposites', 'play a bad message wherever something waits for it'),
].map((option) => option.conflicts(option.name() === 'baseline' ? 'plant' : ['plant', 'record']))
const searches = [...families.map((name) => new Option(`--${name}`, FAMILIES[name])), ...others]
for (const option of searches)
  command.addOption(option.conflicts(searches.filter((other) => other !== option).map((other) => other.name())))
command
  .addOption(new Option('--only <subject>', 'with --compare: play only these').choices(Object.keys(SUBJECTS)))
  .option(
    '--record',
    'print a digest of the calls and their instants for each seed of the working tree, or all calls of one --seed',
  )
const { seeds, from, seed, shrink, rule, plant, ...flags } = command.parse().opts()
const planted = PLANTED_FAULTS[plant]
const family = families.find((name) => flags[name]) ?? planted?.family
const usual = Object.entries(USUAL_SEEDS).find(([name]) => flags[name])?.[1]
const length = usual && command.getOptionValueSource('seeds') === 'default' ? usual : seeds
const drawn = seed === undefined ? Array.from({ length }, (_, at) => (from ?? 1) + at) : [seed]

if (flags.record) {
  if ((flags.baseline ?? TODAY) !== TODAY) command.error('error: --record plays only the working tree')
  console.log((await record({ seeds: drawn, family, isBaseline: Boolean(flags.baseline) }, planted)).join('\n'))
} else if (flags.adaptive) end(await printVerdicts(drawn))
else if (flags.scale === true) end(await printLoads(drawn.map((each) => [`--seed ${each}`, drawLoad(each)])))
else if (flags.scale) end(await printLoads(loadsNamed(flags.scale, seed)))
else if (flags.incidents) end(await printIncidents(drawn))
else if (flags.baseline) end(printDraws(await judge(drawn, flags.baseline)))
else if (flags.pairs) end(printPairs(await judgePairs({ seeds: drawn }, flags.pairs)))
else if (flags.opposites) end(printOpposites(await judgeOpposites(flags.opposites)))
else if (flags.compare) {
  const named: string[] = flags.compare === true ? [] : flags.compare
  if (named.length > 2) command.error(`error: --compare takes two commits at most, but got ${named.length}`)
  const [earlier = NEWEST, later = TODAY] = named
  let different = 0
  for (const subject of flags.only ? [flags.only] : Object.keys(SUBJECTS)) {
    const kinds = earlier === NEWEST ? ACCEPTED[subject] : []
    const comparison = { subject, releases: [earlier, later] as const, seeds: drawn, kinds }
    different += printComparison(comparison, await compare(comparison))
  }
  end(different)
} else if (seed === undefined) {
  const total = await search({ from: from ?? planted?.from ?? 1, seeds, family }, planted)
  const hours = (total.simulatedMs / 3_600_000).toFixed(1)
  const counts = Object.entries(total.counts).map(([name, count]) => `${count} ${name}`)
  console.log(`${total.seeds} seeds, ${hours} simulated hours, ${counts.join(', ')}`)
  for (const [shape, { count, ratio, seed }] of Object.entries(total.slowest).sort())
    console.log(
      `${shape}: the slowest of ${count} chains reached ${ratio.toFixed(2)} of its limit, with --seed ${seed}`,
    )
  for (const [shape, { count, delayed, ms, seed }] of Object.entries(total.delays).sort())
    console.log(
      `${shape}: ${delayed} of ${count} failed to isolate. The longest delay was ${ms} ms, with --seed ${seed}`,
    )
  for (const [remedy, { raised, kept, lowered }] of Object.entries(total.trials).sort()) {
    const useless = kept.length > 0 ? `. No effect with --seed ${kept.slice(0, 5).join(', ')}` : ''
    console.log(
      `${remedy}: ${raised.length} raised the rate, ${kept.length} kept it, ${lowered.length} lowered it${useless}`,
    )
  }
  const broken = Object.entries(total.broken)
  const again = [plant && `--plant ${plant}`, family && `--${family}`, '--seed'].filter(Boolean).join(' ')
  const examples = (all: number[]) => `${all.length} of the seeds, such as ${again} ${all.slice(0, 5).join(', ')}`
  for (const [rule, all] of broken) console.log(`BROKEN ${rule}: by ${examples(all)}`)
  end(broken.length)
} else {
  if (shrink) console.error('If the seed breaks a rule, shrinking can take minutes. --no-shrink skips it.')
  const { lines, violations } = await replay({ seed, shrinks: shrink, rule, family }, planted)
  console.log(lines.join('\n'))
  for (const { rule, detail } of violations) console.log(`BROKEN ${rule}: ${detail}`)
  end(violations.length)
}

function end(brokenRules: number): void {
  if (brokenRules > 0) process.exitCode = 1
  else console.log('no rule was broken')
}
