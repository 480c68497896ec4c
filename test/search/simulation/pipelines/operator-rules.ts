/** The promises of `mapParts`, `rateLimit`, `oneAtATime`, `bulkhead` and the priorities of `merge`. */

import type { Seen } from '../../workload/pipelines/app.ts'
import { costOf, idOf, keyOf, missing } from '../../workload/pipelines/model.ts'
import {
  batchOf,
  innerOf,
  type Keyed,
  lanesOf,
  type Pipeline,
  type Rate,
  type Step,
  type Steps,
  stepsIn,
} from '../../workload/pipelines/pipeline.ts'
import { capacityOf } from './capacity.ts'
import type { Claim, Life, Rule } from './facts.ts'
import { warnsOfOrder } from './facts.ts'
import { mostAtOnce } from './flow-rules.ts'
import type { Entry } from './journal.ts'

/** A message is so long on its way to a `merge`, at most: its hint and its claim must travel. */
const ARRIVAL_MS = 30
/** With this `stepMs`, no message of a play ages by one level. */
const NO_AGEING_MS = 1e9

export const OPERATOR_RULES: Readonly<Record<string, Rule>> = {
  *'a message goes on after its parts, with their results'(facts) {
    const { journal, claims } = facts
    for (const entry of journal.all('rejoined')) {
      const { step, items, results, indexes, index, process } = entry
      const [whole] = items as [Seen]
      const claim = claims.find(({ name }) => name === claimOf(whole)) as Claim
      const due = claim.fate.rejoins.get(`${step} ${whole.payload}`)
      const before = journal.all('finished').filter((each) => each.index < index && each.process === process)
      const finished = before.flatMap((call) =>
        call.items.flatMap((item) => (claimOf(item) === claimOf(whole) ? `${call.step} ${item.payload}` : [])),
      )
      const open = facts.withoutSetAside(facts.withoutResumed(missing(due?.calls ?? [], finished), claim), entry)
      const places = results.map((result) => Number.parseInt(result.slice(`${whole.payload}/${step}.`.length), 10))
      const isInOrder =
        `${indexes}` === `${places}` && `${places}` === `${places.toSorted((one, other) => one - other)}`
      if (open.length > 0) yield `${nameOf(whole)} has left ${step} without ${open.join(', ')}`
      if (
        !isInOrder ||
        `${results.toSorted()}` !==
          `${facts.withoutSetAside(due?.results ?? [], entry, `${whole.payload}/${step}.`).sort()}`
      )
        yield `${nameOf(whole)} has left ${step} with [${results}] at [${indexes}]`
    }
  },

  *'no step begins more calls than its rateLimit allows'({ workers, scenario }) {
    for (const { rate, callers, countsBatches } of ratesOf(scenario.pipeline))
      for (const { name, entries } of workers) {
        const calls = entries.flatMap((each) => (each.type === 'began' && callers.includes(each.step) ? each : []))
        for (const [index, { at }] of calls.entries()) {
          const window = calls.slice(0, index + 1).filter((call) => call.at > at - rate.perMs)
          const costs = window.map((call) => costOfCall(call, rate, countsBatches)).filter((cost) => cost > 0)
          const sum = costs.reduce((sum, cost) => sum + cost, 0)
          // A call that costs more than the limit gets a window to itself.
          if (sum > rate.limit && costs.length > 1) yield `${rate.name} of ${name} has let ${sum} pass until ${at}`
        }
      }
  },

  *'oneAtATime lets the deliveries of a key pass one by one, in their order'({ workers, scenario, isCalm }) {
    for (const [step, behind] of isCalm ? withStepsBehind(scenario.pipeline) : [])
      if (step.kind === 'keyed' && !step.concurrency)
        for (const worker of workers) yield* overlapsOf(turnsOf(worker, step, behind))
  },

  *'a bulkhead bounds the deliveries of each key in flight'({ workers, scenario, isCalm }) {
    for (const [step, behind] of isCalm ? withStepsBehind(scenario.pipeline) : []) {
      if (step.kind !== 'keyed' || !step.concurrency) continue
      const most = Math.max(0, ...workers.map((worker) => mostOfOneKey(turnsOf(worker, step, behind))))
      if (most > step.concurrency) yield `${step.name} had ${most} deliveries of one key in flight`
    }
  },

  *'behind oneAtATime, the messages of a key end in the order of their queue, unless one fails'(facts) {
    const { workers, claims, scenario, isCalm, journal } = facts
    const { inputs, steps } = scenario.pipeline
    // A stage before it keeps the order by itself, until a message goes back and the later ones are still in that stage.
    const noneWentBack = !scenario.isBroker && claims.every(({ settled }) => settled?.isLast)
    // A `mapPayload` without lanes must keep the order, or warn.
    const hasWarned = journal.all('warned').some(warnsOfOrder)
    const keepsOrder = (step: Step): boolean =>
      step.kind === 'map'
        ? noneWentBack && !step.batch && (step.options !== undefined || !hasWarned)
        : ['policy', 'rate'].includes(step.kind)
    const first = steps.find((step) => !keepsOrder(step))
    // The keys of the queue and a second process would change the order.
    if (
      first?.kind !== 'keyed' ||
      first.concurrency ||
      inputs.length > 1 ||
      scenario.keys ||
      workers.length > 1 ||
      !isCalm
    )
      return
    const failed = claims.flatMap(({ granted, isAtFault, isSentBack, overQuota }) =>
      // A broker has no old position to which a `RetryAfter` could send a message.
      isAtFault || isSentBack || (scenario.isBroker && overQuota.size > 0) ? granted.id : [],
    )
    const lasts = new Map<number, string>()
    for (const { id } of journal.all('settled').filter(({ as, id }) => as === 'ack' && !failed.includes(id))) {
      const last = lasts.get(keyOf(id, first.keyCount))
      if (last && Number(last.slice(1)) > Number(id.slice(1))) yield `${last} has overtaken ${id}`
      lasts.set(keyOf(id, first.keyCount), id)
    }
  },

  *'a merge goes by priority and age, so with ageing nothing starves'({ journal, scenario: { isRush, pipeline } }) {
    if (!isRush) return
    const arrivals = new Map(journal.all('enqueued').map(({ id, at }) => [id, at]))
    const rankOf = (id: string): number => {
      const { priority = 0 } = pipeline.inputs.find(({ queue }) => id.startsWith(queue))?.options ?? {}
      return (arrivals.get(id) as number) + priority * (pipeline.ageing?.stepMs ?? NO_AGEING_MS)
    }
    const grants = journal.all('granted')
    // A merge knows only the age of the last message of a source. So each other source may get one claim too early.
    const most = (pipeline.inputs.length - 1) * capacityOf(pipeline)
    for (const [id, arrivedAt] of arrivals) {
      const before = grants.slice(
        0,
        grants.findIndex((grant) => grant.id === id),
      )
      const early = before.filter(
        (grant) => grant.at > arrivedAt + ARRIVAL_MS && rankOf(grant.id) > rankOf(id) + ARRIVAL_MS,
      )
      if (early.length > most) yield `${id} has waited for ${early.map((grant) => grant.id).join(', ')}`
    }
  },
}

