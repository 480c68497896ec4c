/** What must hold for the messages of each pipeline. */

import { idOf, isOfRow, missing, tenantOf } from '../../workload/pipelines/model.ts'
import { allStepsOf, batchOf, innerOf, type Step, type Steps } from '../../workload/pipelines/pipeline.ts'
import { capacityOf, maxCallsOf, maxClaimsOf } from './capacity.ts'
import { type Claim, type Life, type Rule, warnsOfOrder, warnsOfPause, warnsOfRepeats } from './facts.ts'
import type { PipelineScenario } from './scenario.ts'

/** How far the share of a queue may be from its weight. The few hundred messages of a backlog leave some of it to chance. */
const SHARE_TOLERANCE = 0.06

/** These warnings say that the pipeline is written wrong, and no generated pipeline is. */
const REPROACHES = ['MILLRACE_STALLED', 'MILLRACE_ERROR']

export const FLOW_RULES: Readonly<Record<string, Rule>> = {
  *'no ack before the last stage has finished'(facts) {
    for (const claim of facts.claims) {
      const { name, fate, finished, settled } = claim
      if (settled?.as !== 'ack') continue
      const open = facts.withoutSetAside(facts.withoutResumed(missing(fate.calls, finished), claim), settled)
      if (open.length > 0) yield `${name} was acked at ${settled.at} without ${open.join(', ')}`
      else if (facts.withoutSetAside(fate.bad, settled).length > 0)
        yield `${name} was acked at ${settled.at}, but a filter had refused it`
    }
  },

  *'an attempt makes each call once'({ claims, scenario }) {
    // A broker source keeps a message that a queue would get back, and begins it again under the same claim.
    for (const { name, fate, finished, failed } of scenario.isBroker ? [] : claims) {
      // Without `when`, `setAside` runs a failed row again, to tell a bad row from an outage.
      const suspects = fate.splits
        .flatMap(({ step, rows }) => (step.setAside && !step.setAside.hasWhen ? rows : []))
        .filter((row) => failed.some((payload) => isOfRow(payload, row)))
      const extra = missing(finished, fate.calls).filter((call) => !suspects.some((row) => isOfRow(call, row)))
      if (extra.length > 0) yield `${name} also had ${extra.join(', ')}`
    }
  },

  *'only a message at fault loses an attempt'({ workers, scenario }) {
    // A broker counts each delivery, and has a rule of its own.
    if (scenario.isBroker) return
    for (const { name, fate, settled, isAtFault } of workers.flatMap((each) => (each.isSound ? each.claims : []))) {
      if (settled?.as === 'failure' && !isAtFault) yield `${name} failed at ${settled.at}`
      if (settled?.as === 'dead-letter' && !isAtFault && !fate.isDoomed) yield `${name} died at ${settled.at}`
    }
  },

  *'a lease ends only at a fault'({ claims, isCalm }) {
    for (const [index, { name, granted, settled }] of isCalm ? claims.entries() : [])
      if (!settled && claims.slice(index + 1).some((later) => later.granted.id === granted.id))
        yield `${name} was never settled`
  },

  *'a flow claims no more than its capacity'({ workers, scenario, hasHung }) {
    // A broker source also keeps the messages that a queue would get back.
    if (scenario.isBroker) return
    const capacity = maxClaimsOf(scenario)
    // Only the lane of a handler waits until the store has its settlement. A filter, a loop and a pause go on at once.
    const endOf = ({ settled, releasing, lastCall }: Claim) =>
      lastCall?.step.startsWith('handler') ? settled : (lastCall ?? releasing ?? settled)
    const spanOf = (claim: Claim): Span[] =>
      claim.settled ? [[claim.granted.index, endOf(claim)?.index as number]] : []
    for (const { name, claims } of workers.filter(({ isSound }) => isSound && !hasHung)) {
      const most = mostAtOnce(claims.flatMap(spanOf))
      if (most > capacity) yield `${name} held ${most} messages, with room for ${capacity}`
    }
  },

  *'a step runs no more calls than it has lanes'({ workers, steps, isCalm, scenario }) {
    for (const worker of isCalm ? workers : [])
      for (const step of steps.filter((each) => 'work' in each)) {
        const [most, lanes = most] = [mostAtOnce(callsOf(worker, step.name)), maxCallsOf(step, scenario)]
        if (most > lanes) yield `${step.name} of ${worker.name} ran ${most} calls in ${lanes} lanes`
      }
  },

  *'an ordered stage keeps the order'({ workers, scenario }) {
    for (const [stage, next] of orderedPairs(scenario.pipeline.steps))
      for (const worker of workers) {
        // A cooldown holds for one queue, so the messages of another queue begin meanwhile.
        if (scenario.pipeline.inputs.length > 1 && worker.entries.some(({ type }) => type === 'over quota')) continue
        const entered = beginningsOf(worker, stage)
        const left = beginningsOf(worker, next).map((item) => item.replace(new RegExp(`/${stage}(\\.\\d+)?#`), '#'))
        // A `broadcast` before the stage can send one payload twice, and `retryInPlace` repeats a call.
        const firsts = [...new Set(left)].filter((item) => entered.indexOf(item) === entered.lastIndexOf(item))
        const early = linesOf(firsts, next, scenario).flatMap((line) =>
          line.filter((item, index) => entered.indexOf(item) > entered.indexOf(line[index + 1] ?? item)),
        )[0]
        if (early) yield `${early} has overtaken another message in ${stage} of ${worker.name}`
      }
  },

  *'a merge keeps its weights'({ claims, scenario: { isBacklog, pipeline, messages } }) {
    if (!isBacklog) return
    const ids = [...new Set(claims.filter(({ settled }) => settled?.as === 'ack').map(({ granted }) => granted.id))]
    // At the start, the queue that is ready first fills all lanes.
    const whileAllFull = ids.slice(
      capacityOf(pipeline),
      ids.findIndex((id) => id.slice(1) === `${messages - 1}`) + 1 || undefined,
    )
    const weights = pipeline.inputs.map(({ options }) => options?.weight ?? 1)
    for (const [index, { queue }] of pipeline.inputs.entries()) {
      const share = whileAllFull.filter((id) => id.startsWith(queue)).length / whileAllFull.length
      const due = (weights[index] as number) / weights.reduce((sum, weight) => sum + weight)
      if (!(Math.abs(share - due) <= SHARE_TOLERANCE)) yield `${queue} got ${percent(share)} instead of ${percent(due)}`
    }
  },

  *'no warning blames a sound pipeline'({ journal, isCalm, scenario, steps }) {
    const hasChanges = steps.some((step) => step.kind === 'split' && step.changes)
    const hasPause = scenario.incidents.some(({ kind }) => kind === 'pause')
    // Each drawn `oneAtATime` has a `by`, which cannot be foreseen upstream of a step that changes the payload.
    const hasLoneCall = steps.some((step) => step.kind === 'filter' || (step.kind === 'map' && !step.options))
    const mayReorder = hasLoneCall && steps.some(({ kind }) => kind === 'map' || kind === 'split')
    for (const warning of isCalm ? journal.all('warned') : []) {
      const isDue =
        warnsOfRepeats(warning) ||
        warnsOfHugeCost(warning.message) ||
        warnsOfShortWindow(warning.message) ||
        warning.message.includes('The older message had gone back to the queue') ||
        (mayReorder && warnsOfOrder(warning)) ||
        (hasPause && warnsOfPause(warning)) ||
        (hasChanges && /perhaps under other indexes|has found a different item/.test(warning.message))
      if (REPROACHES.includes(warning.code) && !isDue) yield warning.message
    }
  },
}

