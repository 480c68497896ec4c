/** The output of `npm run simulate -- --compare`. */
import type { Compared } from './compare.js'
import { describeSteps } from './program.js'
import { costsOf, type Outcome } from './rules.js'

/** Prints a line for each program that has got worse, and returns how many rules are broken. */
export function printSearch(all: readonly Compared[], command: string): number {
  const worse = all.filter(({ regressions }) => regressions.length > 0)
  const sumOf = (side: 'before' | 'after', figure: 'paid' | 'dead') =>
    all.reduce((sum, each) => sum + each[side][0][figure], 0)
  const change = (figure: 'paid' | 'dead') => `${sumOf('before', figure)} before and ${sumOf('after', figure)} after`
  console.log(
    `${all.length} programs, ${worse.length} worse. Paid calls: ${change('paid')}. Dead letters: ${change('dead')}`,
  )
  printCosts(all, command)
  const rules = new Set(worse.flatMap(({ regressions }) => regressions.map(({ rule }) => rule)))
  for (const rule of rules) {
    console.log(`BROKEN ${rule}:`)
    for (const { program, regressions } of worse) {
      const first = regressions.find((each) => each.rule === rule)
      if (first) console.log(`  ${command} --seed ${program.seed}: ${first.detail}`)
    }
  }
  return rules.size
}

/** Under `runWorker` a cost breaks no rule. Most of these programs have had only one play, so a line may come from jitter. */
function printCosts(all: readonly Compared[], command: string): void {
  for (const { program, before, after } of all) {
    const [first] = program.sink === 'runWorker' ? costsOf(before, after) : []
    if (first) console.log(`cost under runWorker: ${command} --seed ${program.seed}: ${first.detail}`)
  }
}

/** Prints a program and its first play on each release, and returns how many rules are broken. */
export function printProgram({ program: { steps, ...load }, before, after, regressions }: Compared): number {
  console.log([JSON.stringify(load), ...describeSteps(steps)].join('\n'))
  const describe = ({ ends: _, ...figures }: Outcome) => JSON.stringify(figures)
  console.log(`before ${describe(before[0])}\nafter  ${describe(after[0])}`)
  for (const { rule, detail } of regressions) console.log(`BROKEN ${rule}: ${detail}`)
  return regressions.length
}
