/**
 * The kinds of broken rules that stay, each with its reason. A search counts them, and fails for any other.
 *
 * List a kind only if a cure would cost more than users gain. A lost or changed message is never such a kind.
 */
import { batchOf } from '../workload/pipelines/pipeline.ts'
import type { AdviceScenario } from './advice/scenario.ts'
import type { HostScenario } from './hosts/scenario.ts'
import type { IsolationScenario } from './isolation/recipe.ts'
import type { OutageScenario } from './outages/scenario.ts'
import { longestPauseMsOf, type PipelineScenario } from './pipelines/scenario.ts'
import type { Played } from './play.ts'

interface Kind {
  readonly name: string
  /** The searches whose scenarios `fits` can read. */
  readonly families: readonly string[]
  readonly rules: readonly string[]
  fits(scenario: never, played: Played): boolean
}

const ACCEPTED: readonly Kind[] = [
  {
    // Each message gets its first call, and no step can take a lane back. The search `workers` checks that `runWorker` keeps lanes free.
    name: 'the calls of one tenant hang in a step of one or two lanes, without isolateKeys',
    families: ['outages'],
    rules: ['the outage of one tenant holds up no other'],
    fits: ({ outage, lanes }: OutageScenario) => outage?.answer === 'hangs' && lanes <= 2,
  },
  {
    // A wait grows with the calls that may have had an effect. Each new worker first takes the failure of a row for a
    // blip, and `retryInPlace` triples those quick calls. The file is only late, and no wait exceeds an hour.
    name: 'deploys and retries in place lengthen the backoff of a file that gets 500s',
    families: ['outages'],
    rules: ['everything ends after the outage'],
    fits: ({ shape, retryInPlace, deploys, outage }: OutageScenario, { violations }) =>
      shape === 'split' &&
      Boolean(retryInPlace) &&
      deploys.length > 0 &&
      outage?.answer === '500' &&
      violations.every(({ detail }) => Number(/has ended (\d+) s after/.exec(detail)?.[1]) <= 3_600),
  },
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
      lines().some((line) => line.includes('MILLRACE_STUCK') && !line.includes('the lease of')) &&
      longestPauseMsOf(scenario.pipeline) > Number(scenario.source.maxLeaseMs),
  },
  {
    // Two steps are both busy while a buffer fills, or while batches are small. The reader gets both names.
    name: 'a report names the slowest step second',
    families: ['pipelines', 'services', 'chains'],
    rules: ['a report names the slowest step'],
    fits: (_, { violations }) =>
      violations.every(({ detail }) => /(\w+), but a report says: .*"\1" is at \d+ % of its capacity too/.test(detail)),
  },
  {
    // The checker assumes full batches. With small ones, a limit downstream binds as well, and the report names that limit.
    name: 'the rate of a queue leaves its batches small',
    families: ['pipelines', 'services', 'chains'],
    rules: ['a report names the slowest step'],
    fits: ({ pipeline, settings }: PipelineScenario, { violations }) =>
      settings?.rate !== undefined &&
      pipeline.steps.some(batchOf) &&
      violations.every(({ detail }) => /the limit a, but a report says: "\w+" holds messages back/.test(detail)),
  },
  {
    // That is the price of `isolateKeys`, which `docs/manual/many-tenants.md` states.
    name: 'a step keeps a lane free for other keys',
    families: ['services'],
    rules: ['a chain runs at the rate of its slowest step'],
    fits: ({ keys }: PipelineScenario, { pace }) => keys !== undefined && Number(pace?.ratio) >= 0.8,
  },
  {
    // A claim then takes longer than most calls, and any change shifts how many messages each claim brings.
    name: 'a remedy loses up to a fifth on a store that is 300 ms away',
    families: ['advice'],
    rules: ['no remedy lowers the useful rate'],
    fits: ({ latencyMs }: AdviceScenario, { trial }) => latencyMs >= 300 && Number(trial?.ratio) >= 0.8,
  },
  {
    // A broker has no `perKey`, and `toQueue` has one lane. Decision 0043 states both limits.
    name: "a broker's backlog passes toQueue before the next key arrives",
    families: ['isolation'],
    rules: ['a troubled key delays no other'],
    fits: ({ isBroker, trouble, pipeline }: IsolationScenario, { delay }) =>
      isBroker === true && trouble === 'a backlog' && pipeline.targets !== undefined && Number(delay?.ms) < 4_000,
  },
  {
    // The reports do not say whose messages a worker has got. So one that has had only bad ones looks broken after the success of another.
    name: 'beside failing tenants and hardly any good job, one look blames a worker that has had only bad jobs',
    families: ['hosts'],
    rules: ['no finding blames another worker'],
    fits: ({ trouble, traffic }: HostScenario, { violations }) =>
      trouble === 'thirty failing tenants' && traffic === 0.02 && violations.length === 1,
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
