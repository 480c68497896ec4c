/** Changes a scenario as a report advises. Where the advice names no amount, the value is doubled. */
import type { Change, FlowReport } from 'millrace'
import type { AdviceScenario, Limit, Step } from './scenario.ts'

type Remedy = (step: Step, scenario: AdviceScenario) => Partial<Step>

const raiseLimit: Remedy = ({ limit }) => (limit ? { limit: doubled(limit) } : {})

/** Code takes no virtual time, so no report asks for more processes. Only a queue is ever paused. */
const REMEDIES: Record<Exclude<Change['kind'], 'more-processes' | 'resume'>, Remedy> = {
  'more-lanes': ({ lanes }) => ({ lanes: 2 * lanes }),
  'fewer-lanes': ({ lanes }) => ({ lanes: Math.ceil(lanes / 2) }),
  prefetch: ({ lanes, prefetch = 0 }) => ({ prefetch: 2 * (lanes + prefetch) }),
  'look-ahead': ({ batch }, { keys }) => (batch ? { batch: { ...batch, lookAhead: batch.size * keys } } : {}),
  'isolate-key': ({ lanes }) => ({ lanes: Math.max(2, lanes), ordered: false }),
  'higher-limit': raiseLimit,
  'finer-keys': raiseLimit,
  'higher-quota': ({ service: { quota, fault, ...service } }) => ({
    service: {
      ...service,
      quota: quota && { ...quota, perSecond: 2 * quota.perSecond },
      fault: fault?.does === 'refuse' ? undefined : fault,
    },
  }),
  'fix-failures': ({ service }) => ({ service: { ...service, fault: undefined } }),
}

export function applyAdvice(scenario: AdviceScenario, report: Required<FlowReport>): AdviceScenario {
  const { kind, steps } = report.bottleneck.change as Change
  const { queueLimit, stages, handlers } = scenario
  if (kind === 'more-processes') return scenario
  if (kind === 'resume') return { ...scenario, queueLimit: undefined }
  if (kind === 'isolate-key' && report.bottleneck.kind === 'limit')
    return { ...scenario, queueLimit: { kind: 'perKey', value: 8 } }
  if (steps.includes(0)) return { ...scenario, queueLimit: queueLimit && doubled(queueLimit) }
  const names = steps.map((index) => ownerOf(index, report))
  const change = (step: Step): Step =>
    names.includes(step.name) ? { ...step, ...REMEDIES[kind](step, scenario) } : step
  const isolation = kind === 'isolate-key' && { isolateKeys: true }
  return { ...scenario, ...isolation, stages: stages.map(change), handlers: handlers.map(change) }
}

/** In a scenario, a limit belongs to the step that it feeds. */
function ownerOf(index: number, report: Required<FlowReport>): string | undefined {
  const step = report.steps[index]
  return step?.kind === 'limit' ? ownerOf(report.details[index]?.feeds[0] as number, report) : step?.name
}

function doubled<Kind>(limit: Limit<Kind>): Limit<Kind> {
  return { ...limit, value: 2 * limit.value }
}
