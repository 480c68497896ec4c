/** `npm run simulate` searches for a seed that breaks a rule, or shows the record of one seed. */
import { Command, Option } from 'commander'
import { wholeNumber } from '../workload/flags.js'
import { PLANTED_FAULTS } from './planted-faults.js'
import { replay, search } from './simulator.js'

const { seeds, from, seed, shrink, runs, plant } = new Command('npm run simulate --')
  .description('Plays several processes on one store in virtual time, and checks their record.')
  .option('--seeds <count>', 'how many seeds to play', wholeNumber, 1_000)
  .option('--from <seed>', 'the first of these seeds', wholeNumber, 1)
  .addOption(
    new Option('--seed <seed>', 'print the record of one seed').argParser(wholeNumber).conflicts(['seeds', 'from']),
  )
  .option('--runs', 'draw other scenarios, which aim at the runs of a workflow')
  .option('--no-shrink', 'with --seed: do not make a scenario that breaks a rule smaller')
  .addOption(
    new Option('--plant <bug>', 'put a known bug into the library. For a bug in workflows, add --runs').choices(
      Object.keys(PLANTED_FAULTS),
    ),
  )
  .parse()
  .opts()
const planted = PLANTED_FAULTS[plant]

if (seed === undefined) {
  const total = await search({ from, seeds, runs }, planted)
  const hours = (total.simulatedMs / 3_600_000).toFixed(1)
  console.log(`${total.seeds} seeds, ${hours} simulated hours, ${total.claims} claims, ${total.faults} faults`)
  const broken = Object.entries(total.broken)
  const flags = [plant && `--plant ${plant}`, runs && '--runs', '--seed'].filter(Boolean).join(' ')
  for (const [rule, all] of broken)
    console.log(`BROKEN ${rule}: by ${all.length} of the seeds, such as ${flags} ${all.slice(0, 5).join(', ')}`)
  end(broken.length)
} else {
  if (shrink) console.error('If the seed breaks a rule, shrinking can take minutes. --no-shrink skips it.')
  const { scenario, lines, violations } = await replay({ seed, shrinks: shrink, runs }, planted)
  console.log([JSON.stringify(scenario), ...lines].join('\n'))
  for (const { rule, detail } of violations) console.log(`BROKEN ${rule}: ${detail}`)
  end(violations.length)
}

function end(brokenRules: number): void {
  if (brokenRules > 0) process.exitCode = 1
  else console.log('no rule was broken')
}