/** A drawn batch may cost more than the whole window of its `rateLimit`. */
function warnsOfHugeCost(message: string): boolean {
  const [, cost, limit] = /costs (\d+), but the limit .* allows (\d+)/.exec(message) ?? []
  return Number(cost) > Number(limit)
}

type Span = readonly [from: number, to: number]

export function mostAtOnce(spans: readonly Span[]): number {
  const changes = spans.flatMap(([from, to]): Span[] => [
    [from, 1],
    [to, -1],
  ])
  let [now, most] = [0, 0]
  for (const [, change] of changes.sort(([one], [other]) => one - other)) {
    now += change
    most = Math.max(most, now)
  }
  return most
}

function callsOf({ entries }: Life, step: string): Span[] {
  const spans = new Map<number, Span>()
  for (const entry of entries)
    if ('call' in entry && entry.step === step)
      spans.set(entry.call, [spans.get(entry.call)?.[0] ?? entry.index, entry.index])
  return [...spans.values()].filter(([from, to]) => from < to)
}

function beginningsOf({ entries }: Life, step: string): string[] {
  return entries.flatMap((entry) =>
    entry.type === 'began' && entry.step === step ? entry.items.map(({ payload, fence }) => `${payload}#${fence}`) : [],
  )
}

/** The names of each ordered stage and of the step behind it, if the calls of both begin in the order of their deliveries. A batch sorts its members. */
function orderedPairs(steps: Steps, isMixed = false): [string, string][] {
  const showsOrder = (step: Step | undefined): step is Step & { name: string } =>
    step !== undefined && 'work' in step && !('isLazy' in step && step.isLazy) && !batchOf(step)
  return steps.flatMap((step, index): [string, string][] => {
    const before = steps.slice(0, index).findLast((each) => 'work' in each || innerOf(each).length > 0)
    // Only the deliveries of such a branch wait for the limit in their lanes, so the others begin sooner.
    const getsMixed = before ? innerOf(before).some(endsInLimit) : isMixed
    if (innerOf(step).length > 0) return innerOf(step).flatMap((inner) => orderedPairs(inner, getsMixed))
    if (getsMixed) return []
    const next = steps[index + 1]
    const isOrdered = (step.kind === 'map' || step.kind === 'split') && step.options?.ordered
    return isOrdered && showsOrder(step) && showsOrder(next) ? [[step.name, next.name]] : []
  })
}

/** Under `runWorker`, a step that shares its lanes keeps only the order within each key. An Observable concurrency may grow, so it shares too. */
function linesOf(items: string[], name: string, { pipeline, keys }: PipelineScenario): string[][] {
  const step = allStepsOf(pipeline)
    .filter((each) => 'work' in each)
    .find((each) => each.name === name)
  const hasOneLine =
    step?.options?.ordered ||
    (step?.kind === 'handler' ? !step.canPause && step.lanes : step?.options?.concurrency) === 1
  if (!pipeline.isWorker || !keys || hasOneLine) return [items]
  const keyOf = (item: string): string => tenantOf(idOf(item.split('#')[0]), keys)
  return [...new Set(items.map(keyOf))].map((key) => items.filter((item) => keyOf(item) === key))
}

function endsInLimit(steps: Steps): boolean {
  return steps.findLast((step) => 'work' in step || step.kind === 'rate')?.kind === 'rate'
}

function percent(share: number): string {
  return `${Math.round(100 * share)} %`
}

/** The window of a circuit is drawn without regard to the length of the calls. */
function warnsOfShortWindow(message: string): boolean {
  return message.includes('a circuitBreaker cannot open')
}
