/**
 * The kinds of broken rules that stay, each with its reason. A search counts them, and fails for any other.
 *
 * List a kind only if a cure would cost more than users gain. A lost or changed message is never such a kind.
 */
import { longestPauseMsOf, type PipelineScenario } from './pipelines/scenario.js'
import type { Played } from './play.js'

interface Kind {
  readonly name: string
  /** The searches whose scenarios `fits` can read. */
  readonly families: readonly string[]
  readonly rules: readonly string[]
  fits(scenario: never, played: Played): boolean
}

const ACCEPTED: readonly Kind[] = [
  {
    // While one group of a failed batch waits, its other members lose their leases and an attempt. By default that needs a single wait
    // of an hour, and the worker warns.
    name: 'one wait of a batch for its rateLimit outlasts maxLeaseMs',
    families: ['pipelines', 'services'],
    rules: [
      'a lease ends only at a fault',
      'a stop leaves no claim',
      'no finished part repeats without a fault or a stop',
    ],
    fits: (scenario: PipelineScenario, { lines }) =>
      lines().some((line) => line.includes('MILLRACE_STUCK')) &&
      longestPauseMsOf(scenario.pipeline) > Number(scenario.source.maxLeaseMs),
  },
]

/** Moves the accepted violations of a play into its counts. */
export function withoutAccepted(family: string, scenario: object, played: Played): Played {
  const breaks = (rule: string): boolean => played.violations.some((violation) => violation.rule === rule)
  const kinds = ACCEPTED.filter(
    ({ families, rules, fits }) => families.includes(family) && rules.some(breaks) && fits(scenario as never, played),
  )
  return {
    ...played,
    violations: played.violations.filter(({ rule }) => !kinds.some(({ rules }) => rules.includes(rule))),
    counts: { ...played.counts, ...Object.fromEntries(kinds.map(({ name }) => [`accepted because ${name}`, 1])) },
  }
}