function claimOf({ payload, fence }: Seen): string {
  return `${idOf(payload)}#${fence}`
}

function nameOf({ payload, fence }: Seen): string {
  return `${payload}#${fence}`
}

/** Each step, and the steps that its deliveries go on to. */
function withStepsBehind({ inputs, steps, body }: Pipeline): [Step, Steps][] {
  const walk = (list: Steps, rest: Steps): [Step, Steps][] =>
    list.flatMap((step, index) => {
      const behind = [...list.slice(index + 1), ...rest]
      // The parts of a `mapParts` end inside it. Behind a `broadcast`, no note tells one copy from another.
      return [[step, behind], ...innerOf(step).flatMap((inner) => walk(inner, step.kind === 'route' ? behind : []))]
    })
  const end: Step = { kind: 'tail', name: 'body', operator: 'rx.concatMap', work: body }
  return [...inputs.flatMap((input) => walk(input.steps, [...steps, end])), ...walk(steps, [end])]
}

interface Limit {
  readonly rate: Rate
  /** The steps whose calls all count. */
  readonly callers: readonly string[]
  readonly countsBatches: boolean
}

function ratesOf(pipeline: Pipeline): Limit[] {
  const lists = [pipeline.steps, ...pipeline.inputs.map((input) => input.steps)]
  return [...lists, ...stepsIn(lists.flat()).flatMap(innerOf)].flatMap((steps) =>
    steps.flatMap((step, index): Limit[] => {
      if (step.kind === 'rate')
        return [{ rate: step, callers: callersIn(steps.slice(index + 1)), countsBatches: false }]
      const rate = batchOf(step)?.rate
      return rate && 'name' in step ? [{ rate, callers: [step.name], countsBatches: true }] : []
    }),
  )
}

