/**
 * Says where the later release serves a program worse than the earlier one.
 *
 * Jitter alone changes each figure. So a difference counts only if the *best* play of the later release is clearly worse than the
 * *worst* play of the earlier one.
 *
 * Under `runWorker`, only the ends of the messages count, because the pace in an outage is no promise.
 */
import type { Program } from './program.js'

/** `'lost'`: the message is acked, but the handler has not finished it, or one of its parts. */
export type End = 'done' | 'dead' | 'unfinished' | 'lost'

/** What the user of a program sees in one play. */
export interface Outcome {
  readonly dead: number
  readonly unfinished: number
  readonly paid: number
  /** The waits last from the enqueue to the ack or the dead letter. `overtaken` counts the messages that a later one has passed. */
  readonly tenants: readonly { readonly meanMs: number; readonly longestMs: number; readonly overtaken: number }[]
  /** The error that has ended a worker. */
  readonly crash: string | undefined
  /** By the number of the message. */
  readonly ends: readonly End[]
}

export interface Regression {
  readonly rule: string
  /** Absent if the figure belongs to the whole program. */
  readonly tenant?: number | undefined
  readonly detail: string
}

interface Figure {
  readonly rule: string
  readonly tenant?: number
  readonly name: string
  readonly of: (outcome: Outcome) => number
  /** The most that is no regression. */
  readonly allowed: (before: number) => number
}

/** A wait may grow by one backoff or one window of a short quota. */
const longerWait = (ms: number) => 1.5 * ms + 2_000

const OF_ENDS: readonly Figure[] = [
  { rule: 'no worker fails', name: 'failed workers', of: ({ crash }) => (crash ? 1 : 0), allowed: (n) => n },
  { rule: 'no more dead letters', name: 'dead letters', of: ({ dead }) => dead, allowed: (n) => 1.25 * n + 1 },
  { rule: 'the work ends', name: 'unfinished messages', of: (play) => play.unfinished, allowed: (n) => 1.25 * n },
  {
    rule: 'no message is lost',
    name: 'acks without work',
    of: ({ ends }) => ends.filter((end) => end === 'lost').length,
    allowed: () => 0,
  },
]

const PAID: Figure = {
  rule: 'no more paid calls',
  name: 'paid calls',
  of: ({ paid }) => paid,
  allowed: (n) => 1.25 * n + 16,
}

function figuresOf(tenant: number): Figure[] {
  const figure = (rule: string, name: string, field: keyof Outcome['tenants'][number], allowed: Figure['allowed']) => ({
    rule,
    tenant,
    name: `${name} of tenant ${tenant}`,
    of: ({ tenants }: Outcome) => tenants[tenant][field],
    allowed,
  })
  return [
    figure('no key waits longer', 'mean wait in ms', 'meanMs', longerWait),
    figure('no key waits longer', 'longest wait in ms', 'longestMs', longerWait),
    // A program that has lost its order already cannot rely on it.
    figure('each key keeps its order', 'overtaken messages', 'overtaken', (n) => (n === 0 ? 0 : Infinity)),
  ]
}

/** The plays of one program on one release. */
type Plays = readonly Outcome[]

export function regressionsOf({ sink }: Program, before: Plays, after: Plays): Regression[] {
  const more = sink === 'run' ? costsOf(before, after) : changedEnds(before, after)
  return [...grown(OF_ENDS, before, after), ...more]
}

/** More calls, longer waits, and a lost order. */
export function costsOf(before: Plays, after: Plays): Regression[] {
  return grown([PAID, ...before[0].tenants.flatMap((_, tenant) => figuresOf(tenant))], before, after)
}

/** Finds the messages that were done in each play before, and are done in no play after. */
function changedEnds(before: Plays, after: Plays): Regression[] {
  const changed = [...before[0].ends.keys()].filter(
    (n) => before.every(({ ends }) => ends[n] === 'done') && after.every(({ ends }) => ends[n] !== 'done'),
  )
  if (changed.length === 0) return []
  const detail = `${changed.length} are not done any more. Message ${changed[0]} is ${after[0].ends[changed[0]]}`
  return [{ rule: 'the same messages are done', detail }]
}

function grown(figures: readonly Figure[], before: Plays, after: Plays): Regression[] {
  return figures.flatMap(({ rule, tenant, name, of, allowed }) => {
    const [worst, best] = [Math.max(...before.map(of)), Math.min(...after.map(of))]
    return best > allowed(worst)
      ? [{ rule, tenant, detail: `${name}: at most ${worst} before, at least ${best} after` }]
      : []
  })
}
