/** Hands the results of a bench to `figures.ts`, in the file that `BENCH_RESULTS` names. Each line is one `Result`. */
import { appendFileSync } from 'node:fs'
import { quantitiesOf } from './report.ts'
import type { Samples } from './scenario.ts'

export interface Result {
  readonly scenario: string
  readonly contender: string
  /** The title of its column, such as `operations/s`. */
  readonly quantity: string
  /** One for each round. */
  readonly values: readonly number[]
}

/** Does nothing without `BENCH_RESULTS`. */
export function record(scenario: string, samples: Samples): void {
  const file = process.env['BENCH_RESULTS']
  if (!file) return
  for (const [quantity, byContender] of quantitiesOf(samples))
    for (const [contender, values] of byContender)
      appendFileSync(file, `${JSON.stringify({ scenario, contender, quantity, values } satisfies Result)}\n`)
}