/** The first steps with lanes. A generator notes its call too late, and behind a `broadcast` only one copy counts. */
function callersIn(steps: Steps): string[] {
  const step = steps.find((each) => lanesOf(each) || 'branches' in each)
  if (step?.kind === 'route') return step.branches.flatMap(callersIn)
  return step && 'work' in step && !('isLazy' in step && step.isLazy) ? [step.name] : []
}

function costOfCall({ items }: Entry<'began'>, { cost }: Rate, countsBatches: boolean): number {
  if (!cost) return countsBatches ? 1 : items.length
  return costOf(
    items.map(({ payload }) => payload),
    cost,
  )
}

/** The first and the last note of the calls for one delivery behind a `oneAtATime`. */
interface Turn {
  readonly name: string
  readonly key: number
  readonly from: number
  readonly to: number
}

/** In the order in which the deliveries have lined up. Leaves out those that came twice: as copies, or again from a broker source. */
function turnsOf({ entries }: Life, { name, keyCount }: Keyed, behind: Steps): Turn[] {
  const steps = new Map(stepsIn(behind).flatMap((step) => ('work' in step ? [[step.name, step]] : [])))
  const calls = entries.flatMap((entry) => {
    if (!('call' in entry) || !steps.has(entry.step)) return []
    // A message does not wait for a function without lanes when it ends in another way.
    return entry.type === 'began' || lanesOf(steps.get(entry.step) as Step) ? entry : []
  })
  const line = entries.flatMap((entry) => (entry.type === 'lined up' && entry.step === name ? entry.items : []))
  return line.flatMap((item) => {
    // The name of a copy from an upstream `broadcast` may begin with this payload too, but goes on with an upstream step.
    const isResult = (payload: string): boolean =>
      payload.startsWith(`${item.payload}/`) && steps.has(payload.slice(item.payload.length).split(/\W/)[1] as string)
    const isOwn = ({ payload, fence }: Seen): boolean =>
      fence === item.fence && (payload === item.payload || isResult(payload))
    if (line.filter(isOwn).length > 1) return []
    const own = calls.filter(({ items }) => items.some(isOwn)).map(({ index }) => index)
    const key = keyOf(item.payload, keyCount)
    return own.length > 0 ? { name: nameOf(item), key, from: Math.min(...own), to: Math.max(...own) } : []
  })
}

function mostOfOneKey(turns: readonly Turn[]): number {
  const spansOf = (key: number) => turns.filter((turn) => turn.key === key).map(({ from, to }) => [from, to] as const)
  return Math.max(0, ...[...new Set(turns.map(({ key }) => key))].map((key) => mostAtOnce(spansOf(key))))
}

function* overlapsOf(turns: readonly Turn[]): Iterable<string> {
  const lasts = new Map<number, Turn>()
  for (const turn of turns) {
    const last = lasts.get(turn.key)
    if (last && last.to > turn.from) yield `${turn.name} did not wait for ${last.name}`
    lasts.set(turn.key, turn)
  }
}
