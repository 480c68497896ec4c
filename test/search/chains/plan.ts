/** A chain as data, and how a seed draws one. */
import { Random } from '../../support/random.ts'
import { DOWNSTREAM, UPSTREAM } from './operators.ts'
import { CANCELS, type CancelName, HANDLERS, LOOPS, SINKS, type SinkName, SOURCES } from './parts.ts'

/** The name of an operator, and its number. */
export type Drawn = readonly [string, number]

export interface Plan {
  readonly source: string
  readonly upstream: readonly Drawn[]
  readonly handler: string
  readonly downstream: readonly Drawn[]
  readonly sink: SinkName
  readonly lanes: number
  readonly credit?: number
  readonly latency: string
  readonly messages: number
  /** The messages have one of three keys, so `runWorker` shares its lanes. */
  readonly hasKeys: boolean
  /** `'first'`: the job acks by hand, before its work. */
  readonly ack: 'last' | 'first' | 'auto'
  readonly form: 'a function' | 'a function that ignores its signal' | 'an Observable'
  readonly workMs: number
  /** How long a loop takes for each result. */
  readonly readMs: number
  /** The message whose first call fails. */
  readonly failing?: number
  readonly cancel?: { readonly by: CancelName; readonly at: number }
}

export const upstreamNames = Object.keys(UPSTREAM)
export const downstreamNames = Object.keys(DOWNSTREAM)
export const enders = upstreamNames.filter((name) => UPSTREAM[name].endsEarly)

const SLOW_READ_MS = 1_000
const sinks = Object.keys(SINKS) as SinkName[]
const cancels = Object.keys(CANCELS) as CancelName[]

export function planOf(seed: number): Plan {
  const random = new Random(seed)
  const some = (most: number, names: () => readonly string[]): Drawn[] =>
    Array.from({ length: random.below(most + 1) }, () => [random.pick(names()), 1 + random.below(7)])

  const ack = random.pick(['last', 'first', 'auto'] as const)
  const handler = random.pick(['mergeMap', ...Object.keys(HANDLERS)])
  const sink = random.pick(HANDLERS[handler] ? sinks : LOOPS)
  const readMs = HANDLERS[handler] && LOOPS.includes(sink) && random.chance(0.5) ? SLOW_READ_MS : 0

  // A chain that ends early is the hard case, so each fourth operator upstream is one that ends it.
  const allowed = upstreamNames.filter((name) => !(ack === 'auto' && UPSTREAM[name].isStage))
  const upstream = some(4, () => (random.chance(0.25) ? enders : allowed))
  const downstream = HANDLERS[handler] ? some(2, () => downstreamNames) : []

  const cancel = {
    by: random.pick(cancels.filter((name) => CANCELS[name]?.includes(sink) ?? true)),
    at: random.pick([random.below(90), 600, 4_500, 31_000]),
  }
  return {
    source: random.chance(0.5) ? 'one' : random.pick(Object.keys(SOURCES)),
    upstream,
    handler,
    downstream,
    sink,
    lanes: random.pick([1, 2, 3, 8]),
    ...(random.chance(0.2) && { credit: 1 + random.below(9) }),
    latency: random.pick(['r', '-r', '-s-r']),
    messages: readMs > 0 ? 12 : 9,
    hasKeys: random.chance(0.2),
    ack,
    form: random.pick(['a function', 'a function', 'a function that ignores its signal', 'an Observable']),
    workMs: random.pick([0, 3, 20, 3_000, 30_000, 30_000]),
    readMs,
    ...(random.chance(0.2) && { failing: random.below(9) }),
    ...(random.chance(0.5) && { cancel }),
  }
}

/** Draws a chain of one queue and short jobs around two operators, of which `upstreamCount` stand upstream of the handler. */
export function planOfPair(seed: number, names: readonly [string, string], upstreamCount: 0 | 1 | 2): Plan {
  const { cancel, failing, ...drawn } = planOf(seed)
  const pair = names.map((name, place): Drawn => [name, 1 + ((seed >> place) % 7)])
  const chain = { upstream: pair.slice(0, upstreamCount), downstream: pair.slice(upstreamCount) }
  const handler = upstreamCount < 2 && !HANDLERS[drawn.handler] ? 'mergeMap' : drawn.handler
  return { ...drawn, ...chain, handler, source: 'one', ack: 'last', workMs: Math.min(drawn.workMs, 20), readMs: 0 }
}

export function describePlan(plan: Plan): string {
  const names = (drawn: readonly Drawn[]) => drawn.map(([name, n]) => `${name} (${n})`)
  const { source, handler, lanes, sink, credit, ack, form, workMs, readMs, latency, failing, cancel } = plan
  const chain = [source, ...names(plan.upstream), `${handler} x${lanes}`, ...names(plan.downstream), sink]
  const facts = [
    `ack ${ack}`,
    `${form} of ${workMs} ms`,
    `latency ${latency}`,
    plan.hasKeys && 'keys',
    credit && `credit ${credit}`,
    readMs && `${readMs} ms for each read`,
    failing !== undefined && `${failing} fails`,
    cancel && `${cancel.by} at ${cancel.at}`,
  ]
  return `${chain.join(' > ')} | ${facts.filter(Boolean).join(', ')}`
}
