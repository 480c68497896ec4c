/** The rules of flow: a pipeline is as fast as its slowest step, and repeats no work without a cause. */
import type { FlowReport } from 'millrace'
import { missing } from '../../workload/pipelines/model.ts'
import type { Steps } from '../../workload/pipelines/pipeline.ts'
import { bottleneckOf, limitOf, shapeOf } from './chain.ts'
import { type Claim, type Facts, type Life, type Rule, warningOf, warnsOfRepeats } from './facts.ts'

/** The share of its limit that a plain chain must reach, and the share for each other shape. */
const MIN_PLAIN_RATIO = 0.85
const MIN_RATIO = 0.35

export const PROGRESS_RULES: Readonly<Record<string, Rule>> = {
  *'a chain runs at the rate of its slowest step'(facts) {
    const pace = paceOf(facts)
    if (pace && !(pace.ratio >= (pace.shape === 'plain' ? MIN_PLAIN_RATIO : MIN_RATIO)))
      yield `the chain (${pace.shape}) has reached ${pace.ratio.toFixed(2)} of its limit`
  },

  *'a report names the slowest step'(facts) {
    for (const { bottleneck } of clearReportsOf(facts)) {
      const { names = [], kind } = bottleneckOf(facts.scenario) ?? {}
      if (!names.includes(bottleneck.step?.name ?? '') || bottleneck.kind !== kind)
        yield `the limit is the ${kind} ${names[0]}, but a report says: ${bottleneck.sentence}`
    }
  },

  *'each message ends, or a warning says why not'({ journal }) {
    if (journal.all('circling').length > 0 && !journal.all('warned').some(warnsOfRepeats))
      yield 'the work goes round in circles, in silence'
  },

  *'no finished part repeats without a fault or a stop'({ workers, steps, hasHung, journal }) {
    // A resumable split whose items have changed releases its message, which repeats the parts of its other splits too.
    const hasRestarted = journal.all('warned').some(({ message }) => message.includes('different items'))
    for (const worker of hasHung || hasRestarted ? [] : workers)
      for (const claim of worker.claims) {
        const repeated = repeatedParts(claim)
        if (repeated.length === 0 || hasCauseToRepeat(claim, worker)) continue
        if (!cannotWait(claim, steps) && !hasCircuitOpened(claim, worker))
          yield `${claim.name} repeats ${repeated.join(', ')}`
      }
  },

  *'on a broker, only a fault or a stop costs a delivery'({ workers, scenario, hasHung }) {
    for (const worker of scenario.isBroker && !hasHung ? workers : [])
      for (const claim of worker.claims)
        if (!isEnded(claim) && !hasCauseToRepeat(claim, worker)) yield `${claim.name} went back at ${claim.settled?.at}`
  },
}

/**
 * A claim that goes back repeats all its finished calls. A broker source may also begin a message again under the same claim.
 * `split-rules.ts` judges the parts of a resumable step.
 */
function repeatedParts(claim: Claim): string[] {
  const { finished, fate } = claim
  return (isEnded(claim) ? missing(finished, fate.calls) : finished).filter(
    (call) => fate.callsOfParts.has(call) && !fate.resumableCalls.has(call),
  )
}

function isEnded({ settled }: Claim): boolean {
  return settled?.isLast === true
}

function hasCauseToRepeat({ settled, isAtFault, isSentBack }: Claim, { isSound, stopping }: Life): boolean {
  return isAtFault || isSentBack || !isSound || !settled || (stopping !== undefined && stopping.index < settled.index)
}

/** A 429 has met the body of a loop or a generator. Nobody can call the first again, or resume the second. */
function cannotWait({ overQuota }: Claim, steps: Steps): boolean {
  return overQuota.has('body') || steps.some((step) => 'isLazy' in step && step.isLazy && overQuota.has(step.name))
}

/** The failures of other messages have opened a circuit before the claim ended. */
function hasCircuitOpened({ settled }: Claim, worker: Life): boolean {
  return (warningOf(worker, 'MILLRACE_CIRCUIT_OPENED')?.index ?? Number.POSITIVE_INFINITY) < (settled?.index ?? 0)
}

/** How near a chain has come to its limit. */
export interface Pace {
  readonly shape: string
  readonly ratio: number
}

/**
 * Leaves out the first and the last fifth of the acks, when the chain fills and runs dry. Acks come in bursts, so the rate is taken
 * from the mean times of the two halves in between, and not from two single acks.
 */
export function paceOf({ journal, scenario }: Facts): Pace | undefined {
  if (!scenario.isChain) return undefined
  const times = journal.all('settled').flatMap(({ as, at }) => (as === 'ack' ? [at] : []))
  const [from, half] = [Math.floor(0.2 * times.length), Math.floor(0.3 * times.length)]
  const meanAt = (start: number): number => times.slice(start, start + half).reduce((sum, at) => sum + at, 0) / half
  const rate = half / (meanAt(from + half) - meanAt(from))
  return { shape: shapeOf(scenario), ratio: rate / limitOf(scenario) }
}

/**
 * The reports of a chain that has a clear bottleneck, and has reached its limit: otherwise idle lanes hold it back too. Leaves out the
 * reports from the time in which the chain fills or runs dry.
 */
export function clearReportsOf(facts: Facts): FlowReport[] {
  const { journal, scenario } = facts
  if (!((paceOf(facts)?.ratio ?? 0) >= MIN_PLAIN_RATIO) || !bottleneckOf(scenario)) return []
  const [from, to] = [journal.all('settled')[0]?.at ?? 0, journal.all('granted').at(-1)?.at ?? 0]
  return journal.all('reported').flatMap(({ at, report }) => (at - report.ms >= from && at <= to ? [report] : []))
}
