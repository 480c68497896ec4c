/** The output of `npm run simulate -- --compare`. */
import type { Compared } from './compare.js'
import { describeSteps } from './program.js'

/** Prints a line for each program that has got worse, and returns how many rules are broken. */
export function printSearch(all: readonly Compared[], command: string): number {
  const worse = all.filter(({ regressions }) => regressions.length > 0)
  const sumOf = (side: 'before' | 'after', figure: 'paid' | 'dead') =>
    all.reduce((sum, each) => sum + each[side][0][figure], 0)
  const change = (figure: 'paid' | 'dead') => `${sumOf('before', figure)} before and ${sumOf('after', figure)} after`
  console.log(
    `${all.length} programs, ${worse.length} worse. Paid calls: ${change('paid')}. Dead letters: ${change('dead')}`,
  )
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

/** Prints a program and its first play on each release, and returns how many rules are broken. */
export function printProgram({ program: { steps, ...load }, before, after, regressions }: Compared): number {
  console.log([JSON.stringify(load), ...describeSteps(steps)].join('\n'))
  console.log(`before ${JSON.stringify(before[0])}\nafter  ${JSON.stringify(after[0])}`)
  for (const { rule, detail } of regressions) console.log(`BROKEN ${rule}: ${detail}`)
  return regressions.length
}
