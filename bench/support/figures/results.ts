/** Looks up the results of one run of the benches, and words their numbers. */
import type { Result } from '../results.ts'
import { pairedRatio, quantile } from '../statistics.ts'

const RATE = 'operations/s'

/** Chooses one scenario, by the beginning of its title. */
type Title = string

/** The results of one bench. */
export class Results {
  readonly all: readonly Result[]

  constructor(all: readonly Result[]) {
    this.all = all
  }

  /** Returns the median of the rounds. Throws unless the run has that figure, so no table gets a silent gap. */
  median(title: Title, contender: string, quantity = RATE): number {
    return quantile(this.#find(title, contender, quantity).values, 0.5)
  }

  /** Returns the median of the ratios within each round, which a change of the machine's speed affects less. */
  ratio(title: Title, contender: string, baseline: string, quantity = RATE): number {
    const [own, base] = [this.#find(title, contender, quantity), this.#find(title, baseline, quantity)]
    return pairedRatio(own.values, base.values).median
  }

  /** The contenders of a scenario, in the order of the bench. */
  contenders(title: Title): string[] {
    return [...new Set(this.#of(title).map(({ contender }) => contender))]
  }

  /** The fewest and the most rounds of a figure, in words. */
  get rounds(): string {
    const counts = this.all.map(({ values }) => values.length)
    const [min, max] = [Math.min(...counts), Math.max(...counts)]
    if (max === 1) return 'one round'
    return min === max ? `medians of ${max} rounds` : `medians of ${min} to ${max} rounds`
  }

  #of(title: Title): Result[] {
    return this.all.filter(({ scenario }) => scenario.startsWith(title))
  }

  #find(title: Title, contender: string, quantity: string): Result {
    const found = this.#of(title).filter((each) => each.contender === contender && each.quantity === quantity)
    if (found[0] && found.length === 1) return found[0]
    throw new Error(`the run has ${found.length} results for "${quantity}" of "${contender}" in "${title}"`)
  }
}

/** Two digits, or three from 10,000 on, because a virtual machine is no more exact. */
export function figure(value: number): string {
  if (!Number.isFinite(value)) throw new RangeError(`a figure must be finite, not ${value}`)
  return value.toLocaleString('en', { maximumSignificantDigits: value < 10_000 ? 2 : 3 })
}

/** Like `figure`, but writes a tie as 1.0. */
export function factor(ratio: number): string {
  return figure(ratio).replace(/^\d$/, '$&.0')
}

/** A table of Markdown without padding, so that a new figure changes only its own line. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const lineOf = (cells: readonly string[]): string => `|${cells.map((cell) => (cell ? ` ${cell} ` : ' ')).join('|')}|`
  return [lineOf(head), `|${'---|'.repeat(head.length)}`, ...rows.map(lineOf)].join('\n')
}
