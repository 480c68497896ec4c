/** The shapes in which a troubled key can delay others. A search counts their plays and prints their delays. All other rules hold for them. */
import { allOf, type Calling, callersOf, type Trouble, type WorkerScenario } from './scenario.ts'

/** A healthy key leaves only one lane of such a step free. */
const FEW_LANES = 4

export function limitOf({ steps, troubles }: WorkerScenario): string | undefined {
  const ofKeys = troubles.filter(({ tenant }) => tenant !== undefined)
  const slow = ofKeys.filter(({ kind }) => kind === 'hangs' || kind === 'is slow')
  const callers = callersOf(steps)
  const lanes = Math.min(...callers.map((step, at) => (step.service === 'api' ? lanesOf(callers.slice(at)) : Infinity)))
  const mixesKeys = callers.some(({ service, batch }) => service === 'api' && batch === 'mixed')
  const hasNarrowSplit = allOf(steps).some(
    (step) => step.kind === 'split' && (step.concurrency ?? Infinity) <= FEW_LANES,
  )
  const limits = {
    // Such a step keeps the order across keys.
    'one lane, or an ordered step': ofKeys.length > 0 && callers.some((step) => step.lanes === 1 || step.ordered),
    // Neither says which member is its cause.
    'a slow call or a RetryAfter for a batch of mixed keys':
      mixesKeys && (slow.length > 0 || ofKeys.some(({ laterMs }) => laterMs)),
    // No step interrupts a call, and a lone key needs both lanes to keep its rate.
    'slow calls in both of two lanes': lanes === 2 && (slow.length === 2 || slow.some(hasSuccesses)),
    'a second slow key takes the last of four lanes':
      lanes <= FEW_LANES && slow.length === 2 && slow.some(hasSuccesses),
    // A file stays open while its rows wait.
    'two troubled keys fill a split of four lanes': hasNarrowSplit && ofKeys.filter(holdsFiles).length === 2,
  }
  return Object.entries(limits).find(([, applies]) => applies)?.[0]
}

/** A function without lanes gets as many as the next step requests values. A batch requests many. */
function lanesOf([step, ...later]: readonly Calling[]): number {
  return step.lanes ?? (later[0].batch ? Infinity : lanesOf(later))
}

function hasSuccesses({ kind, fromMs }: Trouble): boolean {
  return kind === 'is slow' || fromMs > 0
}

function holdsFiles({ kind }: Trouble): boolean {
  return kind !== 'poison' && kind !== 'a flood'
}
